// A script for a run whose timing varies: it leaves room between the calls of the violation, and repeats the last one.

import type { Counterexample } from '../../../../checkers/counterexample.ts';
import { callBegunBy } from '../../../../checkers/faults/fault-spans.ts';
import { isRead } from '../../../../checkers/history/reads.ts';
import { writersOf } from '../../../../reports/model/violation/open-writers.ts';
import { nanosPerMs } from '../../../core/time/clock.ts';
import {
  type FaultRecording,
  faultRecording,
  type RecordedCall,
  type RecordedOperation,
} from '../../../plan/faults/fault-recording.ts';
import { endOf } from '../schedule.ts';
import { acceptsAnyCalls, nemesisCalls, type Run, toOperations } from '../violation-scripts.ts';

/** When the first call starts, leaving time to connect. */
const firstMs = 500;
/** The interval and time limit for repeating the last operation, since a restart can be slower than in the original run. */
const repeatMs = 50;
const timeoutMs = 2_000;
/** Final reads on every node after all heals, which tell a lost value from a stale read. */
const finalReads = 3;
const finalPauseMs = 800;
/** The gap between an operation's completion and a heal that follows it. */
const marginMs = 50;
/** The minimum gap between a completion and the next invocation, so that a slower reply does not make the two concurrent. */
const roomMs = 150;

/**
 * Scripts the violation's operations, the writes that they observed, and the faults up to that point. With `isRepeated`, the last
 * operation is repeated, because it rarely lands at the same moment again.
 */
export function writeLooseScript(
  run: Run,
  found: Counterexample,
  isRepeated: boolean,
): FaultRecording | undefined {
  const { plan, history } = run;
  const ids = [...found.operations.map(({ id }) => id), ...writersOf(found, history).keys()];
  const endMs = found.to / nanosPerMs;
  const proof = toOperations(run, found, ids).filter(({ atMs }) => atMs <= endMs);
  if (!acceptsAnyCalls(plan) || proof.length === 0) return undefined;
  const setup = toOperations(
    run,
    found,
    ids.filter((id) => id !== found.culprit),
  );
  const faults = nemesisCalls(run)
    .filter(({ f }) => f !== 'phase')
    .map((call) => (plan.faults.some(({ to }) => to.includes(call.f)) ? delayHeal(call, setup) : call))
    .filter(({ atMs }) => atMs <= endMs);
  const newTime = makeRoom(faults, proof);
  const calls = faults
    .map((call) => ({ ...call, atMs: newTime(call.atMs), tookMs: 0 }))
    .sort((a, b) => a.atMs - b.atMs);
  const operations = proof.map(({ tookMs: _tookMs, ...call }) => ({ ...call, atMs: newTime(call.atMs) }));
  const last = operations.pop() as RecordedOperation;
  const endsWithRead = isRead(last, plan.reads);
  // A read changes nothing, so it may also start earlier.
  const earlierMs = [...calls, ...operations].map(({ atMs }) => atMs);
  const fromMs = endsWithRead ? Math.max(0, last.atMs - timeoutMs, ...earlierMs) : last.atMs;
  const ending = isRepeated ? repeatFrom(fromMs, last) : [last];
  const healMs = Math.max(newTime(endMs), ...ending.map(({ atMs }) => atMs)) + roomMs;
  const heals = plan.faults.flatMap(({ from, to: [heal] }) =>
    heal !== undefined && calls.some(({ f }) => from.includes(callBegunBy(f) ?? f))
      ? [{ atMs: healMs, tookMs: 0, f: heal }]
      : [],
  );
  return {
    ...faultRecording(plan, history),
    lengthMs: healMs,
    calls: [...calls, ...heals],
    operations: [
      ...operations,
      ...ending,
      ...(endsWithRead ? readsAfter(healMs, last, plan.nodes.length) : []),
    ],
  };
}

/** A heal may be faster next time, so it must start after the operations that completed while it was in progress. */
function delayHeal(heal: RecordedCall, operations: readonly RecordedCall[]): RecordedCall {
  const during = operations.filter((each) => endOf([each]) > heal.atMs && endOf([each]) < endOf([heal]));
  return during.length === 0 ? heal : { ...heal, atMs: endOf(during) + marginMs };
}

/** Maps old times to new ones. A call that starts too soon after an operation completes is delayed, and so are all later calls. */
function makeRoom(
  faults: readonly RecordedCall[],
  operations: readonly RecordedCall[],
): (ms: number) => number {
  const starts = [...faults, ...operations].map(({ atMs }) => atMs).sort((a, b) => a - b);
  const firstShiftMs = firstMs - Math.min(...starts);
  const shifts: { readonly fromMs: number; readonly shiftMs: number }[] = [];
  const newTime = (ms: number): number =>
    ms + (shifts.findLast(({ fromMs }) => fromMs <= ms)?.shiftMs ?? firstShiftMs);
  for (const fromMs of starts) {
    const completed = operations.filter(({ atMs, tookMs }) => atMs < fromMs && atMs + tookMs <= fromMs);
    const earliest = completed.map(({ atMs, tookMs }) => newTime(atMs) + tookMs + roomMs);
    shifts.push({ fromMs, shiftMs: Math.max(newTime(fromMs), ...earliest) - fromMs });
  }
  return newTime;
}

function repeatFrom(fromMs: number, last: RecordedOperation): readonly RecordedOperation[] {
  const count = Math.ceil((last.atMs + timeoutMs - fromMs) / repeatMs);
  return Array.from({ length: count }, (_, n) => ({ ...last, atMs: fromMs + n * repeatMs }));
}

function readsAfter(ms: number, read: RecordedOperation, clients: number): readonly RecordedOperation[] {
  return Array.from({ length: finalReads * clients }, (_, i) => ({
    ...read,
    thread: i % clients,
    atMs: ms + finalPauseMs * (1 + Math.floor(i / clients)),
  }));
}
