// Which verbs there are, and which of them a scenario takes. A run must know its faults before the nodes start, so it reads the
// scenario's parameter, as Playwright and Vitest do for fixtures.

import { stormFault } from '../facts/storm-conditions.ts';
import { faultBands, faultNames } from '../nemesis/registry.ts';

export const basicVerbs = [
  'nodes',
  'leader',
  'status',
  'until',
  'before',
  'after',
  'sleep',
  'startWorkload',
  'stopWorkload',
  'assert',
] as const;

export interface FaultCallName {
  readonly fault: string;
  readonly f: string;
  readonly isHeal: boolean;
}

/** By verb. A storm only times other faults, which a scenario does itself. */
export function faultVerbsOf(faults: readonly string[]): ReadonlyMap<string, FaultCallName> {
  const bands = faultBands(faults.filter((name) => name !== stormFault));
  const calls = bands.flatMap(({ name, from, to }) =>
    [...from, ...to].map((f) => ({ fault: name, f, isHeal: to.includes(f) })),
  );
  return new Map(calls.map((call) => [verbOf(call.f), call]));
}

/** `power-off` becomes `powerOff`. */
export function verbOf(f: string): string {
  return f.replaceAll(/-(\w)/g, (_, letter: string) => letter.toUpperCase());
}

/** By verb, the fault that it needs. `own` are the adapter's faults. */
export function faultsByVerb(own: readonly string[]): ReadonlyMap<string, string> {
  const verbs = faultVerbsOf([...faultNames, ...own]).entries();
  return new Map([
    ['cut', 'partition'],
    ['heal', 'partition'],
    ...verbs.map(([verb, { fault }]) => [verb, fault] as const),
  ]);
}

/** The members that a function's first parameter destructures. Undefined if it takes the whole object, or the rest of it. */
export function destructuredNames(source: string): readonly string[] | undefined {
  const code = source.replaceAll(/\/\/.*|\/\*[^]*?\*\//g, '');
  const parameter = /^[^(=]*\(\s*(?:\)|\{(?<pattern>[^}]*)\})/.exec(code);
  // In `nodes: [a, ...others]`, the names in brackets are the user's own.
  const members = parameter?.groups?.['pattern']?.replaceAll(/\[[^\]]*\]/g, '') ?? '';
  if (parameter === null || members.includes('...')) return undefined;
  return members.split(',').flatMap((member) => /[\w$]+/.exec(member) ?? []);
}
