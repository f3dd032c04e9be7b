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
import { isStalled, noProgress, trackProgress } from './progress-tracker.ts';

const pollMs = 100;
const quotedLines = 3;
const maxLineLength = 300;

interface Cluster {
  readonly nodes: readonly Pick<Node, 'name' | 'logFiles'>[];
  /** The nodes to which clients connect. Default: all. */
  readonly served?: readonly Pick<Node, 'name'>[];
  /** The clock of the history. */
  readonly clock: Clock;
  readonly timer: Pick<RunTime, 'sleep'>;
  readonly hasCrashed: () => boolean;
}

/** `observe` must receive every event of the history. */
export function awaitRecovery(
  { timeoutMs, writes, excuse }: RecoveryPlan,
  { nodes, served = nodes, clock, timer, hasCrashed }: Cluster,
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
    for (;;) {
      const ms = Math.round((clock.now() - (progress.healedAt ?? 0)) / nanosPerMs);
      if (progress.hasRecovered) return { status: 'applied', evidence: { ms } };
      if (signal.aborted) return skipped('interrupted');
      if (hasCrashed()) return skipped('a node crashed');
      if (!isStalled(progress) || (ms >= timeoutMs && progress.attempts === 0))
        return skipped('the clients attempted no writes');
      if (ms >= timeoutMs) return failed(`no write succeeded within ${timeoutMs} ms`, { ...evidence() });
      await timer.sleep(pollMs, signal);
    }
  }

  function evidence(): StallEvidence {
    // The leader may be a node that no writer calls.
    const untried = served
      .filter(({ name }) => progress.failures[name] === undefined)
      .map(({ name }) => name);
    const reason =
      excuse ?? (untried.length === 0 ? undefined : `no write was attempted on ${untried.join(', ')}`);
    const lastLines = Object.fromEntries(nodes.map(({ name, logFiles }) => [name, lastLinesOf(logFiles[0])]));
    return {
      timeoutMs,
      attempts: progress.attempts,
      lastLines,
      ...(reason !== undefined && { excuse: reason }),
    };
  }
}

function lastLinesOf(file: string | undefined): string[] {
  const lines = file === undefined ? [] : logTail(file, 0).split('\n');
  return lines
    .map((line) => line.trim().slice(0, maxLineLength))
    .filter((line) => line !== '')
    .slice(-quotedLines);
}
