// Turns a violation into a timed script of just the faults and operations that it needs.

import type { Counterexample } from '../../../../checkers/counterexample.ts';
import { callBegunBy } from '../../../../checkers/faults/fault-spans.ts';
import type { History } from '../../../../checkers/history/history.ts';
import { isRead } from '../../../../checkers/history/reads.ts';
import type { Json } from '../../../../checkers/json.ts';
import { writersOf } from '../../../../reports/model/open-writers.ts';
import { adds } from '../../../facts/additions.ts';
import type { PlanSummary } from '../../../facts/plan-summary.ts';
import {
  type FaultRecording,
  nemesisValues,
  type RecordedOperation,
} from '../../../plan/faults/fault-recording.ts';
import { recordedCalls } from '../../fuzz/register/shrink/recorded-scenario.ts';

/** When the first operation starts, leaving time to connect. */
const firstMs = 500;
/**
 * The interval and time limit for repeating the operation that shows the violation, since a restart can be slower than in
 * the original run.
 */
const repeatMs = 50;
const timeoutMs = 2_000;
/** Final reads on every node after all heals, which tell a lost value from a stale read. */
const finalReads = 3;
const finalPauseMs = 800;
/** The gap between an operation's completion and a heal that follows it. */
const marginMs = 50;
/**
 * The minimum gap between a completion and the next invocation, so that a slower reply does not make the two concurrent.
 */
const roomMs = 150;

/**
 * Scripts the violation's operations, the writes that they observed, and the faults up to that point. With `isRepeated`,
 * the operation that exposed the violation is repeated (a read also starts earlier), because timing varies between runs.
 */
export function scriptOfRun(
  { plan, history }: { readonly plan: PlanSummary; readonly history: History },
  found: Counterexample,
  isRepeated: boolean,
): FaultRecording {
  const { nodes, seed, concurrency } = plan;
  const endMs = found.to / 1e6;
  const only = new Set([...found.operations.map(({ id }) => id), ...writersOf(found, history).keys()]);
  const healedAt = healTimes(plan, history, new Set([...only].filter((id) => id !== found.culprit)));
  const all = withRoom(
    recordedCalls(history, { concurrency, only })
      .map((call) => ({
        ...call,
        atMs: (call.thread === 'nemesis' && healedAt.get(call.atMs)) || call.atMs,
      }))
      .filter(({ atMs }) => atMs <= endMs)
      .sort((a, b) => a.atMs - b.atMs),
    endTimes(history, only),
  );
  const shift = firstMs - (all[0]?.atMs ?? 0);
  const operations: RecordedOperation[] = [];
  const calls: FaultRecording['calls'][number][] = [];
  for (const { atMs, thread, f, key, value } of all) {
    const given = { f, ...(value !== undefined && { value }) };
    if (thread === 'nemesis') calls.push({ atMs: atMs + shift, tookMs: 0, ...given });
    else operations.push({ atMs: atMs + shift, thread, ...given, ...(key !== undefined && { key }) });
  }
  const last = operations.at(-1);
  const before = Math.max(calls.at(-1)?.atMs ?? 0, operations.at(-2)?.atMs ?? 0);
  const shown =
    last === undefined ? [] : isRepeated ? repeated(last, before, isRead(last, plan.reads)) : [last];
  const healMs = Math.max(endMs + shift, shown.at(-1)?.atMs ?? 0) + roomMs;
  const heals = plan.faults.flatMap(({ from, to: [heal] }) =>
    heal !== undefined && calls.some(({ f }) => from.includes(callBegunBy(f) ?? f))
      ? [{ atMs: healMs, tookMs: 0, f: heal }]
      : [],
  );
  return {
    nodes,
    faults: nemesisValues(plan),
    ...(plan.durableStart && { durableStart: true }),
    ...(adds(plan, 'deletes') && { hasDeletes: true }),
    seed,
    lengthMs: healMs,
    calls: [...calls, ...heals],
    operations: [
      ...operations.slice(0, -1).map(asWrite),
      ...shown,
      ...(last !== undefined && isRead(last, plan.reads) ? readsAfter(healMs, last, nodes.length) : []),
    ],
  };
}

/** Maps invocation time to completion time, both on the recording's clock. */
export function endTimes(history: History, only: ReadonlySet<number>): ReadonlyMap<number, number> {
  const ended = [...only].filter((index) => history.partner(index) > index);
  return new Map(
    ended.map((index) => [recordedMs(history, index), recordedMs(history, history.partner(index))]),
  );
}

const recordedMs = (history: History, index: number): number => Math.round(history.time(index) / 1e3) / 1e3;

/** If a call starts too soon after an operation completes, delays it and all later calls. */
function withRoom<Timed extends { readonly atMs: number }>(
  calls: readonly Timed[],
  ends: ReadonlyMap<number, number>,
): readonly Timed[] {
  let shift = 0;
  const ended: { readonly before: number; readonly now: number }[] = [];
  return calls.map((call) => {
    const earliest = ended.filter(({ before }) => before <= call.atMs).map(({ now }) => now + roomMs);
    shift = Math.max(shift, ...earliest.map((ms) => ms - call.atMs));
    const end = ends.get(call.atMs);
    if (end !== undefined) ended.push({ before: end, now: end + shift });
    return { ...call, atMs: call.atMs + shift };
  });
}

function readsAfter(ms: number, read: RecordedOperation, clients: number): readonly RecordedOperation[] {
  return Array.from({ length: finalReads * clients }, (_, i) => ({
    ...read,
    thread: i % clients,
    atMs: ms + finalPauseMs * (1 + Math.floor(i / clients)),
  }));
}

function repeated(
  last: RecordedOperation,
  beforeMs: number,
  mayStartEarly: boolean,
): readonly RecordedOperation[] {
  const from = mayStartEarly ? Math.max(beforeMs, last.atMs - timeoutMs) : last.atMs;
  const count = Math.ceil((last.atMs + timeoutMs - from) / repeatMs);
  return Array.from({ length: count }, (_, n) => ({ ...last, atMs: from + n * repeatMs }));
}

/**
 * Maps each heal's original time to its new one. A heal may be faster next time, so it must start after the operations that
 * completed before it did.
 */
function healTimes(
  plan: PlanSummary,
  history: History,
  earlier: ReadonlySet<number>,
): ReadonlyMap<number, number> {
  const heals = new Set(plan.faults.flatMap(({ to }) => to));
  const ends = [...earlier].map((index) => history.partner(index)).filter((index) => index >= 0);
  const times = new Map<number, number>();
  for (let index = 0; index < history.length; index++) {
    const done = history.partner(index);
    if (!history.isNemesis(index) || done < index || !heals.has(history.f(index))) continue;
    const during = ends.filter((end) => end > index && end < done).map((end) => history.time(end) / 1e6);
    if (during.length > 0) times.set(recordedMs(history, index), Math.max(...during) + marginMs);
  }
  return times;
}

/** A cas depends on the preceding operation, which the script omits, so turn it into a write. */
export function asWrite(operation: RecordedOperation): RecordedOperation {
  const { f, value } = operation;
  return f === 'cas' && Array.isArray(value)
    ? { ...operation, f: 'write', value: value[1] as Json }
    : operation;
}
