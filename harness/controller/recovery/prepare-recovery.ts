// Connects the waits of the warm-up and the closing laps to a running test.

import { clockErrorMs, maxClockErrorMs } from '../../../checkers/faults/clock-error.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import type { Node, NodeName } from '../../core/environment.ts';
import type { Clock } from '../../core/time/clock.ts';
import { adds } from '../../facts/additions.ts';
import { lapSize } from '../../facts/lap-size.ts';
import type { NamedNemesis } from '../../nemesis/compose.ts';
import { killIfAlive } from '../../nemesis/process/start-process.ts';
import { isStalled, isWarmedUp, readsToRepeat } from '../../verdict/live.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { ScheduleOptions } from '../phases/schedule-options.ts';
import { awaitRecovery } from './await-recovery.ts';

export interface Recovery {
  /** Absent if the run does not wait for a stalled cluster. */
  readonly laps?: NamedNemesis;
  readonly schedule: Pick<ScheduleOptions, 'lap' | 'isWarmedUp' | 'isStalled' | 'failedReads'> & {
    readonly extraMs: () => number;
  };
  observe(op: Op): void;
}

/** `isGone` says whether waiting for a node is pointless. */
export function prepareRecovery(
  cluster: Cluster,
  clock: Clock,
  isGone: (node: NodeName) => boolean,
): Recovery {
  const { plan, environment, time: timer, state, exits } = cluster;
  const { nodes } = environment;
  // A trial of the built-in register has no recovery plan, and fixed deadlines.
  if ((plan.recovery ?? plan.returnTimeoutMs) === undefined)
    return { schedule: { extraMs: () => 0 }, observe() {} };
  const extraMs = () => Math.min(maxClockErrorMs, clockErrorMs(state.history()));
  const waits = { extraMs, isWarmedUp: () => isWarmedUp(state.judgedSoFar(), plan.workload.required) };
  if (plan.recovery === undefined) return { schedule: waits, observe() {} };
  const { timeoutMs } = plan.recovery;
  const lap = lapSize(plan.summary);
  const laps = awaitRecovery(lap, {
    nodes,
    clock,
    timer,
    opTimeoutMs: plan.summary.opTimeoutMs,
    timeoutMs: () => timeoutMs + extraMs(),
    extraLaps: plan.extraLaps ?? 0,
    judgedSoFar: () => state.judgedSoFar(),
    gone: () => nodes.map(({ name }) => name).filter(isGone),
    hasCrashed: () => exits.hasNewCrash,
    async restart(name) {
      const node = nodes.find((each) => each.name === name) as Node;
      await killIfAlive(node);
      await plan.system.start(node, nodes);
    },
  });
  const withoutLaps = !adds(plan.summary, 'laps') && { isStalled: () => isStalled(state.judgedSoFar()) };
  const failedReads = () => readsToRepeat(state.judgedSoFar());
  return {
    laps,
    schedule: { ...waits, lap, failedReads, ...withoutLaps },
    observe: (op) => laps.observe(op),
  };
}
