// Reads a store's timing from the run of a probe. Pure.

import { type FaultSpan, faultSpans } from '../../../../checkers/faults/fault-spans.ts';
import type { History } from '../../../../checkers/history/history.ts';
import { isRead } from '../../../../checkers/history/reads.ts';
import { isJsonObject } from '../../../../checkers/json.ts';
import { defined } from '../../../core/defined.ts';
import { nanosPerMs } from '../../../core/time/clock.ts';
import type { TestRun } from '../../../run/finished-run.ts';
import type { SystemTiming } from '../system-timing.ts';

/** A successful operation, with the indexes of its invocation and completion. */
interface Success {
  readonly invoked: number;
  readonly completed: number;
  readonly isWrite: boolean;
}

/** Undefined if no write succeeded. */
export function measureTiming(
  { history, plan, stages }: Pick<TestRun, 'history' | 'plan' | 'stages'>,
  isLeaderless = false,
): SystemTiming | undefined {
  const ms = (index: number): number => history.time(index) / nanosPerMs;
  const successes = successesOf(history, plan.reads);
  const firstWriteAfter = (index: number) =>
    successes.find(({ invoked, isWrite }) => isWrite && invoked > index)?.completed;
  const first = firstWriteAfter(-1);
  if (first === undefined) return undefined;
  const [fault] = faultSpans(history, plan.faults);
  const startMs = (stages.find(({ stage }) => stage === 'system up')?.ms ?? 0) + ms(first);
  const calm = successes.filter(({ completed }) => completed < (fault?.startIndex ?? Infinity));
  const latencies = calm.map(({ invoked, completed }) => ms(completed) - ms(invoked)).sort((a, b) => a - b);
  const timing = {
    startMs: roundUp(startMs),
    latencyMs: roundUp(latencies[Math.floor(0.9 * latencies.length)] ?? 0),
  };
  if (fault?.healIndex === undefined || fault.endIndex === undefined) return timing;
  const failedOver = firstWriteAfter(fault.appliedIndex) ?? Infinity;
  const recovered = firstWriteAfter(fault.endIndex);
  // The fault has a note if it hit a random node for lack of a known leader. The start had an election too.
  const minFailoverMs = !isLeaderless && fault.outcome.evidence['note'] !== undefined ? startMs : 0;
  // A heal does not wait long for a node that starts slowly.
  const minRecoveryMs = leftNodesStarting(history, fault) ? startMs : 0;
  return {
    ...timing,
    ...defined({
      failoverMs:
        failedOver < fault.healIndex
          ? roundUp(Math.max(minFailoverMs, ms(failedOver) - ms(fault.appliedIndex)))
          : undefined,
      recoveryMs: recovered && roundUp(Math.max(minRecoveryMs, ms(recovered) - ms(fault.healIndex))),
    }),
  };
}

/** In order of completion. */
function successesOf(history: History, reads: readonly string[] | undefined): readonly Success[] {
  return [...history]
    .filter(({ type, process }) => type === 'ok' && process !== 'nemesis')
    .map((op) => ({ invoked: history.partner(op.index), completed: op.index, isWrite: !isRead(op, reads) }));
}

function leftNodesStarting(history: History, { endIndex = 0 }: FaultSpan): boolean {
  const { nodes = {} } = Object(Object(history.value(endIndex)).evidence) as { readonly nodes?: object };
  return Object.values(nodes).some((node) => isJsonObject(node) && node['ready'] === false);
}

const steps = [1, 1.5, 2, 3, 5, 7, 10];

/** Coarse, so that shards that measure in real time usually agree. At least 1. */
function roundUp(ms: number): number {
  const magnitude = 10 ** Math.floor(Math.log10(Math.max(1, ms)));
  return Math.ceil((steps.find((step) => step * magnitude >= ms) ?? 10) * magnitude);
}
