// Validates an adapter before any of its functions is called.

import { isImageName } from '../../harness/core/images/image-name.ts';
import { declaresActions, findActionError } from './actions/declared-steps.ts';
import { isImageVersion } from './adapter-images.ts';
import { findFaultError } from './nodes/store-faults.ts';

const expected = 'an adapter needs a name and the functions start, read and write';
const functions =
  `read write cas connect disconnect answeredBy client files logFiles setUp join prepare isComplete leads status logEnd
  finishJoin leave rejoin finishRejoin members prepareLeader transferLeadership takeSnapshot`.split(/\s+/);
/** Functions that are useless without another one. */
const companions: Readonly<Record<string, string>> = {
  rejoin: 'leave',
  finishRejoin: 'leave',
  members: 'leave',
  transferLeadership: 'leads',
  prepareLeader: 'leads',
};
/** Names that an extra port cannot use: the standard ports, and a peer's `name` member. */
const reserved = ['client', 'peer', 'name'];

type Fields = Readonly<Record<string, unknown>>;

/** A clause without its subject, or `undefined` if the store is valid. */
export function validateStore(exported: unknown): string | undefined {
  if (typeof exported !== 'object' || exported === null)
    return `must export an object as its default export; ${expected}`;
  const store = exported as Fields;
  if (typeof store['name'] !== 'string' || store['name'] === '')
    return `must have a name that is a string; ${expected}`;
  const servesOthers =
    store['objects'] !== undefined || store['client'] !== undefined || declaresActions(store);
  const servesRegister = store['read'] !== undefined || store['write'] !== undefined;
  const required = ['start', ...(servesOthers && !servesRegister ? [] : ['read', 'write'])];
  const missing = required.find((name) => typeof store[name] !== 'function');
  if (missing !== undefined) return `is missing the function ${missing}; ${expected}`;
  const odd = functions.find((name) => store[name] !== undefined && typeof store[name] !== 'function');
  if (odd !== undefined) return `has a ${odd} that is not a function`;
  const lonely = Object.entries(companions).find(
    ([name, other]) => store[name] !== undefined && store[other] === undefined,
  );
  if (lonely !== undefined) return `defines ${lonely[0]}, which also requires ${lonely[1]}`;
  return (
    findListError(store) ??
    findImageError(store) ??
    findPortError(store['ports']) ??
    findVersionError(store['versions']) ??
    findSettingError(store['settings']) ??
    findObjectError(store) ??
    (declaresActions(store) ? findActionError(store) : undefined) ??
    findFaultError(store['faults'])
  );
}

function findListError(store: Fields): string | undefined {
  const wrong = ['packages', 'version', 'versions', 'dataFiles', 'usualFaults'].find((name) => {
    const list = store[name];
    return list !== undefined && !(Array.isArray(list) && list.every((word) => typeof word === 'string'));
  });
  if (wrong !== undefined)
    return `has invalid ${wrong}; expected a list of strings, such as ['${wrong === 'usualFaults' ? 'kill:all' : 'redis-server'}']`;
  const unclear = [
    'syncsLater',
    'leaderless',
    'clientsFollowLeader',
    'canDowngrade',
    'alwaysReconnect',
    'egress',
  ].find((name) => !['undefined', 'boolean'].includes(typeof store[name]));
  if (unclear !== undefined) return `has an invalid ${unclear}; expected true or false`;
  if (store['leaderless'] === true && store['leads'] !== undefined)
    return 'is leaderless, but has the function leads; remove one of them';
  const { definite, neverLogged } = store;
  const isLines =
    Array.isArray(neverLogged) &&
    neverLogged.every((one) => one instanceof RegExp || (typeof one === 'string' && one !== ''));
  if (neverLogged !== undefined && !isLines)
    return "has an invalid neverLogged; expected a list of strings and regular expressions, such as ['panic:', /assertion .* failed/]";
  const isTable =
    Array.isArray(definite) &&
    definite.every(
      (one) => one instanceof RegExp || (typeof one === 'string' && one !== '') || typeof one === 'number',
    );
  return definite === undefined || isTable
    ? undefined
    : "has an invalid definite; expected a list of strings, numbers and regular expressions, such as ['READONLY', 503]";
}

function findImageError(store: Fields): string | undefined {
  const { image, dockerfile } = store;
  const odd = ['dockerfile', 'context'].find((name) => !['undefined', 'string'].includes(typeof store[name]));
  // Without a Dockerfile, `context` may be one of the adapter's own members.
  if (odd !== undefined && dockerfile !== undefined) return `has a ${odd} that is not a path`;
  if (image === undefined || (typeof image === 'string' && isImageName(image))) return undefined;
  return `has the invalid image ${JSON.stringify(image)}; expected a name such as 'my-store:1.4', or an archive such as './my-store.tar'`;
}

function findObjectError({ objects, client }: Fields): string | undefined {
  if (objects === undefined) return undefined;
  if (typeof objects !== 'object' || objects === null || Array.isArray(objects))
    return 'has invalid objects; expected an object such as { set: { add, read } }';
  for (const [object, calls] of Object.entries(objects as Fields)) {
    if (client !== undefined) {
      if (Array.isArray(calls) && calls.every((name) => typeof name === 'string')) continue;
      return `has an invalid object ${object}; expected a list of the calls that its client supports, such as ['add', 'read']`;
    }
    if (typeof calls !== 'object' || calls === null || Array.isArray(calls))
      return `has an object ${object} with no functions; expected functions such as { add, read }`;
    const wrong = Object.entries(calls as Fields).find(([, does]) => typeof does !== 'function')?.[0];
    if (wrong !== undefined) return `has an object ${object} whose ${wrong} is not a function`;
  }
  return undefined;
}

/** Versions are written as `upgrade:1.4..1.5,kill`. */
function findVersionError(versions: unknown): string | undefined {
  if (!Array.isArray(versions)) return undefined;
  const wrong = versions.find(
    (one: string, i) =>
      !(/^[\w+-]+(?:\.[\w+-]+)*$/.test(one) || isImageVersion(one)) || versions.indexOf(one) !== i,
  ) as string | undefined;
  return wrong === undefined
    ? undefined
    : `has the invalid version ${JSON.stringify(wrong)}; expected unique names such as "1.4", or images such as "my-store:1.4", oldest first`;
}

/** Settings are written as `--settings a=1,b=2`. */
function findSettingError(settings: unknown): string | undefined {
  if (settings === undefined) return undefined;
  const example = 'such as { snapshotEntries: [1000, 10] }';
  if (typeof settings !== 'object' || settings === null || Array.isArray(settings))
    return `has invalid settings; expected an object ${example}`;
  const isValue = (value: unknown): boolean =>
    typeof value === 'boolean' ||
    Number.isFinite(value) ||
    (typeof value === 'string' && !value.includes(',') && value === value.trim());
  for (const [name, values] of Object.entries(settings)) {
    if (!/^[A-Za-z][\w.-]*$/.test(name))
      return `has a setting with the invalid name '${name}'; expected names ${example}`;
    if (!Array.isArray(values) || values.length === 0 || !values.every(isValue))
      return `has a setting ${name} that is not a list of numbers, booleans or strings without commas, ${example}`;
  }
  return undefined;
}

function findPortError(ports: unknown): string | undefined {
  if (ports === undefined) return undefined;
  if (!Array.isArray(ports)) return "has invalid ports; expected a list of names, such as ['admin']";
  const wrong: unknown = ports.find(
    (port, index) =>
      typeof port !== 'string' ||
      !/^[A-Za-z][\w-]*$/.test(port) ||
      reserved.includes(port) ||
      ports.indexOf(port) !== index,
  );
  if (wrong === undefined) return undefined;
  return `has the invalid port name ${JSON.stringify(wrong)}; expected unique names such as "admin", other than ${reserved.join(', ')}`;
}
