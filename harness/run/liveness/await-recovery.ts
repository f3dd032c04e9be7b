// Waits for a stalled cluster to accept a write after all faults were healed, and records what its nodes logged if it never does.

import { awaitRecoveryCall, type StallEvidence } from '../../../checkers/faults/liveness.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import type { Node } from '../../core/environment.ts';
import { logTail } from '../../core/process/process-log.ts';
import { type Clock, nanosPerMs } from '../../core/time/clock.ts';
import type { RunTime } from '../../core/time/run-time.ts';
import type { NamedNemesis } from '../nemesis/compose.ts';
import { failed, skipped } from '../nemesis/fault-context.ts';
import type { FaultOutcome } from '../nemesis/nemesis.ts';
import type { RecoveryPlan } from '../test-plan.ts';
import { isServing, isStalled, noProgress, quietMs, trackProgress } from './progress-tracker.ts';

const pollMs = 100;
/** A poll may fall between two calls. Clients that are idle for longer have run out of work. */
const maxIdleMs = 2_000;
/** During a long wait, clients slow down. After its first write, the other kinds of calls need time to succeed too. */
const [longWaitMs, settleMs] = [2_000, 1_000];
const quotedLines = 3;
const maxLineLength = 300;

interface Cluster {
  readonly nodes: readonly Pick<Node, 'name' | 'logFiles'>[];
  /** The nodes to which clients connect. Default: all. */
  readonly served?: readonly Pick<Node, 'name'>[];
  /** The clock of the history. */
  readonly clock: Clock;
  readonly timer: Pick<RunTime, 'sleep'>;
  /** Whether a crash has already decided the run. An accepted one has not. */
  readonly hasCrashed: () => boolean;
  /** A node that an accepted crash keeps from starting. */
  readonly crashLoopingNode?: () => string | undefined;
}

/** `observe` must receive every event of the history. */
export function awaitRecovery(
  { timeoutMs, writes, excuse, mayStayDown }: RecoveryPlan,
  { nodes, served = nodes, clock, timer, hasCrashed, crashLoopingNode }: Cluster,
): NamedNemesis & { observe(op: Op): void } {
  let progress = noProgress;
  return {
    name: awaitRecoveryCall,
    observe(op) {
      progress = trackProgress(progress, op, writes);
    },
    nemesis: {
      fs: [awaitRecoveryCall],
      timeoutMs: timeoutMs + 10_000,
      invoke: (_call, signal) => wait(signal),
      restore: async () => skipped('there is nothing to heal'),
    },
  };

  async function wait(signal: AbortSignal): Promise<FaultOutcome> {
    const { servedAt, attempts } = progress;
    // The clients of a store that had recovered may have run out of work, so only new attempts count against it.
    const earlierAttempts = servedAt === undefined ? 0 : attempts;
    const startedAt = clock.now();
    let idleMs = 0;
    for (;;) {
      const now = clock.now();
      if (progress.servedAt !== servedAt || isServing(progress, now)) {
        if (now - startedAt > longWaitMs * nanosPerMs) await timer.sleep(settleMs, signal);
        return {
          status: 'applied',
          evidence: { ms: Math.round((now - (progress.healedAt ?? 0)) / nanosPerMs) },
        };
      }
      if (signal.aborted) return skipped('interrupted');
      if (hasCrashed()) return skipped('a node crashed', { crashed: true });
      const ms = quietMs(progress, now);
      idleMs = isStalled(progress, now) ? 0 : idleMs + pollMs;
      if (idleMs > maxIdleMs || (ms >= timeoutMs && progress.attempts === earlierAttempts))
        return skipped('the clients attempted no writes');
      if (ms >= timeoutMs) return failed(`no write succeeded within ${timeoutMs} ms`, { ...evidence() });
      await timer.sleep(pollMs, signal);
    }
  }

  function evidence(): StallEvidence {
    const innocentCause = innocentCauseOfStall();
    const reason = excuse ?? innocentCause;
    const lastLines = Object.fromEntries(nodes.map(({ name, logFiles }) => [name, lastLinesOf(logFiles[0])]));
    return {
      timeoutMs,
      attempts: progress.attempts,
      lastLines,
      ...(reason !== undefined && { excuse: reason }),
      ...((mayStayDown ?? innocentCause) !== undefined && { mayStayDown: true }),
      ...(progress.servedAt !== undefined && { isRelapse: true }),
    };
  }

  function innocentCauseOfStall(): string | undefined {
    const down = crashLoopingNode?.();
    if (down !== undefined) return `a known crash keeps ${down} down`;
    // The leader may be a node that no writer calls.
    const untried = served.map(({ name }) => name).filter((name) => progress.failures[name] === undefined);
    return untried.length === 0 ? undefined : `no write was attempted on ${untried.join(', ')}`;
  }
}

function lastLinesOf(file: string | undefined): string[] {
  const lines = file === undefined ? [] : logTail(file, 0).split('\n');
  return lines
    .map((line) => line.trim().slice(0, maxLineLength))
    .filter((line) => line !== '')
    .slice(-quotedLines);
}
