// For how long the clients of a run went without a successful operation, or without a successful write: at all, and after a heal. Pure.

import { type FaultSpan, phases } from '../faults/fault-spans.ts';
import type { History } from '../history/history.ts';
import type { ItemEvidence } from '../item-evidence.ts';
import { type Range, rangeOf } from './coverage-item.ts';

/** Nanoseconds since the start of the history. */
interface Period {
  readonly from: number;
  readonly to: number;
}

interface Wait {
  readonly from: number;
  to: number;
  /** The nodes that were called, if it began among the final reads. */
  readonly finalNodes: Set<string | undefined> | undefined;
}

/** A shorter time without a call in flight is part of the load's pace. */
const minPauseNanos = 1e9;

/**
 * A recovery is the part of a wait that follows a heal, with no fault active. So a relapse counts, and the next fault's outage does not.
 * `progressCalls` are the workload's writes. They are also timed alone, since a store that is read-only keeps answering reads.
 */
export function longestWaits(
  history: History,
  spans: readonly FaultSpan[],
  progressCalls: readonly string[] = [],
): Required<Pick<ItemEvidence, 'longestMs' | 'longestOutageMs'>> {
  const healed = healedPeriods(history, spans);
  let [recovery, outage] = [0, 0];
  const waits = Iterator.concat(
    waitsForSuccess(history, () => true),
    waitsForSuccess(history, (f) => progressCalls.includes(f)),
  );
  const nodeCount = countFinalNodes(history);
  for (const { from, to, finalNodes } of waits) {
    // Among the final reads, only the clients without a reply keep calling. A minority's silence is not the cluster's.
    if (finalNodes !== undefined && 2 * finalNodes.size < nodeCount) continue;
    outage = Math.max(outage, to - from);
    if (to - from <= recovery) continue;
    for (const period of healed)
      recovery = Math.max(recovery, Math.min(to, period.to) - Math.max(from, period.from));
  }
  return { longestMs: Math.ceil(recovery / 1e6), longestOutageMs: Math.ceil(outage / 1e6) };
}

/** The nodes that got final reads. Clients may send them all to the leader. */
function countFinalNodes(history: History): number {
  const { from, to } = finalRange(history);
  const nodes = new Set<string | undefined>();
  for (let index = from; index < to; index++) if (!history.isNemesis(index)) nodes.add(history.node(index));
  return nodes.size;
}

function finalRange(history: History): Range {
  const { index: from = 0, endIndex: to = 0 } = phases(history).find(({ name }) => name === 'final') ?? {};
  return { from, to };
}

/**
 * The times after the set-up in which clients called and no operation succeeded. A pause of all clients, such as the quiet time,
 * is no outage. But clients slow down during one, so a pause interrupts a wait only if it is longer than that wait.
 */
function* waitsForSuccess(history: History, isTimed: (f: string) => boolean): Generator<Wait> {
  const { from: start } = rangeOf(history, ['warm-up', 'main']);
  const final = finalRange(history);
  const waitFrom = (index: number): Wait => ({
    from: history.time(index),
    to: history.time(index),
    finalNodes: index >= final.from && index < final.to ? new Set() : undefined,
  });
  let wait: Wait | undefined;
  let inFlight = 0;
  for (let index = start; index < history.length; index++) {
    const isCall = history.type(index) === 'invoke';
    if (history.isNemesis(index) || (!isCall && history.partner(index) < start)) continue;
    if (!isTimed(history.f(index))) continue;
    const time = history.time(index);
    if (wait && inFlight === 0 && time - wait.to > Math.max(minPauseNanos, wait.to - wait.from)) {
      yield wait;
      wait = undefined;
    }
    wait ??= waitFrom(index);
    wait.to = time;
    wait.finalNodes?.add(history.node(index));
    inFlight += isCall ? 1 : -1;
    if (history.type(index) !== 'ok') continue;
    yield wait;
    wait = waitFrom(index);
  }
  if (wait !== undefined) yield wait;
}

/** From the start of each heal that left no fault active until the next fault, in order. A restart's heal waits for the node. */
function healedPeriods(history: History, spans: readonly FaultSpan[]): readonly Period[] {
  const sorted = spans.toSorted((a, b) => a.struckAt - b.struckAt);
  const periods: Period[] = [];
  let from = 0;
  for (const [i, { appliedIndex, healIndex = appliedIndex }] of sorted.entries()) {
    // Some faults, such as a snapshot, leave nothing to heal.
    from = Math.max(from, history.time(healIndex));
    const to = sorted[i + 1]?.struckAt ?? Infinity;
    if (from < to) periods.push({ from, to });
  }
  return periods;
}
