// Loads a scenario from a user's file or a classic's, which stands in the place of a workload.

import { basename, dirname, extname, isAbsolute, join } from 'node:path';
import { classicScenarioPath } from '../../../workloads/classic-scenarios.ts';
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

/** Whether a test's workload is a scenario's path or a classic's name. Throws UsageError if that file cannot be loaded. */
export async function isScenarioFile(workload: unknown): Promise<boolean> {
  if (classicScenarioPath(workload) !== undefined) return true;
  return (
    typeof workload === 'string' &&
    isSystemFile(workload) &&
    'scenario' in (await exportsOf(workload, 'workload'))
  );
}

/** If the config names a scenario: the same test with that scenario, its options and its workload. Throws UsageError. */
export async function withScenarioFile(config: TestConfig): Promise<TestConfig> {
  const path = classicScenarioPath(config.workload) ?? config.workload;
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
