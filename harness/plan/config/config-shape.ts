// The schema of a config: unknown members and values of the wrong type are rejected.

import type { RunOptions } from '../../controller/state/run-state.ts';
import { UsageError } from '../../core/errors.ts';
import { allowedInstead } from '../../core/nearest-word.ts';
import { durationMs, isDuration } from '../flags/duration.ts';
import type { OptionTable } from '../settings/setting.ts';
import { runningSettings, settings } from '../settings/settings.ts';
import type { Kind } from '../settings/value-types.ts';
import type { TestConfig } from './test-config.ts';

export function shapeOf<Table extends OptionTable>(
  table: Table,
): Readonly<Record<keyof Table, readonly Kind[]>> {
  const entries = Object.entries(table).map(([name, { type }]) => [name, type.kinds]);
  return Object.fromEntries(entries) as Record<keyof Table, readonly Kind[]>;
}

export const testConfigShape = {
  name: ['text'],
  workload: ['text', 'an object', 'a function'],
  scenario: ['a function'],
  ...shapeOf(settings),
  shortestWaitMs: ['a number'],
  running: ['an object'],
} as const satisfies Record<keyof TestConfig, readonly Kind[]>;

const options = {
  observer: ['an object'],
  signal: ['an object'],
  uncaught: ['an object'],
  onEnvironment: ['a function'],
} as const satisfies Record<keyof RunOptions, readonly Kind[]>;

/** Throws UsageError. */
export function refuseUnknownSettings(config: Pick<TestConfig, 'running'>): void {
  refuseMisshapen('the configuration', config, testConfigShape);
  refuseUnknownRunning('running', config);
}

/** Throws UsageError. */
export function refuseUnknownRunning(what: string, { running = {} }: Pick<TestConfig, 'running'>): void {
  refuseMisshapen(what, running, shapeOf(runningSettings));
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
    throw new UsageError(
      `${what}: ${name} is ${kind}; allowed: ${allowed.join(' or ')}${millisecondsHint(name, value)}`,
    );
  }
}

/** Flags take durations such as `40s`, but a config's members take the unit that their name ends with. */
function millisecondsHint(name: string, value: unknown): string {
  if (!name.endsWith('Ms') || typeof value !== 'string') return '';
  const example = isDuration(value)
    ? `; write ${name}: ${Math.round(durationMs(name, value))}`
    : ', such as 5000';
  return ` of milliseconds${example}`;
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
