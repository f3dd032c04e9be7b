// Targets that users give to a fault: `kill:leader`, `partition:n1+n2`, `kill:db:majority`, `delay:app..db`.

import { type NamedTarget } from '../../checkers/coverage/named-targets.ts';
import type { Json } from '../../checkers/json.ts';
import type { NodeName } from '../core/environment.ts';
import { UsageError } from '../core/errors.ts';
import { knownSpelling } from '../core/known-spelling.ts';
import { allowedInstead } from '../core/nearest-word.ts';
import type { Role } from '../core/roles.ts';
import { type FaultTraits, hitsOnlyLinks } from '../facts/fault-traits.ts';
import { shapeNames } from './network/partition-shapes.ts';
import { faultNames, faultTraits } from './registry.ts';
import { namedOnly, targetWords } from './targets.ts';

/** The targets of the faults that have some, as values of their calls. */
export type FaultTargets = { readonly [fault: string]: readonly Json[] };

const nodeTargetWords: Readonly<Record<string, string>> = Object.fromEntries(
  ['primaries', ...namedOnly, ...targetWords].map((word) => [word === 'primaries' ? 'leader' : word, word]),
);
const shapes: Readonly<Record<string, string>> = Object.fromEntries(shapeNames.map((name) => [name, name]));

/** Maps the words that users type to call values. */
export function targetWordsOf(kind: FaultTraits['targets']): Readonly<Record<string, string>> {
  return kind === 'partitions' ? shapes : nodeTargetWords;
}

/** Stands in for a version pair, and makes a gate try all pairs. */
export const everyPair = 'pairs';

/** Every fault has a name in lower case, also one of an adapter. Its target stays, since that may name a node or a role. */
export function withLowerCaseFault(entry: string): string {
  return entry.replace(/^[^:]*/, (name) => name.toLowerCase());
}

/** Spells the words of a target, whatever their capitals. `names` are the nodes and roles. Versions and programs stay. */
function spelledTarget(fault: string, text: string, names: readonly string[]): string {
  const kind = faultTraits(fault).targets;
  if (kind === 'versions') return text;
  const known = [...Object.keys(targetWordsOf(kind)), ...names];
  const [place = '', ...program] = text.split('/');
  const words = place.split(/([:+]|\.\.)/).map((word) => knownSpelling(word, known));
  return [words.join(''), ...program].join('/');
}

/** An entry of `--nemesis` with Faultline's spelling of its target. */
export function withSpelledTarget(entry: string, names: readonly string[]): string {
  const [fault = '', text] = entry.split(/:(.*)/s);
  return text === undefined ? entry : `${fault}:${spelledTarget(fault, text, names)}`;
}

/** Divides `kill:leader,pause` into the names `kill,pause` and the targets. Throws UsageError for a target that the fault cannot have. */
export function splitTargets(
  list: string,
  nodes: readonly NodeName[],
  roles: readonly Role[] = [],
): { readonly names: string; readonly targets: FaultTargets; readonly named: readonly NamedTarget[] } {
  const targets: Record<string, Json[]> = {};
  const named = new Map<string, NamedTarget>();
  const places = [...nodes, ...roles.map(({ name }) => name)];
  const names = list.split(',').map((entry) => {
    const [name = '', text] = entry.split(/:(.*)/s).map((word) => word.trim());
    if (text === undefined) return name;
    const value = targetOf(name, spelledTarget(name, text, places), nodes, roles);
    const target = { name: `${name}:${text}`, fault: name, value };
    (targets[name] ??= []).push(target.value);
    named.set(target.name, target);
    return name;
  });
  const mixed = Object.keys(targets).find(
    (name) => names.filter((each) => each === name).length > (targets[name]?.length ?? 0),
  );
  if (mixed !== undefined)
    throw new UsageError(`--nemesis: ${mixed} is given both with and without a target; remove one of them`);
  return { names: names.join(','), targets, named: [...named.values()] };
}

function targetOf(fault: string, text: string, nodes: readonly NodeName[], roles: readonly Role[]): Json {
  const kind = faultTraits(fault).targets;
  const isSet = fault === 'all' || fault === 'none';
  const mentioned = roles.filter((role) =>
    text.split(/[:+/]|\.\./).some((name) => name === role.name || role.nodes.includes(name)),
  );
  const standIn = mentioned.find(({ isStandIn }) => isStandIn);
  if (standIn !== undefined && !hitsOnlyLinks({ targets: kind }))
    throw new UsageError(
      `--nemesis: ${fault} cannot target ${standIn.name}, which is a stand-in; use a network fault, such as partition:${standIn.name}`,
    );
  const oneShot = mentioned.find(({ isOneShot }) => isOneShot);
  if (oneShot !== undefined)
    throw new UsageError(
      `--nemesis: ${fault} cannot target ${oneShot.name}, which exits before clients start`,
    );
  // A role takes precedence over a node of the same name, as in `nats` with `nats-1`.
  if (!isSet && roles.some(({ name }) => name === text)) return { role: text };
  if (kind === 'none' || isSet)
    throw new UsageError(`--nemesis: ${fault} does not take a target; remove ':${text}'`);
  if (kind === 'versions') return pairOf(text);
  const [, place, program] = /^([^/]*)\/(.*)$/s.exec(text) ?? [];
  if (place !== undefined && program !== undefined) {
    const targets = roles.some(({ name }) => name === place) ? `${place}:one` : place;
    if (kind === 'processes') return { targets: targetOf(fault, targets, nodes, roles), program };
    const able = faultNames.filter((name) => faultTraits(name).targets === 'processes');
    throw new UsageError(
      `--nemesis: ${fault} cannot target a single process; remove '/${program}', or use ${able.toSorted().join(' or ')}`,
    );
  }
  const words = targetWordsOf(kind);
  const word = Object.hasOwn(words, text) ? words[text] : undefined;
  if (word !== undefined) return word;
  const [, role, inside] = /^([^:]*):(.*)$/s.exec(text) ?? [];
  if (role !== undefined && inside !== undefined) return targetInRole(fault, role, inside, roles, words);
  const namesOf = (part: string) =>
    part.split('+').flatMap((each) => roles.find(({ name }) => name === each)?.nodes ?? each);
  const groups = text.split('..').map(namesOf);
  const named = groups.flat();
  const unknown = named.find((name) => !nodes.includes(name));
  if (unknown !== undefined) {
    const known = [...new Set([...Object.keys(words), ...roles.map(({ name }) => name), ...nodes])];
    const list = `${known.join(', ')}, or several nodes such as ${nodes.slice(0, 2).join('+')}`;
    throw new UsageError(
      `--nemesis: ${fault} cannot target '${unknown}'; ${allowedInstead(unknown, known, list)}`,
    );
  }
  if (groups.length > 1) return linksBetween(fault, text, groups);
  if (kind !== 'partitions') return named;
  const others = nodes.filter((name) => !named.includes(name));
  if (others.length > 0) return [named, others];
  throw new UsageError(`--nemesis: partition:${text} leaves no node on the other side`);
}

function targetInRole(
  fault: string,
  name: string,
  text: string,
  roles: readonly Role[],
  words: Readonly<Record<string, string>>,
): Json {
  const names = roles.map((role) => role.name);
  if (!names.includes(name)) {
    const instead = names.length === 0 ? 'this system has no roles' : allowedInstead(name, names);
    throw new UsageError(`--nemesis: ${fault} cannot target the role '${name}'; ${instead}`);
  }
  const target = Object.hasOwn(words, text) ? words[text] : undefined;
  const isSingle = roles.some((role) => role.name === name && role.nodes.length === 1);
  if (target !== undefined && target !== 'last-writer')
    return { role: name, target: isSingle ? 'one' : target };
  const known = Object.keys(words).filter((word) => word !== 'last-writer');
  throw new UsageError(
    `--nemesis: ${fault} cannot target '${text}' of ${name}; ${allowedInstead(text, known)}`,
  );
}

function linksBetween(fault: string, text: string, groups: readonly (readonly NodeName[])[]): Json {
  if (!hitsOnlyLinks(faultTraits(fault)))
    throw new UsageError(
      `--nemesis: ${fault} hits nodes, not the links between them; use ${fault}:${text.replaceAll('..', '+')}`,
    );
  if (new Set(groups.flat()).size < groups.flat().length)
    throw new UsageError(`--nemesis: ${fault}:${text} has a node on both sides`);
  return groups;
}

function pairOf(text: string): Json {
  const [, from, to] = /^(.+?)\.\.(.+)$/s.exec(text) ?? [];
  if (from !== undefined && to !== undefined) return { from, to };
  throw new UsageError(
    text === everyPair
      ? `--nemesis: upgrade:${everyPair} only works with faultline gate, which runs one test per pair of versions; for a single test, use upgrade:OLD..NEW`
      : `--nemesis: upgrade takes two versions, not '${text}'; use upgrade:OLD..NEW`,
  );
}
