// Waits for one closing lap, and asks for another until the system has recovered or the sample is complete. It records what only the
// running test knows, and leaves the verdict to recovery.ts.

import { awaitRecoveryCall } from '../../../checkers/faults/liveness.ts';
import type { Op, Process } from '../../../checkers/history/operation.ts';
import { logTail } from '../../core/crash-logs/process-log.ts';
import type { Node } from '../../core/environment.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { nanosPerMs, type Timer } from '../../core/time/clock.ts';
import { isSampleComplete, type LapSize } from '../../facts/lap-size.ts';
import type { NamedNemesis } from '../../nemesis/compose.ts';
import type { FaultOutcome } from '../../nemesis/nemesis.ts';
import { failed, skipped } from '../../nemesis/outcomes.ts';
import { awaitsCalls, hasRecovered, isDeclined, pendingAtEnd, stalledWrite } from '../../verdict/live.ts';
import { type RestartableCluster, readOnlyRestarter } from './restart-read-only.ts';

const pollMs = 50;
/** A lap of slow calls ends this much later than planned, with fewer calls. */
const maxOverrunMs = 2_000;
const quotedLines = 3;
const maxLineLength = 300;

interface Cluster extends RestartableCluster {
  readonly nodes: readonly Pick<Node, 'name' | 'logFiles'>[];
  readonly timer: Timer;
  readonly opTimeoutMs: number;
  /** At least this many laps follow the timeout, unless the system is down or a node has exited. */
  readonly extraLaps: number;
  /** Whether a crash has already decided the run. An accepted one has not. */
  readonly hasCrashed: () => boolean;
}

/** `observe` must receive every event of the history. */
export function awaitRecovery(size: LapSize, cluster: Cluster): NamedNemesis & { observe(op: Op): void } {
  const { clock, timer, opTimeoutMs } = cluster;
  const restartIfReadOnly = readOnlyRestarter(cluster);
  const open = new Map<Process, number>();
  /** The calls of the current lap, and the index at which it began. */
  let calls = 0;
  let from = 0;
  /** The laps of the current wait that began after its timeout. */
  let sampledLaps = 0;
  let isDown = false;
  return {
    name: awaitRecoveryCall,
    observe({ process, type, index }) {
      if (process === 'nemesis') {
        calls = 0;
        from = index;
      } else if (type === 'invoke') {
        calls++;
        open.set(process, index);
      } else open.delete(process);
    },
    nemesis: {
      fs: [awaitRecoveryCall],
      timeoutMs: size.lengthMs + maxOverrunMs + 2 * opTimeoutMs + 60_000,
      invoke: async (_, signal) => (isDown ? skipped('the system has not recovered') : awaitLap(signal)),
      restore: async () => skipped('there is nothing to heal'),
    },
  };

  /** Waits until the lap's calls have been made, and have completed. */
  async function awaitCalls(signal: AbortSignal): Promise<void> {
    const endsAt = clock.now() + (size.lengthMs + maxOverrunMs) * nanosPerMs;
    await timer.sleep(size.lengthMs, signal);
    const isMade = (): boolean => calls >= size.calls || clock.now() >= endsAt;
    while (!signal.aborted && !isMade()) await timer.sleep(pollMs, signal);
    const last = Math.max(...open.values());
    while (!signal.aborted && Math.min(...open.values()) <= last) await timer.sleep(pollMs, signal);
  }

  async function awaitLap(signal: AbortSignal): Promise<FaultOutcome> {
    const startedAt = clock.now();
    await awaitCalls(signal);
    if (signal.aborted) return skipped('interrupted');
    const outcome = outcomeOfLap(startedAt);
    if (outcome.status !== 'skipped') sampledLaps = 0;
    if (outcome.status !== 'skipped' || sampledLaps > 0 || cluster.hasCrashed()) return outcome;
    return { ...outcome, evidence: { ...outcome.evidence, ...(await restartIfReadOnly(from)) } };
  }

  function outcomeOfLap(startedAt: number): FaultOutcome {
    const run = cluster.judgedSoFar();
    const { plan, timeline } = run;
    const facts = { gone: cluster.gone(), to: timeline.history.length };
    const lap = timeline.lapAt(from, facts);
    const isStall = stalledWrite(lap, run) !== undefined;
    if (cluster.hasCrashed()) return skipped('a node crashed', isStall ? { crashed: true } : {});
    const timeoutMs = cluster.timeoutMs();
    const since = timeline.recoveringSince(lap, isStall);
    const ms = Math.round((clock.now() - since) / nanosPerMs);
    // However long a lap takes, the system has the whole timeout before one counts against it.
    const isOverdue = Math.round((startedAt - since) / nanosPerMs) >= timeoutMs;
    if (isOverdue || sampledLaps > 0) sampledLaps++;
    const evidence = { ...facts, ...(sampledLaps > 0 && { sampledLaps }) };
    // Growing pauses save calls, and let idle connections close, so that the next lap may reach other workers.
    const notYet = again('not yet', Math.min(ms / 4, timeoutMs - ms));
    isDown = isStall && isOverdue;
    if (isStall) return isDown ? notRecovered(cluster, evidence) : notYet;

    if (sampledLaps < cluster.extraLaps) return notYet;
    const recovered = { status: 'applied', evidence: { ...evidence, ms } } as const;
    if (hasRecovered(lap, run))
      return !isOverdue && awaitsCalls(lap, run) ? again('some calls were left out', 0) : recovered;
    const { hasVirtualTime } = traitsOf(plan.environment);
    if (!isSampleComplete(sampledLaps * size.calls, ms - timeoutMs, hasVirtualTime)) return notYet;
    const { lost } = pendingAtEnd({ ...lap, sampledLaps }, run);
    isDown = lost.some(({ of, example }) => of === 'service' && !isDeclined(example, plan));
    // A control run may yet excuse refusals, so the other checks of the end must go on.
    const hasFailed = isDown || lost.some(({ example }) => example.ending === 'error');
    return hasFailed ? notRecovered(cluster, evidence) : recovered;
  }
}

function again(reason: string, pauseMs: number): FaultOutcome {
  return skipped(reason, { pauseMs: Math.ceil(Math.max(0, pauseMs)) });
}

function notRecovered(cluster: Cluster, evidence: FaultOutcome['evidence']): FaultOutcome {
  const timeoutMs = cluster.timeoutMs();
  const lastLines = Object.fromEntries(
    cluster.nodes.map(({ name, logFiles }) => [name, lastLinesOf(logFiles[0])]),
  );
  return failed(`the system did not serve its calls within ${timeoutMs} ms`, {
    ...evidence,
    timeoutMs,
    lastLines,
  });
}

function lastLinesOf(file: string | undefined): string[] {
  const lines = file === undefined ? [] : logTail(file, 0).split('\n');
  return lines.flatMap((line) => line.trim().slice(0, maxLineLength) || []).slice(-quotedLines);
}
