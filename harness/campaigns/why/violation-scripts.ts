// Scripts that replace the workload of a run with the few operations of its violation.

import { isWrite } from '../../../checkers/consistency/lasting-loss.ts';
import { asSuspectedLoss } from '../../../checkers/consistency/missing-data.ts';
import type { Counterexample } from '../../../checkers/counterexample.ts';
import { phases } from '../../../checkers/faults/fault-spans.ts';
import type { History } from '../../../checkers/history/history.ts';
import type { Operation } from '../../../checkers/history/operation.ts';
import type { Json } from '../../../checkers/json.ts';
import { isLoss } from '../../../checkers/known-violations.ts';
import { proofIds } from '../../../reports/model/violation/mentioned-operations.ts';
import { writersOf } from '../../../reports/model/violation/open-writers.ts';
import { clientNodes } from '../../core/roles.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import type { PlanSummary } from '../../facts/plan-summary.ts';
import {
  type FaultRecording,
  faultRecording,
  type RecordedCall,
  type RecordedOperation,
} from '../../plan/faults/fault-recording.ts';
import type { TestRun } from '../../run-directory/finished-run.ts';
import { recordedCalls } from '../fuzz/register/shrink/recorded-calls.ts';
import { endOf } from './schedule.ts';

export type Run = Pick<TestRun, 'plan' | 'history'>;
export type TimedOperation = RecordedOperation & { readonly tookMs: number };
type ShortenedPauses = 'all' | 'after the faults' | 'none';

/** Longer pauses would dwarf the faults in a diagram. */
const maxPauseMs = 300;
const witnessDelayMs = 100;

/**
 * The scripts for an exact run, the smallest first. A fault makes the same random choices only at its original time, and a store may need the pauses for its
 * elections, or the other operations on the key for its state.
 */
export function scriptsOf(run: Run, found: Counterexample): readonly FaultRecording[] {
  if (!acceptsAnyCalls(run.plan)) return [];
  const { history } = run;
  const ids = provingIds(history, found);
  const operations = withWitness(run, found, toOperations(run, found, ids), ids);
  const earlier = operationsOnKey(history, found)
    .map(({ id }) => id)
    .filter((id) => id < found.culprit);
  const wholeKey = sorted([...earlier, ...ids, ...(found.context ?? [])]).map((id) => operationAt(run, id));
  return [
    recordingOf(run, operations, 'all'),
    recordingOf(run, operations, 'after the faults'),
    recordingOf(run, operations, 'none'),
    recordingOf(run, wholeKey, 'none'),
  ];
}

/** The operations with these IDs, as a script calls them. */
export function toOperations(
  run: Run,
  found: Counterexample,
  ids: readonly number[],
): readonly TimedOperation[] {
  const { history } = run;
  return sorted(ids).map((id) => {
    const operation = operationAt(run, id);
    const isSetup = id < found.culprit && history.type(Math.max(id, history.partner(id))) === 'ok';
    return isSetup && found.shape !== 'double-cas' ? asWrite(operation) : operation;
  });
}

/** A cas depends on the preceding operation, which the script omits, so turn it into a write. */
function asWrite(operation: TimedOperation): TimedOperation {
  const { f, value } = operation;
  return f === 'cas' && Array.isArray(value)
    ? { ...operation, f: 'write', value: value[1] as Json }
    : operation;
}

/**
 * Ends the proof with another write and a read, which tell a stale read from a loss: the write makes a store apply its log. After a
 * stale read, they go to the node that had the newer value.
 */
function withWitness(
  run: Run,
  found: Counterexample,
  proof: readonly TimedOperation[],
  ids: readonly number[],
): readonly TimedOperation[] {
  const writeThen = (read: TimedOperation): readonly TimedOperation[] => {
    const other = otherWrite(run, found, ids);
    if (other === undefined) return [read];
    const write = { ...asWrite(other), thread: read.thread, atMs: read.atMs };
    return [write, { ...read, atMs: endOf([write]) + witnessDelayMs }];
  };
  const atMs = endOf(proof) + witnessDelayMs;
  const newer = found.operations.findLast(({ id }) => id !== found.culprit);
  if (asSuspectedLoss(found).shape === 'stale-read' && newer !== undefined) {
    const { thread } = operationAt(run, newer.id);
    return [...proof, ...writeThen({ ...operationAt(run, found.culprit), thread, atMs })];
  }
  const last = run.history.operation(ids.at(-1) ?? found.culprit);
  if (!isLoss(found) || last === undefined || isWrite(last)) return proof;
  const read = operationAt(run, last.id);
  // A final read needs no earlier miss.
  return last.id > finalIndexOf(run.history)
    ? [...proof.slice(0, -1), ...writeThen(read)]
    : [...proof, ...writeThen({ ...read, atMs })];
}

/** A write of the run that is not among `ids`, and cannot replace the data that was missed. */
function otherWrite(run: Run, { key }: Counterexample, ids: readonly number[]): TimedOperation | undefined {
  const write = run.history.operations().find((each) => {
    const keepsData = each.call.key !== key || ['add', 'append'].includes(each.call.f);
    return isWrite(each) && keepsData && !ids.includes(each.id);
  });
  return write && operationAt(run, write.id);
}

function finalIndexOf(history: History): number {
  return phases(history).find(({ name }) => name === 'final')?.index ?? Infinity;
}

/** Other checkers rely on their workload to set up accounts, drain queues or wait for replicas, and would blame the store if it did not. */
export function acceptsAnyCalls({ checker: spec }: PlanSummary): boolean {
  if (spec?.checker === 'set' || spec?.checker === 'counter') return (spec.allow ?? []).length === 0;
  return spec?.checker === 'linearizable' || spec?.checker === 'ids';
}

/** The counterexample, and the operations that tell its kind, without those that only repeat an observation. */
export function provingIds(history: History, found: Counterexample): readonly number[] {
  const { operations, among = [], shape } = asSuspectedLoss(found);
  const finalIndex = finalIndexOf(history);
  const observationOf = (id: number): string => {
    const { f, value, node } = history.op(id);
    return JSON.stringify([f, value, history.operation(id)?.result, id > finalIndex || node]);
  };
  const ids = [...operations.map(({ id }) => id), ...among, ...writersOf(found, history).keys()];
  const finalReads =
    shape === 'lost-write'
      ? operationsOnKey(history, found).filter(({ id, result }) => id > finalIndex && result)
      : [];
  const observed = new Set(ids.map(observationOf));
  for (const id of [...proofIds(found, history), ...finalReads.map((read) => read.id)]) {
    if (!observed.has(observationOf(id))) ids.push(id);
    observed.add(observationOf(id));
  }
  return sorted(ids);
}

function operationsOnKey(history: History, { key }: Counterexample): readonly Operation[] {
  return history.operations().filter(({ id }) => history.key(id) === key);
}

function sorted(ids: readonly number[]): readonly number[] {
  return [...new Set(ids)].sort((a, b) => a - b);
}

/** A client may have followed the leader, so the call goes to a thread that starts at the node which answered. */
function operationAt({ plan, history }: Run, id: number): TimedOperation {
  const { time, process, f, key, value } = history.op(id);
  const end = history.op(Math.max(id, history.partner(id)));
  const nodes = clientNodes(plan);
  const own = Number(process) % plan.concurrency;
  const position = nodes.indexOf(end.node ?? '');
  const moved = position === -1 ? [] : [own - (own % nodes.length) + position, position];
  return {
    atMs: time / nanosPerMs,
    tookMs: (end.time - time) / nanosPerMs,
    thread: moved.find((thread) => thread < plan.concurrency) ?? own,
    f,
    ...(key !== undefined && { key }),
    ...(value !== undefined && { value }),
  };
}

/** The faults with their heals, and the phase marks, by which a checker knows a final read. */
export function nemesisCalls({ plan: { concurrency }, history }: Run): readonly RecordedCall[] {
  const ends = nemesisEndTimes(history);
  const faults = recordedCalls(history, { concurrency, only: new Set() }).map(
    ({ thread: _thread, ...call }) => ({
      ...call,
      tookMs: (ends.get(call.atMs) ?? call.atMs) - call.atMs,
    }),
  );
  const marks = phases(history)
    .filter(({ name }) => name === 'main' || name === 'final')
    .map(({ name, time }) => ({ atMs: Math.floor(time / nanosPerMs), tookMs: 0, f: 'phase', value: name }));
  return [...marks, ...faults].sort((a, b) => a.atMs - b.atMs);
}

/** Maps invocation time to completion time, both rounded as in a recording. */
function nemesisEndTimes(history: History): ReadonlyMap<number, number> {
  const recordedMs = (index: number): number => Math.round(history.time(index) / 1e3) / 1e3;
  const ends = new Map<number, number>();
  for (let index = 0; index < history.length; index++)
    if (history.isNemesis(index) && history.partner(index) > index)
      ends.set(recordedMs(index), recordedMs(history.partner(index)));
  return ends;
}

function recordingOf(
  run: Run,
  operations: readonly TimedOperation[],
  shortened: ShortenedPauses,
): FaultRecording {
  const endMs = endOf(operations);
  const calls = nemesisCalls(run).filter(({ atMs }) => atMs <= endMs);
  const faultsEndMs = endOf(calls.filter(({ f }) => f !== 'phase'));
  const fromMs = { all: 0, 'after the faults': faultsEndMs, none: Infinity }[shortened];
  const newTime = shortenPauses([...calls, ...operations], fromMs);
  return {
    ...faultRecording(run.plan, run.history),
    lengthMs: Math.ceil(newTime(endMs)),
    calls: calls.map((call) => ({ ...call, atMs: newTime(call.atMs) })),
    operations: operations.map(({ tookMs: _tookMs, ...call }) => ({ ...call, atMs: newTime(call.atMs) })),
  };
}

/** Maps old times to new ones. A pause is a time in which none of the calls is in progress. */
function shortenPauses(calls: readonly RecordedCall[], fromMs: number): (ms: number) => number {
  const cuts: { readonly atMs: number; readonly savedMs: number }[] = [];
  let [busyUntilMs, savedMs] = [fromMs, 0];
  for (const { atMs, tookMs } of calls.toSorted((a, b) => a.atMs - b.atMs)) {
    const excessMs = atMs - busyUntilMs - maxPauseMs;
    if (excessMs > 0) {
      savedMs += excessMs;
      cuts.push({ atMs, savedMs });
    }
    busyUntilMs = Math.max(busyUntilMs, atMs + tookMs);
  }
  return (ms) => ms - (cuts.findLast(({ atMs }) => atMs <= ms)?.savedMs ?? 0);
}
