// The calls of a run that its violation needs, as faults and operations at their moments. Pure.

import type { Counterexample } from '../../../checkers/counterexample.ts';
import type { History } from '../../../checkers/history/history.ts';
import type { Json } from '../../../checkers/json.ts';
import { writersOf } from '../../../reports/model/open-writers.ts';
import { type FaultRecording, nemesisValues, type RecordedOperation } from '../../plan/fault-recording.ts';
import type { PlanSummary } from '../../run/finished-run.ts';
import { recordedCalls } from '../fuzz/shrink/recorded-scenario.ts';

/** The time of the first call: connections need a moment. */
const firstMs = 500;
/** Between two calls that may show the violation, and how long they go on: a restart can take longer than before. */
const repeatMs = 50;
const timeoutMs = 2_000;
/** Reads at all nodes after all repairs, which show whether a newer value is lost or was only missed. */
const finalReads = 3;
const finalPauseMs = 800;
/** From the end of an operation to a repair that follows it. */
const marginMs = 50;
/** From the end of an operation to the next call: its first answer can take longer, and then the two would be at the same time. */
const roomMs = 150;

/**
 * The operations of the violation, those that wrote what these have read, and the faults until then. `isRepeated`: the operation that
 * showed it is made again and again, a read also before, since other answers may take another time.
 */
export function scriptOfRun(
  { plan, history }: { readonly plan: PlanSummary; readonly history: History },
  found: Counterexample,
  isRepeated: boolean,
): FaultRecording {
  const { nodes, seed, concurrency } = plan;
  const endMs = found.to / 1e6;
  const only = new Set([...found.operations.map(({ id }) => id), ...writersOf(found, history).keys()]);
  const repairedAt = repairTimes(plan, history, new Set([...only].filter((id) => id !== found.culprit)));
  const all = withRoom(
    recordedCalls(history, { concurrency, only })
      .map((call) => ({
        ...call,
        atMs: (call.thread === 'nemesis' && repairedAt.get(call.atMs)) || call.atMs,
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
  const shown = last === undefined ? [] : isRepeated ? repeated(last, before) : [last];
  const repairMs = Math.max(endMs + shift, shown.at(-1)?.atMs ?? 0) + roomMs;
  const repairs = plan.faults.flatMap(({ from, to: [repair] }) =>
    repair !== undefined && calls.some(({ f }) => from.includes(f))
      ? [{ atMs: repairMs, tookMs: 0, f: repair }]
      : [],
  );
  return {
    nodes,
    faults: nemesisValues(plan),
    seed,
    lengthMs: repairMs,
    calls: [...calls, ...repairs],
    operations: [
      ...operations.slice(0, -1).map(asWrite),
      ...shown,
      ...(last?.f === 'read' ? readsAfter(repairMs, last, nodes.length) : []),
    ],
  };
}

/** By the time of the call, both as in recorded calls. */
function endTimes(history: History, only: ReadonlySet<number>): ReadonlyMap<number, number> {
  const ended = [...only].filter((index) => history.partner(index) > index);
  return new Map(
    ended.map((index) => [recordedMs(history, index), recordedMs(history, history.partner(index))]),
  );
}

const recordedMs = (history: History, index: number): number => Math.round(history.time(index) / 1e3) / 1e3;

/** Calls that came after the end of an operation, with all later ones, come later if they were close to it. */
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

function repeated(last: RecordedOperation, beforeMs: number): readonly RecordedOperation[] {
  const from = last.f === 'read' ? Math.max(beforeMs, last.atMs - timeoutMs) : last.atMs;
  const count = Math.ceil((last.atMs + timeoutMs - from) / repeatMs);
  return Array.from({ length: count }, (_, n) => ({ ...last, atMs: from + n * repeatMs }));
}

/**
 * When to start each repair, by its time in the run: after the operations that had completed before it did, because it can be faster
 * the next time.
 */
function repairTimes(
  plan: PlanSummary,
  history: History,
  earlier: ReadonlySet<number>,
): ReadonlyMap<number, number> {
  const repairs = new Set(plan.faults.flatMap(({ to }) => to));
  const ends = [...earlier].map((index) => history.partner(index)).filter((index) => index >= 0);
  const times = new Map<number, number>();
  for (let index = 0; index < history.length; index++) {
    const done = history.partner(index);
    if (!history.isNemesis(index) || done < index || !repairs.has(history.f(index))) continue;
    const during = ends.filter((end) => end > index && end < done).map((end) => history.time(end) / 1e6);
    if (during.length > 0) times.set(recordedMs(history, index), Math.max(...during) + marginMs);
  }
  return times;
}

/** A cas needs the value of the operation before it, which is left out. */
function asWrite(operation: RecordedOperation): RecordedOperation {
  const { f, value } = operation;
  return f === 'cas' && Array.isArray(value)
    ? { ...operation, f: 'write', value: value[1] as Json }
    : operation;
}
