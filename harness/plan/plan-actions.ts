// What a plan needs for the workload `actions`, whose calls come from the adapter.

import { actions, goalOf } from '../../checkers/actions/steps.ts';
import type { Goal } from '../../checkers/checklist.ts';
import type { CheckerSpec } from '../../checkers/registry.ts';
import { defaultDeadlineMs, simulatedQuietTimeMs } from '../../workloads/actions.ts';
import type { WorkloadSize } from '../../workloads/registry.ts';
import type { EnvironmentProvider } from '../core/environment.ts';
import { UsageError } from '../core/errors.ts';
import type { System } from '../core/system.ts';
import { ownKeys } from '../environments/attach/own-keys.ts';
import type { TestConfig } from './config/test-config.ts';

export function withActionDefaults(config: TestConfig): TestConfig {
  if (config.workload !== actions) return config;
  const { finalTimeoutMs = defaultDeadlineMs } = config;
  return { ...config, finalTimeoutMs };
}

/** A running cluster keeps the data of earlier runs, so its IDs must be new. Throws UsageError. */
export function actionsOf(
  { name, adapterSteps: steps = [] }: System,
  { attached, simulatesController }: Pick<EnvironmentProvider, 'attached' | 'simulatesController'>,
  { finalTimeoutMs = defaultDeadlineMs, quietTimeMs }: Pick<TestConfig, 'finalTimeoutMs' | 'quietTimeMs'>,
): Pick<WorkloadSize, 'steps' | 'idOffset' | 'finalTimeoutMs' | 'quietTimeMs'> {
  if (steps.length === 0)
    throw new UsageError(
      `the workload actions needs an adapter with actions (--system FILE), but ${name} has no actions`,
    );
  return {
    steps,
    idOffset: attached === undefined ? 0 : ownKeys().offset,
    finalTimeoutMs,
    quietTimeMs: quietTimeMs ?? (simulatesController === true ? simulatedQuietTimeMs : 0),
  };
}

export function stepGoals(spec: CheckerSpec | undefined): readonly Goal[] {
  return spec?.checker === actions ? spec.steps.map(goalOf) : [];
}
