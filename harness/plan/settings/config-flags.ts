// Converts between a test config and the values of its flags.

import { UsageError } from '../../core/errors.ts';
import { givenSettings, nemesisIntervalMsOf, type TestConfig } from '../config/test-config.ts';
import { durationMs } from '../flags/duration.ts';
import type { RunningFlags } from '../flags/test-options.ts';
import type { ConfigOf, OptionTable } from './setting.ts';
import { runningSettings, settings } from './settings.ts';
import { duration } from './value-types.ts';

/** Parsed flags by name, without dashes. */
export type FlagValues = Readonly<Record<string, string | number | boolean | readonly string[] | undefined>>;

const intervalFlag = settings.nemesisIntervalMs.flag;

/** The config has only the settings whose flags were given. Throws UsageError. */
export function configFromFlags(args: FlagValues & { readonly workload: string }): TestConfig {
  const { [intervalFlag]: interval, ...others } = args;
  return {
    workload: args.workload,
    ...parseTable(settings, others),
    ...(typeof interval === 'string' && parseInterval(interval)),
    ...runningFromFlags(args as RunningFlags),
  };
}

export function runningFromFlags(args: RunningFlags): Pick<TestConfig, 'running'> {
  const running = parseTable(runningSettings, { ...args });
  return Object.keys(running).length === 0 ? {} : { running };
}

/** The inverse of `configFromFlags`, for a config without objects. */
export function flagsFromConfig(config: Partial<TestConfig>): Readonly<Record<string, string | boolean>> {
  const flags: Record<string, string | boolean> = {};
  for (const { setting, value } of givenSettings(config)) {
    const text = typeof value === 'boolean' ? value : setting.type.format(value);
    if (text !== '') flags[setting.flag] = text;
  }
  if (config.shortestWaitMs !== undefined) {
    const range = [config.shortestWaitMs, nemesisIntervalMsOf({ workload: '', ...config })];
    flags[intervalFlag] = range.map((ms) => duration.format(ms)).join('..');
  }
  return flags;
}

/** The members whose flags were given. Throws UsageError. */
export function parseTable<Table extends OptionTable>(table: Table, args: FlagValues): ConfigOf<Table> {
  const environment = args[settings.environment.flag]?.toString();
  return Object.fromEntries(
    Object.entries(table).flatMap(([name, { flag, type }]) => {
      const value = args[flag];
      if (value === undefined || value === false) return [];
      return [[name, type.parse(String(value), { flag, environment })]];
    }),
  ) as ConfigOf<Table>;
}

/** A mean such as `2s`, or a range such as `20ms..2s`. Throws UsageError. */
export function parseInterval(text: string): Pick<TestConfig, 'nemesisIntervalMs' | 'shortestWaitMs'> {
  const [, min, max] = /^(.+)\.\.(.+)$/.exec(text) ?? [];
  if (min === undefined || max === undefined) return { nemesisIntervalMs: durationMs(intervalFlag, text) };
  const [shortestWaitMs, nemesisIntervalMs] = [durationMs(intervalFlag, min), durationMs(intervalFlag, max)];
  if (shortestWaitMs < nemesisIntervalMs) return { shortestWaitMs, nemesisIntervalMs };
  throw new UsageError(`--${intervalFlag}: "${text}" must have the shorter time first; use ${max}..${min}`);
}
