// How long a run waits for its cluster to recover, and whether failing to recover is a violation.

import { liveness } from '../../../checkers/faults/liveness.ts';
import type { System } from '../../core/system.ts';
import { faultNeeds, faultTraits, killsProcess } from '../../run/nemesis/registry.ts';
import type { RecoveryPlan, ReturnPlan } from '../../run/test-plan.ts';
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
  return { timeoutMs, writes: progressCalls, ...excuseOf(test) };
}

export function returnPlan(timeoutMs: number, test: Test): ReturnPlan {
  return { timeoutMs, ...excuseOf(test) };
}

function excuseOf(test: Test): Pick<RecoveryPlan, 'excuse' | 'mayStayDown'> {
  const { config, faults, isSimulated } = test;
  if (config.allow?.includes(liveness) === true)
    return { excuse: `--allow ${liveness} accepts it`, mayStayDown: true };
  const fatal = faults.filter((fault) => !owesRecovery(fault, test));
  // A wrong clock can delay recovery for as long as it was wrong, but needs no operator.
  const mayStayDown = fatal.some((fault) => !faultNeeds(fault).some((need) => need.startsWith('clock')));
  if (isSimulated && fatal.length === 0) return {};
  const excuse = isSimulated
    ? `this system is not required to recover from the ${fatal[0]} fault`
    : 'in real time this cannot be distinguished from a slow machine';
  return { excuse, ...(mayStayDown && { mayStayDown }) };
}

function owesRecovery(fault: string, { config, system }: Test): boolean {
  if (fault === 'power' && system.syncsLater === true) return false;
  // Maelstrom nodes keep their state in memory.
  if (config.bin !== undefined && killsProcess(fault)) return false;
  return faultTraits(fault).storeOwes === 'recovery';
}
