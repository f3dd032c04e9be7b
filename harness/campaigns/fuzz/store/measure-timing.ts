// Reads a store's timing from the run of its first trial.

import { evidenceIn } from '../../../../checkers/faults/fault-record.ts';
import { type FaultSpan, faultSpans } from '../../../../checkers/faults/fault-spans.ts';
import type { History } from '../../../../checkers/history/history.ts';
import { isRead } from '../../../../checkers/history/reads.ts';
import { defined } from '../../../core/defined.ts';
import { nanosPerMs } from '../../../core/time/clock.ts';
import type { TestRun } from '../../../run-directory/finished-run.ts';
import type { SystemTiming } from '../system-timing.ts';
import { leaderLosses, measureElectionMs, type WatchedRun } from './measure-election.ts';

const maxAssumedFailoverMs = 5_000;

/** A successful operation, with the indexes of its invocation and completion. */
interface Success {
  readonly invoked: number;
  readonly completed: number;
  readonly isWrite: boolean;
}

/** Undefined if no write succeeded. */
export function measureTiming(
  run: WatchedRun & Pick<TestRun, 'stages'>,
  isLeaderless = false,
): SystemTiming | undefined {
  const { history, plan, stages } = run;
  const ms = (index: number): number => history.time(index) / nanosPerMs;
  const successes = successesOf(history, plan.reads);
  const firstWriteAfter = (index: number) =>
    successes.find(({ invoked, isWrite }) => isWrite && invoked > index)?.completed;
  const first = firstWriteAfter(-1);
  if (first === undefined) return undefined;
  const spans = faultSpans(history, plan.faults);
  const fault = leaderLosses(run)[0] ?? spans.at(-1);
  const startMs = (stages.find(({ stage }) => stage === 'system up')?.ms ?? 0) + ms(first);
  const calm = successes.filter(({ completed }) => completed < (spans[0]?.startIndex ?? Infinity));
  const latencies = calm.map(({ invoked, completed }) => ms(completed) - ms(invoked)).sort((a, b) => a - b);
  const timing = {
    startMs: rounded(startMs),
    latencyMs: rounded(latencies[latencies.length >> 1] ?? 0),
  };
  if (fault?.healIndex === undefined || fault.endIndex === undefined) return timing;
  const failedOver = firstWriteAfter(fault.appliedIndex) ?? Infinity;
  const recovered = firstWriteAfter(fault.endIndex);
  const outageMs = (write: number): number => {
    // Writers that wait for a timeout notice the end of an outage late, so any success is taken for its end.
    const lateMs = hasTimeouts(history) ? plan.opTimeoutMs : 0;
    const answer = successes.find(({ invoked }) => invoked > fault.appliedIndex)?.completed ?? write;
    return Math.max(ms(answer), ms(write) - lateMs) - ms(fault.appliedIndex);
  };
  // The fault has a note if it hit a random node for lack of a known leader.
  const minFailoverMs =
    !isLeaderless && fault.outcome.evidence.note !== undefined ? assumedFailoverMs(startMs) : 0;
  // A heal does not wait long for a node that starts slowly.
  const minRecoveryMs = leftNodesStarting(history, fault) ? startMs : 0;
  const electionMs = measureElectionMs(run);
  const failoverMs =
    failedOver < fault.healIndex ? Math.max(minFailoverMs, outageMs(failedOver)) : electionMs;
  return {
    ...timing,
    ...defined({
      electionMs: electionMs === undefined ? undefined : rounded(electionMs),
      failoverMs: failoverMs === undefined ? undefined : rounded(failoverMs),
      recoveryMs: recovered && rounded(Math.max(minRecoveryMs, ms(recovered) - ms(fault.healIndex))),
    }),
  };
}

/** The start had an election too. A slow start is spent on other work, such as creating and copying a database. */
export function assumedFailoverMs(startMs: number): number {
  return Math.min(startMs, maxAssumedFailoverMs);
}

/** In order of completion. */
function successesOf(history: History, reads: readonly string[] | undefined): readonly Success[] {
  return [...history]
    .filter(({ type, process }) => type === 'ok' && process !== 'nemesis')
    .map((op) => ({ invoked: history.partner(op.index), completed: op.index, isWrite: !isRead(op, reads) }));
}

function leftNodesStarting(history: History, { endIndex = 0 }: FaultSpan): boolean {
  const { nodes = {} } = evidenceIn(history.value(endIndex));
  return Object.values(nodes).some(({ ready }) => ready === false);
}

export function hasTimeouts(history: History): boolean {
  return [...history].some(({ error }) => error?.code === 'timeout');
}

const steps = [1, 1.5, 2, 3, 5, 7, 10];

/** Coarse, so that shards that measure in real time usually agree. At least 1. */
function rounded(ms: number): number {
  const magnitude = 10 ** Math.floor(Math.log10(Math.max(1, ms)));
  // A figure just above a step is rounded down.
  return Math.ceil((steps.find((step) => 1.15 * step * magnitude >= ms) ?? 10) * magnitude);
}
