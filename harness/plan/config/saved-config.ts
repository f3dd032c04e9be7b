// A test as plain data, as run.json stores it.

import { UsageError } from '../../core/errors.ts';
import { refuseUnknownSettings } from './config-shape.ts';
import { givenSettings, type TestConfig } from './test-config.ts';

/** A config that names its workload, system and environment, and does not say where results go. */
export interface SavedConfig
  extends Omit<TestConfig, 'workload' | 'system' | 'environment' | 'scenario' | 'name' | 'out'> {
  readonly workload: string;
  readonly system?: string;
  readonly environment?: string;
}

/** Undefined if the config contains code: a scenario, or a workload, system or environment object. */
export function toSavedConfig({ name: _name, out: _out, ...config }: TestConfig): SavedConfig | undefined {
  const { workload, system = '', environment = '', scenario = '' } = config;
  return [workload, system, environment, scenario].every((each) => typeof each === 'string')
    ? (config as SavedConfig)
    : undefined;
}

/** Validates a config that was read from a file. Throws UsageError. */
export function parseSavedConfig(json: unknown): SavedConfig {
  const config = json as TestConfig;
  refuseUnknownSettings(config);
  for (const { name, value } of givenSettings(config))
    if (Array.isArray(value) && value.some((item) => typeof item !== 'string'))
      throw new UsageError(`the configuration: ${name} must be an array of strings`);
  const saved = toSavedConfig(config);
  if (saved !== undefined) return saved;
  throw new UsageError('the configuration: workload, system and environment must be strings');
}

export function without(
  config: SavedConfig,
  ...names: readonly Exclude<keyof SavedConfig, 'workload'>[]
): SavedConfig {
  const omitted = new Set<string>(names);
  const kept = Object.entries(config).filter(([name]) => !omitted.has(name));
  return { ...Object.fromEntries(kept), workload: config.workload };
}

export function withoutFailFast(config: SavedConfig): SavedConfig {
  // Without --fail-fast, a test warns that it has no such addition to leave out.
  const leftOut = (config.without ?? []).filter((name) => name !== 'raft-stop');
  return { ...without(config, 'failFast', 'without'), ...(leftOut.length > 0 && { without: leftOut }) };
}

/** The test without its seed and without the settings that recorded faults replace or that suit only a single run. */
export function withoutSchedule(config: SavedConfig): SavedConfig {
  const varied = ['faultCalls', 'stopClients', 'stopKeys', 'reseed'] as const;
  return without(
    withoutFailFast(config),
    ...varied,
    'seed',
    'faults',
    'nemesis',
    'timeLimitMs',
    'warmUpMs',
    'keep',
  );
}
