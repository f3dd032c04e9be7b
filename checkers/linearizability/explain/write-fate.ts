// Tells a write that is lost from one that a stale read missed. The last reads of the old value decide: a replica that lagged
// earlier says nothing about a loss that came later.

import { isKill, missesAfterWrite } from '../../consistency/lasting-loss.ts';
import { maxOf, minOf } from '../../extremes.ts';
import { faultCalls, phases } from '../../faults/fault-spans.ts';
import type { History } from '../../history/history.ts';
import type { Operation } from '../../history/operation.ts';
import { sourcesOf, stateKeys } from '../shrink/direct-contradiction.ts';
import { actor, type ExplanationInput, isBefore, isDone } from './explanation.ts';
import { missedWrites } from './oldest-read.ts';
import { findSurvivingWrite } from './surviving-write.ts';

export interface WriteFate {
  /** True if the value was lost, rather than just not yet replicated; undefined if a single read cannot tell. */
  readonly isLost?: boolean;
  /** The operations that observed the old value after the newer one was written. */
  readonly foundBy: readonly Operation[];
  /** Operations that together show that only some replicas had the old value. */
  readonly context?: readonly Operation[];
  /** A later write to another key, which was not lost. */
  readonly survivor?: Operation;
}

const notLost: WriteFate = { isLost: false, foundBy: [] };

/** The fate of the write `newer`, which the culprit missed. */
export function fateOf<State>(input: ExplanationInput<State>, newer: Operation): WriteFate {
  const fate = fateOnKey(input, newer);
  const finalIndex = finalIndexOf(input);
  if (fate.isLost === true && mayLagAfterRestart(input, newer, fate.foundBy)) return notLost;
  if (fate.isLost === false || finalIndex === Infinity) return fate;
  // Unless a final read or a cas has found the old value, the keys that a run writes only once show more than this one.
  const settledAt = settledIndexOf(input.history, finalIndex);
  if (fate.foundBy.some(({ call, invokedAt }) => call.f !== 'read' || invokedAt > settledAt)) return fate;
  // A store that is back at the old value has lost every write since.
  const sources = possibleSources(input);
  const isMissed = (one: Operation): boolean =>
    isDone(one) && leavesOf(input, one) !== undefined && sources.every((old) => isBefore(old, one));
  const missed = input.all.filter((one) => isMissed(one) && isBefore(one, input.shrunk.culprit));
  // Other keys say nothing about a store that has dropped a single write.
  if (missed.length < 2) return fate;
  // A restart may put a node far behind. Without one, only the node of the first missed write can vouch for the store.
  const vouching = isAfterKill(input.history, newer, input.shrunk.culprit) ? missed : missed.slice(0, 1);
  const survivor = findSurvivingWrite(input.history, finalIndex, vouching, input.shrunk.culprit);
  return survivor === undefined ? fate : { ...notLost, survivor };
}

/**
 * Restarted nodes may answer from an old state until a write commits. Where the key's own history casts doubt on a loss, as an
 * earlier stale read or a later delete does, all nodes must still miss the write after that. A single one may not have heard of
 * the commit yet, even if it forwarded the write and acknowledged it.
 */
function mayLagAfterRestart<State>(
  input: ExplanationInput<State>,
  newer: Operation,
  foundBy: readonly Operation[],
): boolean {
  const { history, model, all } = input;
  const [first, last] = [foundBy[0], foundBy.at(-1)];
  if (first === undefined || last === undefined) return false;
  if (foundBy.some((one) => isCas(input, one)) || !isAfterKill(history, newer, last)) return false;
  const evidence = new Set(foundBy);
  const hasLagged = missedWrites(model, all).some(({ read }) => !evidence.has(read));
  if (!hasLagged && restorersOf(input, newer).length === 0) return false;
  const misses = missesOf(input, newer);
  const [firstMiss = first] = misses;
  const loss = { shape: 'lost-write', operations: [newer, firstMiss], culprit: firstMiss.id } as const;
  const scope = { end: (misses.at(-1) ?? last).invokedAt + 1, isSuspicion: true };
  const lasting = new Set(missesAfterWrite(history, loss, scope).map(({ id }) => id));
  const settled = notBefore(misses, first).filter(({ id }) => lasting.has(id));
  return !isGoneEverywhere(input, settled);
}

/** Whether a fault ended a process between the write and the read. */
function isAfterKill(history: History, write: Operation, read: Operation): boolean {
  return faultCalls(history).some(
    (fault) => isKill(fault) && fault.completion > write.invokedAt && fault.index < read.completedAt,
  );
}

/** After a restart, all nodes may lag until a write commits. This is where the first one of the final phase completes, if there is any. */
function settledIndexOf(history: History, finalIndex: number): number {
  for (let end = finalIndex; end < history.length; end++) {
    const isAcknowledged = history.type(end) === 'ok' && !history.isNemesis(end);
    if (isAcknowledged && history.f(end) !== 'read' && history.partner(end) > finalIndex) return end;
  }
  return finalIndex;
}

function fateOnKey<State>(input: ExplanationInput<State>, newer: Operation): WriteFate {
  const misses = missesOf(input, newer);
  const fate = fateGiven(input, newer, misses);
  const lossEnd = fate.isLost === true ? undefined : lastMissOfStore(input, misses);
  if (lossEnd === undefined) return fate;
  // A node that lags while new writes succeed says nothing about a loss before those.
  const earlierFate = fateGiven(input, newer, misses.slice(0, misses.indexOf(lossEnd) + 1));
  return earlierFate.isLost === true ? earlierFate : fate;
}

/** The last miss that shows the whole store at the old value: a cas, or the read with which all nodes have returned it in a row. */
function lastMissOfStore<State>(
  input: ExplanationInput<State>,
  misses: readonly Operation[],
): Operation | undefined {
  const allNodes = new Set<string | undefined>();
  for (const { node } of input.all) allNodes.add(node);
  const isMiss = new Set(misses);
  const nodes = new Set<string | undefined>();
  let inRow = 0;
  let last: Operation | undefined;
  const isShown = (): boolean => inRow > 1 && nodes.size === allNodes.size;
  for (const one of input.all) {
    if (isMiss.has(one)) {
      const wasShown = isShown();
      nodes.add(one.node);
      inRow++;
      if (!wasShown && (isShown() || isCas(input, one))) last = one;
    } else if (inRow > 0 && needsOf(input, one) !== undefined) {
      nodes.clear();
      inRow = 0;
    }
  }
  return last;
}

function fateGiven<State>(
  input: ExplanationInput<State>,
  newer: Operation,
  misses: readonly Operation[],
): WriteFate {
  const { all, shrunk } = input;
  const { culprit } = shrunk;
  const [old, lost] = [needsOf(input, culprit), leavesOf(input, newer)];
  const [first, last] = [misses[0], misses.at(-1)];
  if (lost === undefined || first === undefined || last === undefined) return notLost;
  const survivals = survivalsOf(input, newer, last);
  const sightings = survivals.filter(({ write }) => write.id === newer.id).map(({ reader }) => reader);
  const laterSighting = sightings.find((one) => isBefore(culprit, one));
  if (laterSighting !== undefined && !outlives(input, culprit, sightings))
    return { ...notLost, context: [laterSighting] };
  if (misses.some((one) => isCas(input, one))) {
    // Reads before the last sighting were only stale.
    const later = new Set(notBefore(misses, sightings.at(-1)));
    return { isLost: true, foundBy: misses.filter((one) => isCas(input, one) || later.has(one)) };
  }
  // Only an observation after a stale one can show that a newer value survived.
  const survival = survivals.findLast(({ reader }) => isBefore(first, reader));
  const lasting = notBefore(misses, survival?.reader);
  const gone = missesOfHolders(input, newer, sightings, lasting);
  // If a newer value was seen after the culprit, only a later read can show a loss.
  const canShowLoss = survival === undefined || !isBefore(culprit, survival.reader);
  if (canShowLoss && gone.length > 0) return { isLost: true, foundBy: gone };
  const other = all.findLast(
    (one) => isBefore(first, one) && one.invokedAt < last.invokedAt && (needsOf(input, one) ?? old) !== old,
  );
  const foundBy = notBefore(lasting, other);
  if (canShowLoss && isGoneEverywhere(input, foundBy)) return { isLost: true, foundBy };
  const missAfter = (position: number): Operation =>
    misses.find(({ invokedAt }) => invokedAt > position) ?? last;
  if (survival?.write.id === newer.id) return { ...notLost, context: [first, survival.reader] };
  if (survival !== undefined) {
    const { write, reader } = survival;
    return { ...notLost, context: [first, write, reader, missAfter(write.completedAt)] };
  }
  return other === undefined
    ? { foundBy }
    : { ...notLost, context: [first, other, missAfter(other.invokedAt)] };
}

/** The observations of the culprit's value after `newer`, until another call could have restored that value, as a delete does. */
function missesOf<State>(input: ExplanationInput<State>, newer: Operation): Operation[] {
  const { all, shrunk } = input;
  const restoredAt = minOf(restorersOf(input, newer).map(({ invokedAt }) => invokedAt));
  if (restoredAt < shrunk.culprit.completedAt) return [];
  const old = needsOf(input, shrunk.culprit);
  return all.filter(
    (one) => isBefore(newer, one) && one.completedAt < restoredAt && needsOf(input, one) === old,
  );
}

/** The calls after `newer` that could have restored the culprit's value. */
function restorersOf<State>({ model, all, shrunk }: ExplanationInput<State>, newer: Operation): Operation[] {
  return sourcesOf(model, all, shrunk.culprit).filter(({ invokedAt }) => invokedAt > newer.invokedAt);
}

interface Survival {
  readonly write: Operation;
  readonly reader: Operation;
}

/** The observations of `newer`, and of the later writes that `lastMiss` missed. Not those that a write after that can explain. */
function survivalsOf<State>(
  input: ExplanationInput<State>,
  newer: Operation,
  lastMiss: Operation,
): Survival[] {
  const missed = new Map([[leavesOf(input, newer), newer]]);
  const rewrittenAt = new Map<StateKey, number>();
  for (const write of input.all) {
    const value = write.invokedAt > newer.invokedAt ? leavesOf(input, write) : undefined;
    if (value === undefined) continue;
    if (isBefore(write, lastMiss) && !missed.has(value)) missed.set(value, write);
    if (isBefore(lastMiss, write) && !rewrittenAt.has(value)) rewrittenAt.set(value, write.invokedAt);
  }
  const survivals: Survival[] = [];
  for (const reader of input.all) {
    if (isBefore(reader, newer)) continue;
    const value = needsOf(input, reader);
    const write = missed.get(value);
    if (write === undefined || isBefore(reader, write)) continue;
    if (reader.completedAt < (rewrittenAt.get(value) ?? Infinity)) survivals.push({ write, reader });
  }
  return survivals;
}

/** Whether the value that a cas stored was observed after all the sightings of the write that it missed. */
function outlives<State>(
  input: ExplanationInput<State>,
  cas: Operation,
  sightings: readonly Operation[],
): boolean {
  const stored = leavesOf(input, cas);
  const lastSeen = maxOf(sightings.map(({ completedAt }) => completedAt));
  return (
    stored !== undefined &&
    input.all.some((one) => one.invokedAt > lastSeen && needsOf(input, one) === stored)
  );
}

/** A cas executes on the authoritative copy, so it cannot be a stale read, and does not show what its own node has. */
function isCas<State>({ model }: ExplanationInput<State>, { call }: Operation): boolean {
  return model.move?.(call, undefined).leaves !== undefined;
}

function notBefore(operations: readonly Operation[], limit: Operation | undefined): readonly Operation[] {
  return limit === undefined ? operations : operations.filter((one) => !isBefore(one, limit));
}

/** The misses on nodes that had the newer value, after the last sighting of it. */
function missesOfHolders<State>(
  input: ExplanationInput<State>,
  newer: Operation,
  sightings: readonly Operation[],
  misses: readonly Operation[],
): Operation[] {
  if (sightings.length === 0) return [];
  const { model, all, shrunk } = input;
  const [old, lost] = [needsOf(input, shrunk.culprit), leavesOf(input, newer)];
  // A node that finds a key absent may be far behind, unless it has had the old value.
  const isRepeated =
    lost === model.key(model.init()) || all.some((one) => one.id < newer.id && leavesOf(input, one) === lost);
  const oldSince = new Map<string | undefined, Operation>();
  for (const one of all)
    if (needsOf(input, one) === old && !isCas(input, one) && !oldSince.has(one.node))
      oldSince.set(one.node, one);
  const holders = new Set(
    sightings
      .filter((one) => !isCas(input, one))
      .filter((one) => !isRepeated || isBefore(oldSince.get(one.node) ?? one, one))
      .map(({ node }) => node),
  );
  const lastSeen = maxOf(sightings.map(({ completedAt }) => completedAt));
  return misses.filter(
    ({ node, invokedAt }) => node !== undefined && holders.has(node) && invokedAt > lastSeen,
  );
}

function isGoneEverywhere<State>(input: ExplanationInput<State>, misses: readonly Operation[]): boolean {
  // A node that has not been read since may still have the newer value.
  const nodesRead = new Set(misses.map(({ node }) => node));
  if (misses.length > 1 && input.all.every(({ node }) => nodesRead.has(node))) return true;
  // Nodes that refuse reads cannot be asked. What no client finds once all faults are healed is lost.
  const finalIndex = finalIndexOf(input);
  const atEnd = input.all.filter((one) => one.invokedAt > finalIndex && needsOf(input, one) !== undefined);
  const lastAnswers = [...new Map(atEnd.map((one) => [actor(one), one])).values()];
  return lastAnswers.length > 0 && lastAnswers.every((one) => misses.includes(one));
}

/** Where the final phase of a run begins; Infinity for any other history. */
function finalIndexOf<State>({ history }: ExplanationInput<State>): number {
  return phases(history).find(({ name }) => name === 'final')?.index ?? Infinity;
}

type StateKey = string | number | undefined;

/** The state that the operation is known to have observed. */
export function needsOf<State>({ model }: ExplanationInput<State>, operation: Operation): StateKey {
  return operation.result && stateKeys(model, operation).needs;
}

function leavesOf<State>({ model }: ExplanationInput<State>, operation: Operation): StateKey {
  return stateKeys(model, operation).leaves;
}

/** The operations that could have written the value that the culprit observed. */
export function possibleSources<State>({
  model,
  all,
  shrunk: { culprit },
}: ExplanationInput<State>): Operation[] {
  return sourcesOf(model, all, culprit).filter(({ invokedAt }) => invokedAt < culprit.completedAt);
}
