// Makes a test's workload for its system and its size.

import { actions } from '../../checkers/actions/steps.ts';
import { guarantees } from '../../checkers/guarantees.ts';
import { workloadsAndClassics } from '../../workloads/classic-scenarios.ts';
import { allWorkloads, defaultOpsPerKey, type WorkloadSize } from '../../workloads/registry.ts';
import type { TestPlan } from '../controller/state/test-plan.ts';
import { defined } from '../core/defined.ts';
import { UsageError } from '../core/errors.ts';
import type { System } from '../core/system.ts';
import { unknownName } from '../core/unknown-name.ts';
import type { AdditionName } from '../facts/additions.ts';
import type { Workload } from '../generator/workload.ts';
import { isTurnedOff } from './additions/table.ts';
import type { ResolvedConfig } from './config/test-config.ts';
import { actionsOf } from './plan-actions.ts';
import { withRecoveryCalls } from './recovery-calls.ts';
import { servedObjects } from './refuse-impossible.ts';
import { withoutCalls } from './skip-calls.ts';

/** Throws UsageError. */
export function workloadOf(
  config: ResolvedConfig,
  system: System,
  environment: TestPlan['environment'],
  size: Pick<WorkloadSize, 'nodes' | 'concurrency' | 'stream'>,
): Workload {
  const { workload, values, opsPerKey, rereadKeys, consistency, finalTimeoutMs, quietTimeMs } = config;
  const { allow = [], skipCalls = [] } = config;
  const asks = (name: AdditionName): boolean => !isTurnedOff(name, config);
  if (typeof workload !== 'string' && skipCalls.length > 0)
    throw new UsageError('--skip-calls only applies to built-in workloads');
  if (typeof workload === 'object') return withRecoveryCalls(workload, system);
  const sizes = {
    ...size,
    values,
    opsPerKey: opsPerKey ?? defaultOpsPerKey,
    ...(consistency === 'eventual' && { isEventual: true }),
    ...(rereadKeys && { rereadKeys }),
    ...((allow.includes('stale') || guarantees.some((each) => each === consistency)) && {
      allowsStale: true,
    }),
    ...(environment.simulatesController === true && { hasVirtualTime: true }),
    hasWriteOnceKeys: asks('write-once-keys'),
    ...(!allow.includes('lost') && { maxDelayMs: finalTimeoutMs }),
    ...(workload === actions && actionsOf(system, environment, defined({ finalTimeoutMs, quietTimeMs }))),
    stream: size.stream.fork('workload'),
  };
  if (typeof workload === 'function') return withRecoveryCalls(workload(sizes), system);
  const entry = allWorkloads.find(({ name }) => name === workload);
  if (entry === undefined) throw unknownName('workload', workload, workloadsAndClassics);
  const calls = withoutCalls(entry, servedObjects(system)[entry.object], skipCalls);
  const perKey = opsPerKey ?? entry.defaultOpsPerKey ?? defaultOpsPerKey;
  const { systemCalls } = environment;
  const canDelete = system.deletesRegisters === true;
  return entry.make({
    ...sizes,
    ...(systemCalls && { systemCalls }),
    hasDeletes: canDelete && asks('deletes'),
    hasMixedDeletes: canDelete && asks('mixed-deletes'),
    opsPerKey: perKey,
    skipCalls,
    ...(calls && { calls }),
  });
}
