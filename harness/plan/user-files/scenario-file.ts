// Loads a scenario from a user's file, which stands in the place of a workload.

import { basename, dirname, extname, isAbsolute, join } from 'node:path';
import type { Scenario, ScenarioOptions } from '../../api/scenario.ts';
import { UsageError } from '../../core/errors.ts';
import { refuseMisshapen, testConfigShape } from '../config/config-shape.ts';
import type { TestConfig } from '../config/test-config.ts';
import { isSystemFile } from './system-file.ts';
import { exportsOf } from './user-file.ts';

const { nodes, concurrency, rate, opTimeoutMs, timeLimitMs, cutClients } = testConfigShape;
const optionsShape = {
  workload: ['text'],
  nodes,
  concurrency,
  rate,
  opTimeoutMs,
  timeLimitMs,
  cutClients,
} as const satisfies Record<keyof ScenarioOptions, unknown>;

/** Whether a test's workload is the path of a scenario. Throws UsageError if that file cannot be loaded. */
export async function isScenarioFile(workload: unknown): Promise<boolean> {
  return (
    typeof workload === 'string' &&
    isSystemFile(workload) &&
    'scenario' in (await exportsOf(workload, 'workload'))
  );
}

/** If the config names a scenario's file: the same test with that scenario, its options and its workload. Throws UsageError. */
export async function withScenarioFile(config: TestConfig): Promise<TestConfig> {
  const { workload: path } = config;
  if (typeof path !== 'string' || !(await isScenarioFile(path))) return config;
  const { scenario, options = {} } = await exportsOf(path, 'workload');
  if (typeof scenario !== 'function')
    throw new UsageError(`${path}: its export \`scenario\` must be a function`);
  refuseMisshapen(`${path}: options`, options as object, optionsShape);
  const { workload = 'register', ...defaults } = options as ScenarioOptions;
  const given = Object.entries(config).filter(([, value]) => value !== undefined);
  return {
    name: basename(path, extname(path)),
    ...defaults,
    ...Object.fromEntries(given),
    workload: isSystemFile(workload) && !isAbsolute(workload) ? join(dirname(path), workload) : workload,
    scenario: scenario as Scenario,
  };
}
