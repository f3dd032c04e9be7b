// Waits for one closing lap, and asks for another until one does as well as the warm-up, or the time is up. It records what only the
// running test knows, and leaves the verdict to recovery.ts.

import { awaitRecoveryCall } from '../../../checkers/faults/liveness.ts';
import type { Op, Process } from '../../../checkers/history/operation.ts';
import type { Node } from '../../core/environment.ts';
import { logTail } from '../../core/process/process-log.ts';
import { type Clock, nanosPerMs, type Timer } from '../../core/time/clock.ts';
import type { NamedNemesis } from '../nemesis/compose.ts';
import { failed, skipped } from '../nemesis/fault-context.ts';
import type { FaultOutcome } from '../nemesis/nemesis.ts';
import type { JudgedRun } from '../verdict/excuse.ts';
import type { Lap } from '../verdict/timeline.ts';
import { shortfallOf } from './compare-laps.ts';
import type { LapSize } from './laps.ts';

const pollMs = 50;
/** A lap of slow calls ends this much later than planned, with fewer calls. */
const maxOverrunMs = 2_000;
/** Longer than clients keep an idle connection, so that the next lap may reach other workers. */
const maxPauseMs = 5_000;
const maxConfirmations = 5;
const quotedLines = 3;
const maxLineLength = 300;

interface Cluster {
  readonly nodes: readonly Pick<Node, 'name' | 'logFiles'>[];
  /** The clock of the history. */
  readonly clock: Clock;
  readonly timer: Timer;
  readonly opTimeoutMs: number;
  readonly timeoutMs: () => number;
  readonly judgedSoFar: () => JudgedRun;
  readonly facts: () => Pick<Lap, 'gone' | 'keepsCrashing'>;
  /** Whether a crash has already decided the run. An accepted one has not. */
  readonly hasCrashed: () => boolean;
}

/** `observe` must receive every event of the history. */
export function awaitRecovery(size: LapSize, cluster: Cluster): NamedNemesis & { observe(op: Op): void } {
  const { clock, timer, opTimeoutMs } = cluster;
  const open = new Map<Process, number>();
  /** The calls of the current lap, and the index at which it began. */
  let calls = 0;
  let from = 0;
  /** The laps in which some calls failed, and the laps that have passed since the last one that did not. */
  let withErrors = 0;
  let passed = 0;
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
    const { plan, timeline } = cluster.judgedSoFar();
    const facts = { ...cluster.facts(), to: timeline.history.length };
    const lap = timeline.lapAt(from, facts);
    const { stall, lost, isIncomplete, slowdowns = [] } = shortfallOf(lap, plan, timeline);
    if (cluster.hasCrashed()) return skipped('a node crashed', stall ? { crashed: true } : {});
    const timeoutMs = cluster.timeoutMs();
    const since = timeline.recoveringSince(lap, stall !== undefined);
    const ms = Math.round((clock.now() - since) / nanosPerMs);
    // However long a lap takes, the system has the whole timeout before the last one begins.
    const isLast = Math.round((startedAt - since) / nanosPerMs) >= timeoutMs;
    passed = stall === undefined && lost.length === 0 ? passed + 1 : 0;
    withErrors += Number(lost.some(({ partial }) => partial !== undefined));
    const again = (reason: string, pauseMs: number) =>
      skipped(reason, { pauseMs: Math.ceil(Math.max(0, pauseMs)) });
    if (passed > 0 && isIncomplete && !isLast) return again('some calls were left out', 0);
    // A lap may miss a broken worker by luck, so each lap that met one takes another to make up for it.
    if (passed > Math.min(withErrors, maxConfirmations)) {
      // A slow lap is no failure, so its pauses grow faster.
      if (slowdowns.length > 0 && !isLast)
        return again('far slower than the warm-up', Math.min(ms, timeoutMs - ms));
      withErrors = passed = 0;
      return { status: 'applied', evidence: { ...facts, ms, ...(slowdowns.length > 0 && { slowdowns }) } };
    }
    if (passed > 0) return again('confirming', Math.min(ms / 4, maxPauseMs));
    if (!isLast) return again('not yet', Math.min(ms / 4, timeoutMs - ms));
    isDown = stall !== undefined || lost.some(({ partial, refusal }) => (partial ?? refusal) === undefined);
    const lastLines = Object.fromEntries(
      cluster.nodes.map(({ name, logFiles }) => [name, lastLinesOf(logFiles[0])]),
    );
    const reason = `no lap did as well as the warm-up within ${timeoutMs} ms`;
    return failed(reason, { ...facts, timeoutMs, lastLines });
  }
}

function lastLinesOf(file: string | undefined): string[] {
  const lines = file === undefined ? [] : logTail(file, 0).split('\n');
  return lines.flatMap((line) => line.trim().slice(0, maxLineLength) || []).slice(-quotedLines);
}
