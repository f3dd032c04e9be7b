// Checkers that detect violations directly from the operations, without searching for an order. Each object has an
// analysis. This file splits the history by key, runs the analysis on each key, and merges the results.

import { setImmediate } from 'node:timers/promises';
import { checkedCountOf } from '../checked-count.ts';
import type { Budget, Checker, CheckResult, GaveUp, RecordingFacts, UnknownReason } from '../checker.ts';
import type { Counterexample, ElementFault, ViolationEvidence, ViolationShape } from '../counterexample.ts';
import { requireEvidence, type WriteCounts } from '../evidence/evidence.ts';
import { phases } from '../faults/fault-spans.ts';
import { groupedDigits } from '../grouped-digits.ts';
import type { History } from '../history/history.ts';
import type { Operation } from '../history/operation.ts';
import { type Json, sameValue } from '../json.ts';
import { callNoun, list, observation, seconds } from '../linearizability/explain/describe-operation.ts';
import { failedOperation, spanOf } from '../linearizability/explain/explanation.ts';
import { operationRef } from '../operation-reference.ts';
import { plural } from '../plural.ts';
import { quantiles } from '../quantiles.ts';
import { type Refuses, refusedOperation } from './refused-operation.ts';

export interface ObjectOperations {
  readonly history: History;
  /** By invocation, without definite failures. */
  readonly operations: readonly Operation[];
  /** Definite failures: they should have had no effect. */
  readonly failed: readonly Operation[];
}

/** The failed call that should not have put in this value. */
export function refusedCall({ failed }: ObjectOperations, f: string, value: Json): Operation | undefined {
  return failed.find(({ call }) => call.f === f && sameValue(call.value, value));
}

export interface Anomaly {
  readonly shape: ViolationShape;
  readonly title: string;
  /** What happened, as a clause that follows the title and the key. */
  readonly happened: string;
  readonly mayBeLost?: boolean;
  readonly because: readonly string[];
  /** The last one is the culprit. */
  readonly operations: readonly (Operation | undefined)[];
  /** The element with which something is wrong, or the range in which the number that was found should be. */
  readonly evidence:
    | {
        readonly element: Json;
        readonly addedBy?: Operation | undefined;
        /** Absent: what the shape says. */
        readonly fault?: ElementFault['fault'];
      }
    | { readonly found: string; readonly least: number; readonly most?: number };
}

export class Anomalies {
  readonly counts = new Map<string, number>();
  /** The first finding of each kind. It explains the rest. */
  readonly first = new Map<string, Anomaly>();
  /** Nanoseconds until each element was visible to all; absent if that is not measured. */
  untilVisible: readonly number[] | undefined;
  /** In a check of convergence: the nodes or clients whose final state is unknown. */
  withoutFinalRead: readonly string[] = [];

  count(name: string, times = 1): void {
    this.counts.set(name, (this.counts.get(name) ?? 0) + times);
  }

  find(kind: string, finding: () => Anomaly, times = 1): void {
    this.count(kind, times);
    if (!this.first.has(kind)) this.first.set(kind, finding());
  }
}

/** The sum of a count, or of a kind of finding, over all objects. */
export type Total = (name: string) => number;

export interface Inconclusive {
  readonly summary: string;
  readonly lack: UnknownReason;
}

export interface ObjectAnalysis<Operations extends ObjectOperations = ObjectOperations> {
  readonly name: string;
  /** The kinds of findings, worst first. A finding is counted and can be allowed under this name. */
  readonly kinds: readonly string[];
  /** Allowing a kind also allows these milder ones. */
  readonly implies?: Readonly<Record<string, readonly string[]>>;
  /** The kinds that are counted each time a result shows them. The others are counted once for each wrong element. */
  readonly countedPerResult?: readonly string[];
  readonly counts: readonly string[];
  /** Why a call, or the form of its result, is unknown; undefined if it is not. */
  readonly refuses: Refuses;
  /** Returns why the object could not be checked, such as "the last fault was not healed". */
  analyse(object: Operations, found: Anomalies): string | undefined;
  /** The writes that a valid result rests on. */
  readonly countWrites: (history: History, total: Total) => WriteCounts;
  /** Why a history without violations still does not show the guarantee; undefined if it does. */
  readonly inconclusive?: (total: Total, allow: readonly string[]) => Inconclusive | undefined;
  /** What was shown if there is no finding, such as "no element was lost". It must claim no more than `analyse` checks. */
  readonly promise: string | ((total: Total) => string);
  /** A completed operation as a clause that follows the name of its process. Absent: general wording. */
  readonly describe?: (operation: Operation) => string;
  /** Whether operations on different keys belong to one object. */
  readonly isWhole?: boolean;
  /** Splits a history whose calls may use several objects. By default, each call uses the object named by its key. */
  readonly split?: (
    history: History,
    recording?: RecordingFacts,
  ) => ReadonlyMap<string | undefined, Operations>;
}

interface Analysed {
  readonly key: string | undefined;
  readonly object: ObjectOperations;
  readonly found: Anomalies;
  readonly undecided: string | undefined;
}

const maxExplained = 5;

/** `allow`: kinds of anomalies that the system may exhibit, such as `stale`. They are counted, but are not violations. */
export function objectChecker(
  analysis: ObjectAnalysis,
  options: { readonly allow?: readonly string[] } = {},
): Checker {
  const allow = withImplied(analysis, options.allow ?? []);
  return {
    name: analysis.name,
    async check(history, budget, recording) {
      const refused = refusedOperation(history, analysis.refuses);
      if (refused !== undefined) {
        const { id, f, why } = refused;
        return { validity: 'unknown', summary: `cannot be checked: operation ${id} is ${f}, but ${why}` };
      }
      const all: Analysed[] = [];
      for (const [key, object] of analysis.split?.(history, recording) ??
        objectsOf(history, analysis.isWhole === true)) {
        const stopped = budget.giveUp(0);
        if (stopped !== undefined) return resultOf(analysis, all, allow, { stopped, budget });
        const found = new Anomalies();
        all.push({ key, object, found, undecided: analysis.analyse(object, found) });
        await setImmediate();
      }
      const result = resultOf(analysis, all, allow);
      if (result.validity !== 'valid') return result;
      const counts = analysis.countWrites(history, totalOf(all));
      const withoutFinalRead = [...new Set(all.flatMap(({ found }) => found.withoutFinalRead))];
      return requireFinalRead(result, history, { ...counts, withoutFinalRead });
    },
  };
}

function withImplied({ implies }: ObjectAnalysis, allow: readonly string[]): readonly string[] {
  return allow.flatMap((kind) => [kind, ...(implies?.[kind] ?? [])]);
}

/** The first counterexample of {@link objectChecker} for an unfinished history, computed synchronously. */
export function firstAnomaly(
  analysis: ObjectAnalysis,
  history: History,
  allow: readonly string[],
): Counterexample | undefined {
  if (refusedOperation(history, analysis.refuses) !== undefined) return undefined;
  const objects =
    analysis.split?.(history, { isPartial: true }) ?? objectsOf(history, analysis.isWhole === true);
  const all = [...objects].map(([key, object]) => {
    const found = new Anomalies();
    return { key, object, found, undecided: analysis.analyse(object, found) };
  });
  return resultOf(analysis, all, withImplied(analysis, allow)).counterexamples?.[0];
}

/** Like {@link requireEvidence}, and also makes a run unknown whose workload rests on a final read that failed. */
export function requireFinalRead(result: CheckResult, history: History, counts: WriteCounts): CheckResult {
  const judged = requireEvidence(result, () => counts);
  const isUnfinished = counts.needsFinalRead === true && counts.unchecked > 0 && failsInFinalPhase(history);
  if (judged.validity !== 'valid' || !isUnfinished) return judged;
  const summary = `the final read failed, which leaves ${plural(counts.unchecked, 'write')} unchecked`;
  return { ...result, validity: 'unknown', summary };
}

/** A run is incomplete without its final reads: the writes just before them are the ones that a fault most likely lost. */
function failsInFinalPhase(history: History): boolean {
  const start = phases(history).find(({ name }) => name === 'final')?.index ?? history.length;
  for (let end = start; end < history.length; end++) {
    const hasFailed = history.type(end) === 'fail' || history.type(end) === 'info';
    if (hasFailed && !history.isNemesis(end) && history.partner(end) > start) return true;
  }
  return false;
}

export function objectsOf(history: History, isWhole: boolean): Map<string | undefined, ObjectOperations> {
  type Growing = ObjectOperations & { readonly operations: Operation[]; readonly failed: Operation[] };
  const objects = new Map<string | undefined, Growing>();
  for (let index = 0; index < history.length; index++) {
    if (history.type(index) !== 'invoke' || history.isNemesis(index)) continue;
    const key = isWhole ? undefined : history.key(index);
    let object = objects.get(key);
    if (object === undefined) objects.set(key, (object = { history, operations: [], failed: [] }));
    const operation = history.operation(index);
    if (operation === undefined || operation.result?.mismatch === true)
      object.failed.push(failedOperation(history, index));
    else object.operations.push(operation);
  }
  return objects;
}

function totalOf(all: readonly Analysed[]): Total {
  return (what) => all.reduce((sum, { found }) => sum + (found.counts.get(what) ?? 0), 0);
}

function resultOf(
  { name, kinds, counts, countedPerResult, promise, inconclusive, describe }: ObjectAnalysis,
  all: readonly Analysed[],
  allow: readonly string[],
  end?: { readonly stopped: GaveUp; readonly budget: Budget },
): CheckResult {
  const operations = countCalls(all.map(({ object }) => object));
  // Counts of zero would suggest that something was checked.
  const examined = all.filter(({ found, undecided }) => undecided === undefined || found.first.size > 0);
  const total = totalOf(all);
  const untilVisible = examined.flatMap(({ found }) => found.untilVisible ?? []);
  const details = {
    objects: all.length,
    operations,
    ...(examined.length > 0 && Object.fromEntries([...counts, ...kinds].map((what) => [what, total(what)]))),
    ...(examined.some(({ found }) => found.untilVisible) && { untilVisibleMs: inMilliseconds(untilVisible) }),
  };
  const counted = kinds
    .filter((kind) => total(kind) > 0)
    .map((kind) => `${groupedDigits(total(kind))} ${kind}`);
  const byKind = kinds
    .filter((kind) => !allow.includes(kind))
    .map((kind) =>
      all.flatMap((one) => {
        const finding = one.found.first.get(kind);
        const elements = countedPerResult?.includes(kind) ? 1 : (one.found.counts.get(kind) ?? 1);
        return finding === undefined ? [] : [{ one, finding, elements }];
      }),
    );
  // Every kind is explained, also if a worse one is found on many keys.
  const firsts = byKind.flatMap(([first]) => first ?? []);
  const violations = [...firsts, ...byKind.flatMap(([, ...others]) => others)];
  if (violations.length > 0) {
    const counterexamples = violations
      .slice(0, Math.max(maxExplained, firsts.length))
      .map(({ one, finding, elements }) => counterexampleOf(one, finding, elements, describe));
    const others = violations.length === 1 ? '' : ` (in all: ${list(counted)})`;
    const summary = `${counterexamples[0]?.sentence ?? name}${others}`;
    return { validity: 'invalid', summary, details, counterexamples };
  }
  const unknown = (summary: string, lacks: readonly UnknownReason[]): CheckResult => {
    return { validity: 'unknown', summary, details, lacks };
  };
  if (end !== undefined) {
    const { stopped, budget } = end;
    const limit = budget.allowance?.(stopped);
    const summary = `the check of the ${name} ran out of ${stopped}${limit === undefined ? '' : ` (${limit})`}`;
    return unknown(summary, stopped === 'interrupted' ? [] : [{ of: stopped }]);
  }
  if (all.every(({ undecided }) => undecided !== undefined)) {
    const reasons = new Set(all.flatMap(({ undecided }) => undecided ?? []));
    const why = all.length === 0 ? 'there are no operations' : list([...reasons]);
    return unknown(`nothing to check: ${why}`, [{ of: 'success' }]);
  }
  const open = inconclusive?.(total, allow);
  if (open !== undefined) return unknown(open.summary, [open.lack]);
  // An allowed finding contradicts the guarantee, so the summary must not claim it.
  const guarantee = typeof promise === 'string' ? promise : promise(total);
  const shown = counted.length === 0 ? guarantee : `only allowed anomalies (${list(counted)})`;
  const checked = all.flatMap(({ object, undecided }) => (undecided === undefined ? [object] : []));
  const checkedCount = checkedCountOf(countCalls(checked));
  return {
    validity: 'valid',
    summary: shown + checkedCount.clause + uncheckedClause(all),
    checkedCount,
    details,
  };
}

/** Why some keys were not checked. Empty if all were. */
function uncheckedClause(all: readonly Analysed[]): string {
  const reasons = all.flatMap(({ undecided }) => undecided ?? []);
  if (reasons.length === 0) return '';
  return `; not checked: ${plural(reasons.length, 'key')} on which ${[...new Set(reasons)].join(' or ')}`;
}

function inMilliseconds(nanos: readonly number[]): { readonly [quantile: string]: number } {
  const [p50 = 0, p95 = 0, p99 = 0, max = 0] = quantiles(nanos, [0.5, 0.95, 0.99, 1]).map(
    (ns) => Math.round((ns || 0) / 1e4) / 100,
  );
  return { count: nanos.length, p50, p95, p99, max };
}

/** Counts a call once, even if it uses several objects, or one object several times. */
function countCalls(objects: readonly ObjectOperations[]): number {
  const isCounted = new Uint8Array(objects[0]?.history.length ?? 0);
  let count = 0;
  for (const { operations } of objects) {
    for (const { id } of operations) {
      if (isCounted[id] !== 1) count++;
      isCounted[id] = 1;
    }
  }
  return count;
}

function counterexampleOf(
  { key, object }: Analysed,
  finding: Anomaly,
  elements: number,
  describe: ObjectAnalysis['describe'],
): Counterexample {
  const { history } = object;
  const { shape, title, happened, because } = finding;
  const shown = finding.operations.filter((one) => one !== undefined);
  const { id } = shown.at(-1) as Operation;
  const uses = [...new Set(shown)].sort((a, b) => a.invokedAt - b.invokedAt);
  const operations = uses.filter((use, i) => uses.findIndex((other) => other.id === use.id) === i);
  return {
    evidence: evidenceOf(finding, id, elements),
    ...(key === undefined ? {} : { key }),
    shape,
    sentence: `${title}${key === undefined ? '' : ` on key ${key}`}: ${happened}`,
    title,
    happened,
    ...(finding.mayBeLost === true && { mayBeLost: true }),
    observed: uses.map((operation) => observed(history, operation, describe)),
    because,
    operations,
    culprit: id,
    longestOrder: [],
    deadEnds: [],
    operationsBefore: countCalls([object]),
    ...spanOf(history, operations),
  };
}

/** What is wrong with an element. In all other violations, it is unexpected. */
const faults: Partial<Record<ViolationShape, ElementFault['fault']>> = {
  'lost-element': 'lost',
  'stale-read': 'lost',
  'taken-twice': 'duplicated',
  'appended-twice': 'duplicated',
  'out-of-order': 'out-of-order',
};

function evidenceOf({ shape, evidence }: Anomaly, seenBy: number, total: number): ViolationEvidence {
  if ('found' in evidence) return { kind: 'range', read: seenBy, ...evidence };
  const { element, addedBy, fault = faults[shape] ?? 'unexpected' } = evidence;
  const added = addedBy === undefined ? {} : { addedBy: addedBy.id };
  return { kind: 'elements', elements: [{ element, fault, ...added, seenBy }], total };
}

/** One line about an operation, which may have failed. */
export function observed(
  history: History,
  operation: Operation,
  describe?: ObjectAnalysis['describe'],
): string {
  const { call, result, id, completedAt } = operation;
  if (result === undefined && completedAt !== Infinity) {
    return `${seconds(history.time(completedAt))}: ${callNoun({ call })} failed (${operationRef(id)})`;
  }
  if (describe !== undefined) return observation(history, operation, describe);
  // Clients often record the value of a call as its result as well.
  const repeats = result?.value !== undefined && sameValue(result.value, call.value);
  return observation(history, repeats ? { ...operation, result: {} } : operation);
}
