// The settings of a program's own test: a name that does not exist, or a value of another type, is refused.

import { UsageError } from '../core/errors.ts';
import { allowedInstead } from '../core/nearest-word.ts';
import type { RunOptions } from '../run/run-state.ts';
import type { TestConfig } from './plan-test.ts';

export type Kind = 'text' | 'a number' | 'true or false' | 'an array' | 'an object' | 'a function';

export const settings = {
  name: ['text'],
  workload: ['text', 'an object'],
  system: ['text', 'an object'],
  environment: ['text', 'an object'],
  nodes: ['a number', 'an array'],
  running: ['an object'],
  nemesis: ['an array'],
  nemesisIntervalMs: ['a number'],
  shortestWaitMs: ['a number'],
  timeLimitMs: ['a number'],
  bin: ['text'],
  latencyMs: ['a number'],
  topology: ['text'],
  atMost: ['text'],
  warmUpMs: ['a number'],
  rate: ['a number'],
  concurrency: ['a number', 'text'],
  values: ['text'],
  opsPerKey: ['a number'],
  rereadKeys: ['true or false'],
  allow: ['an array'],
  consistency: ['text'],
  seed: ['a number'],
  keep: ['true or false'],
  cutClients: ['true or false'],
  waitForResume: ['true or false'],
  failFast: ['true or false'],
  engines: ['an array'],
  baseImage: ['text'],
  nodeMemoryMiB: ['a number'],
  mutant: ['text'],
  groups: ['a number'],
  opTimeoutMs: ['a number'],
  startTimeoutMs: ['a number'],
  recoveryTimeoutMs: ['a number'],
  finalTimeoutMs: ['a number'],
  checkTimeoutMs: ['a number'],
  checkMemoryMiB: ['a number'],
  out: ['text'],
} as const satisfies Record<keyof TestConfig, readonly Kind[]>;

const options = {
  observer: ['an object'],
  signal: ['an object'],
  uncaught: ['an object'],
  onEnvironment: ['a function'],
} as const satisfies Record<keyof RunOptions, readonly Kind[]>;

/** Throws UsageError. */
export function refuseUnknownSettings(config: TestConfig): void {
  refuseMisshapen('the configuration', config, settings);
}

/** Throws UsageError. */
export function refuseUnknownOptions(given: RunOptions): void {
  refuseMisshapen('the options', given, options);
}

/** Throws UsageError for a member that the shape does not have, or with a value of another kind. */
export function refuseMisshapen(
  what: string,
  given: object,
  shape: Readonly<Record<string, readonly Kind[]>>,
): void {
  if (kindOf(given) !== 'an object')
    throw new UsageError(`${what}: found ${kindOf(given)}; allowed: an object`);
  const names = Object.keys(shape);
  for (const [name, value] of Object.entries(given)) {
    const allowed = Object.hasOwn(shape, name) ? shape[name] : undefined;
    if (allowed === undefined)
      throw new UsageError(`${what}: unknown '${name}'; ${allowedInstead(name, names)}`);
    const kind = kindOf(value);
    if (value === undefined || allowed.some((each) => each === kind)) continue;
    throw new UsageError(`${what}: ${name} is ${kind}; allowed: ${allowed.join(' or ')}`);
  }
}

const kinds: Readonly<Record<string, Kind | 'undefined'>> = {
  undefined: 'undefined',
  string: 'text',
  number: 'a number',
  boolean: 'true or false',
  function: 'a function',
};

function kindOf(value: unknown): Kind | 'null' | 'undefined' {
  if (value === null) return 'null';
  return Array.isArray(value) ? 'an array' : (kinds[typeof value] ?? 'an object');
}
