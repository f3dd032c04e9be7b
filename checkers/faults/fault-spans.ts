// The time spans of faults, and the phases of a run, from the nemesis ops of its history. A band names the calls that start and end
// a fault.

import type { History } from '../history/history.ts';
import { nemesisEvents } from '../history/operation-kinds.ts';
import type { Json } from '../json.ts';
import { type FaultRecord, parseFaultRecord } from './fault-record.ts';
import { type FaultEnd, type Injection, traceInjections } from './fault-timeline.ts';

/** A fault's calls, and its color in reports. */
export interface FaultBandLike {
  readonly name: string;
  readonly from: readonly string[];
  readonly to: readonly string[];
  readonly colour: string;
}

export interface FaultSpan {
  /** The band's name. */
  readonly fault: string;
  /** Nanoseconds since the start of the run: the invocation of the call that injected the fault, plus any wait for its target. */
  readonly from: number;
  /** When it struck, which is where reports begin it. Verdicts use `from`. */
  readonly struckAt: number;
  /** The completion of the last heal, or the time of the last op if the fault was never healed. */
  readonly to: number;
  /** The invocation and the completion of the call that injected the fault. At its completion a probe had seen the effect. */
  readonly startIndex: number;
  readonly appliedIndex: number;
  /**
   * The invocation and completion of the heal. The fault was active at least until the invocation. Absent if it was never
   * healed.
   */
  readonly healIndex?: number;
  readonly endIndex?: number;
  /** The argument of the call. */
  readonly value?: Json;
  readonly outcome: FaultRecord;
  /** How it ended on each affected target. A fault without targets has one part. */
  readonly parts: readonly FaultPart[];
}

export interface FaultPart extends FaultEnd {
  /** One node, or none. */
  readonly nodes: readonly string[];
  /** The completion of its heal, or the time of the last op. */
  readonly to: number;
}

/** A completed nemesis call, whatever its outcome. */
export interface FaultCall {
  readonly f: string;
  readonly index: number;
  readonly completion: number;
  readonly outcome: FaultRecord;
}

/**
 * Why an applied fault had no effect: the system does not use these links. Such a fault has a span like any other.
 */
export function whyWithoutEffect({ status, evidence }: FaultRecord): string | undefined {
  return status === 'applied' ? evidence.unused : undefined;
}

/** A storm only times other faults, so it does not count as one. An adapter's own fault may have the same name. */
export function isStorm({ outcome }: Pick<FaultCall, 'outcome'>): boolean {
  return outcome.evidence.conditions !== undefined;
}

/** A call that was skipped sooner than this asked no node. */
const minBegunNanos = 1_000_000;

/** Whether a call that was not applied may still have acted: it failed, the run ended during it, or it gave up after a while. */
export function hadBegun(history: History, { index, completion, outcome }: FaultCall): boolean {
  const { status, evidence } = outcome;
  if (status !== 'skipped') return status === 'failed';
  // It is known to have left each of these nodes alone.
  if (evidence.nodes !== undefined) return false;
  return evidence.unfinished === true || history.time(completion) - history.time(index) >= minBegunNanos;
}

/** The targets of a call, without those that it skipped or failed on. Undefined if the evidence names no targets. */
export function affectedTargets({
  evidence: { targets, nodes },
}: FaultRecord): readonly string[] | undefined {
  return targets?.filter((name) => nodes?.[name]?.status !== 'skipped' && nodes?.[name]?.status !== 'failed');
}

const beginPrefix = 'begin-';

/** The call that starts `f` in the background. A later call of `f` has its outcome. */
export function beginningOf(f: string): string {
  return beginPrefix + f;
}

/** The reverse of {@link beginningOf}; undefined for any other call. */
export function callBegunBy(f: string): string | undefined {
  return f.startsWith(beginPrefix) ? f.slice(beginPrefix.length) : undefined;
}

/** All nemesis calls whose completion has an outcome, by completion. A call that ran in the background starts at its beginning. */
export function faultCalls(history: History): readonly FaultCall[] {
  const calls = knownCalls.get(history) ?? findCalls(history);
  knownCalls.set(history, calls);
  return calls;
}

/** Many checks and reports ask for them, and a history never changes. */
const knownCalls = new WeakMap<History, readonly FaultCall[]>();

function findCalls(history: History): readonly FaultCall[] {
  const calls: FaultCall[] = [];
  const underway = new Map<string, FaultCall>();
  for (const completion of nemesisEvents(history)) {
    const index = history.partner(completion);
    if (index === -1 || index > completion) continue;
    const [f, outcome] = [history.f(completion), parseFaultRecord(history.value(completion))];
    if (outcome === undefined) continue;
    const begun = outcome.evidence.underway === undefined ? undefined : callBegunBy(f);
    if (begun === undefined) calls.push({ f, index: underway.get(f)?.index ?? index, completion, outcome });
    else underway.set(begun, { f: begun, index, completion: history.length - 1, outcome: unfinished });
    underway.delete(f);
  }
  return [...calls, ...underway.values()];
}

const unfinished: FaultRecord = {
  status: 'skipped',
  reason: 'the run ended first',
  evidence: { unfinished: true },
};

/**
 * The time spans of the applied injections, sorted by start. Each covers the longest time that the fault could have been active:
 * from its invocation until the nemesis had healed all of its nodes, even if another fault's heal restarted them earlier.
 */
export function faultSpans(history: History, bands: readonly FaultBandLike[]): FaultSpan[] {
  return traceInjections(history, faultCalls(history), bands)
    .filter(({ call }) => call.outcome.status === 'applied')
    .map((injection) => joinParts(history, injection))
    .sort((a, b) => a.startIndex - b.startIndex || a.appliedIndex - b.appliedIndex);
}

function joinParts(history: History, { band, call, from, struckAt, endOn }: Injection): FaultSpan {
  const targets = affectedTargets(call.outcome) ?? [];
  const parts = (targets.length === 0 ? [[]] : targets.map((node) => [node])).map((nodes): FaultPart => {
    const end = endOn(nodes[0]);
    return { ...end, nodes, to: history.time(end.heal?.completion ?? history.length - 1) };
  });
  const healedAt = ({ heal }: FaultPart): number => heal?.completion ?? Infinity;
  const { heal, to } = parts.reduce((last, part) => (healedAt(part) > healedAt(last) ? part : last));
  const value = history.value(call.index);
  return {
    fault: band.name,
    from,
    struckAt,
    to,
    startIndex: call.index,
    appliedIndex: call.completion,
    ...(heal && { healIndex: heal.index, endIndex: heal.completion }),
    ...(value !== undefined && { value }),
    outcome: call.outcome,
    parts,
  };
}

type PhaseName = 'warm-up' | 'main' | 'recovery' | 'final';

export interface Phase {
  readonly name: PhaseName;
  /** The ops of the phase: from `index` to before `endIndex`. */
  readonly index: number;
  readonly endIndex: number;
  /** Nanoseconds since the start of the run. */
  readonly time: number;
  readonly endTime: number;
}

/**
 * The phases of a run, which nemesis ops with f `phase` and the phase's name as value mark. A phase begins at the first op with its
 * name. Ops before the first phase belong to the set-up.
 */
export function phases(history: History): readonly Phase[] {
  return knownPhases.getOrInsertComputed(history, findPhases);
}

const knownPhases = new WeakMap<History, readonly Phase[]>();

function findPhases(history: History): Phase[] {
  const marks: { name: PhaseName; index: number }[] = [];
  for (const index of nemesisEvents(history)) {
    if (history.f(index) !== 'phase') continue;
    const name = history.value(index);
    if (isPhaseName(name) && marks.at(-1)?.name !== name) marks.push({ name, index });
  }
  return marks.map(({ name, index }, place) => {
    const endIndex = marks[place + 1]?.index ?? history.length;
    return {
      name,
      index,
      endIndex,
      time: history.time(index),
      endTime: history.time(Math.min(endIndex, history.length - 1)),
    };
  });
}

function isPhaseName(value: Json | undefined): value is PhaseName {
  return value === 'warm-up' || value === 'main' || value === 'recovery' || value === 'final';
}
