// The default `key` and `describe` of a custom model.

import { ModelError } from './model-error.ts';

const maxDepth = 1_000;

/** Equal for equal states: JSON with sorted members, extended to Map, Set and the other values that JSON would confuse. */
export function stateText(state: unknown, depth = 0): string {
  if (state === undefined) return 'absent';
  if (typeof state === 'string') return JSON.stringify(state);
  if (typeof state === 'bigint') return `${state}n`;
  if (typeof state === 'number' || typeof state === 'boolean' || state === null) return String(state);
  if (typeof state !== 'object') throw needsKey(`contains a ${typeof state}`);
  if (depth === maxDepth) throw needsKey('is cyclic or too deep');
  const items = (all: Iterable<unknown>): string =>
    Array.from(all, (item) => stateText(item, depth + 1)).join(',');
  if (Array.isArray(state)) return `[${items(state)}]`;
  // The order of a Map or a Set may matter to the model, as in an LRU cache.
  if (state instanceof Map || state instanceof Set) return `${state.constructor.name}[${items(state)}]`;
  const prototype: unknown = Object.getPrototypeOf(state);
  if (prototype !== null && Object.getPrototypeOf(prototype) !== null)
    throw needsKey(`contains an instance of ${state.constructor.name}`);
  const members = Object.entries(state)
    .filter(([, value]) => value !== undefined)
    .sort(([a], [b]) => (a < b ? -1 : 1));
  return `{${members.map(([name, value]) => `${JSON.stringify(name)}:${stateText(value, depth + 1)}`).join(',')}}`;
}

function needsKey(problem: string): ModelError {
  return new ModelError(
    `the state ${problem}; add a function key(state) that returns equal strings for equal states`,
  );
}
