// How long a run waits for its cluster to recover, and whether failing to recover is a violation.

import { liveness } from '../../../checkers/faults/liveness.ts';
import type { System } from '../../core/system.ts';
import { faultTraits, killsProcess } from '../../run/nemesis/registry.ts';
import type { RecoveryPlan } from '../../run/test-plan.ts';
import type { Workload } from '../../run/workload.ts';
import type { TestConfig } from '../config/test-config.ts';

interface Test {
  readonly config: Pick<TestConfig, 'bin' | 'allow'>;
  readonly system: Pick<System, 'syncsLater'>;
  readonly faults: readonly string[];
  readonly isSimulated: boolean;
}

/** Undefined for a workload that does not say which calls are progress. */
export function recoveryPlan(
  { progressCalls }: Workload,
  timeoutMs: number,
  test: Test,
): RecoveryPlan | undefined {
  if (progressCalls === undefined) return undefined;
  const excuse = excuseOf(test);
  return { timeoutMs, writes: progressCalls, ...(excuse !== undefined && { excuse }) };
}

function excuseOf({ config, system, faults, isSimulated }: Test): string | undefined {
  if (config.allow?.includes(liveness) === true) return `--allow ${liveness} accepts it`;
  if (!isSimulated) return 'in real time this cannot be distinguished from a slow machine';
  const fatal = faults.find(
    (fault) =>
      faultTraits(fault).storeOwes !== 'recovery' ||
      (fault === 'power' && system.syncsLater === true) ||
      // Maelstrom nodes keep their state in memory.
      (config.bin !== undefined && killsProcess(fault)),
  );
  return fatal && `this system is not required to recover from the ${fatal} fault`;
}
