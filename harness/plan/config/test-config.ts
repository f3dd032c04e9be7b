// The description of a test, with its defaults and its validation. The members come from the settings table.

import type { WorkloadSize } from '../../../workloads/registry.ts';
import type { Scenario } from '../../api/scenario.ts';
import type { Workload } from '../../generator/workload.ts';
import type { ConfigOf, Setting, SettingTable, ValueOf } from '../settings/setting.ts';
import { runningSettings, settings } from '../settings/settings.ts';
import { duration } from '../settings/value-types.ts';

type Settings = typeof settings;

/** Locates a cluster that other tooling has started. */
export type RunningCluster = ConfigOf<typeof runningSettings>;

/** A test. `faultline test --help-all` and docs/reference/configuration.md describe each setting and its default. */
export interface TestConfig extends ConfigOf<Settings> {
  /** A workload's name or file, a scenario's file, a workload, or a function that makes one for the size of the run. */
  readonly workload: string | Workload | ((size: WorkloadSize) => Workload);
  /** Takes the place of the random faults. The workload runs before and after it. */
  readonly scenario?: Scenario;
  /** The name of the run's directory. */
  readonly name?: string;
  readonly running?: RunningCluster;
  /** The minimum wait between two faults of a kind; `nemesisIntervalMs` is then the maximum instead of the mean. */
  readonly shortestWaitMs?: number;
}

type NamesWith<Members> = {
  [Name in keyof Settings]: Settings[Name] extends Members ? Name : never;
}[keyof Settings];

type Defaults = {
  readonly [Name in NamesWith<{ default: unknown } | { type: { flagKind: 'switch' } }>]: ValueOf<
    Settings[Name]
  >;
};

export type ResolvedConfig = TestConfig & Defaults;

const rows = Object.entries<Setting>(settings);

const defaults = Object.fromEntries(
  rows.flatMap(([name, setting]) => {
    const value = setting.type.flagKind === 'switch' ? false : setting.default;
    return value === undefined ? [] : [[name, value]];
  }),
) as Defaults;

export function withDefaults(config: TestConfig): ResolvedConfig {
  const given = Object.entries(config).filter(([, value]) => value !== undefined);
  return { ...defaults, ...Object.fromEntries(given) } as ResolvedConfig;
}

/** The configured interval, or its default for the time limit. */
export function nemesisIntervalMsOf(config: TestConfig): number {
  return config.nemesisIntervalMs ?? Math.min(10_000, withDefaults(config).timeLimitMs / 10);
}

type PlanSettings = Pick<ResolvedConfig, NamesWith<{ copyToPlan: true }>>;

/** The settings that are marked `copyToPlan`. */
export function planSettings(config: ResolvedConfig): PlanSettings {
  const copied = givenSettings(config).filter(({ setting }) => setting.copyToPlan);
  return Object.fromEntries(copied.map(({ name, value }) => [name, value])) as PlanSettings;
}

export interface GivenSetting {
  readonly name: string;
  readonly setting: Setting;
  readonly value: unknown;
}

/** The settings that have a value, including those in `running`, in the order of the table. */
export function givenSettings(config: Partial<TestConfig>): readonly GivenSetting[] {
  const given = (table: SettingTable, values: object): readonly GivenSetting[] =>
    Object.entries(table)
      .map(([name, setting]) => ({ name, setting, value: Reflect.get(values, name) as unknown }))
      .filter(({ value }) => value !== undefined);
  return [...given(settings, config), ...given(runningSettings, config.running ?? {})];
}

/** Throws UsageError for a value that is out of range. */
export function validateValues(config: TestConfig): void {
  for (const { setting, value } of givenSettings(config)) setting.type.validate?.(value, setting.flag);
  if (config.shortestWaitMs !== undefined)
    duration.validate?.(config.shortestWaitMs, settings.nemesisIntervalMs.flag);
}
