// Validates the values of an adapter's fields, which have their shapes, before any of its functions is called.

import { isImageName } from '../../harness/core/images/image-name.ts';
import { hasSteps } from './actions/declared-steps.ts';
import type { Store } from './adapter.ts';
import { isImageVersion } from './adapter-images.ts';
import { findFaultError } from './nodes/store-faults.ts';
import { ifOwnAdvice } from './own-advice.ts';

export const minimalAdapter = 'an adapter needs a name and the functions start, read and write';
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
export function validateStore(adapter: object): string | undefined {
  const store = adapter as Fields;
  const servesOthers = store['objects'] !== undefined || store['client'] !== undefined || hasSteps(adapter);
  const servesRegister = store['read'] !== undefined || store['write'] !== undefined;
  const required = ['start', ...(servesOthers && !servesRegister ? [] : ['read', 'write'])];
  const missing = required.find((name) => typeof store[name] !== 'function');
  if (missing !== undefined) return `is missing the function ${missing}; ${minimalAdapter}`;
  const lonely = Object.entries(companions).find(
    ([name, other]) => store[name] !== undefined && store[other] === undefined,
  );
  if (lonely !== undefined) return `defines ${lonely[0]}, which also requires ${lonely[1]}`;
  return (
    findLeaderError(store) ??
    findPatternError(store) ??
    findImageError(store) ??
    findPortError(store['ports']) ??
    findVersionsError(store['versions']) ??
    findSettingError(store['settings']) ??
    findFaultError((adapter as Store).faults)
  );
}

/** For the fields that extend the register's calls. */
export function findRegisterError(store: Omit<Store, 'start'>): string | undefined {
  const field = (['delete', 'maxValueBytes'] as const).find((name) => store[name]);
  if (field === undefined) return undefined;
  const listed = store.objects?.['register'];
  const hasClient = store.client !== undefined;
  const hasDefaultRegister = hasClient ? store.objects === undefined : store.write !== undefined;
  if (listed === undefined && !hasDefaultRegister)
    return `has ${field}, which is for registers and requires read and write. ${ifOwnAdvice(store, field)}`;
  if (hasClient && typeof store.delete === 'function')
    return 'has both client and the function delete; handle the call in the client process, and write delete: true';
  if (!hasClient && store.delete === true && !Object.hasOwn(listed ?? {}, 'delete'))
    return 'has delete: true, but no such call; write a function, such as delete(connection, key, signal) { … }';
  return undefined;
}

function findLeaderError({ leaderless, leads }: Fields): string | undefined {
  return leaderless === true && leads !== undefined
    ? 'is leaderless, but has the function leads; remove one of them'
    : undefined;
}

function findPatternError(store: Fields): string | undefined {
  const wrong = ['neverLogged', 'definite'].find((name) => [store[name]].flat().includes(''));
  return wrong === undefined ? undefined : `has an empty string in ${wrong}, which would match everything`;
}

function findImageError({ image }: Fields): string | undefined {
  if (image === undefined || (typeof image === 'string' && isImageName(image))) return undefined;
  return `has the invalid image ${JSON.stringify(image)}; expected a name such as 'my-store:1.4', or an archive such as './my-store.tar'`;
}

/** Versions are written as `upgrade:1.4..1.5,kill`. */
function findVersionsError(versions: unknown): string | undefined {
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
  const isValue = (value: unknown): boolean =>
    typeof value === 'boolean' ||
    Number.isFinite(value) ||
    (typeof value === 'string' && !value.includes(',') && value === value.trim());
  for (const [name, values] of Object.entries(settings as Fields)) {
    if (!/^[A-Za-z][\w.-]*$/.test(name))
      return `has a setting with the invalid name '${name}'; expected names ${example}`;
    if (!Array.isArray(values) || values.length === 0 || !values.every(isValue))
      return `has a setting ${name} that is not a list of numbers, booleans or strings without commas, ${example}`;
  }
  return undefined;
}

function findPortError(ports: unknown): string | undefined {
  if (!Array.isArray(ports)) return undefined;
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
