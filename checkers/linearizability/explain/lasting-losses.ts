// Looks for a lost write among the stale reads of a register. An explanation reads the whole key, so a missed write gets one only if
// the operations around it show a loss.

import type { Budget } from '../../checker.ts';
import { isGoneAfterWrite } from '../../consistency/lasting-loss.ts';
import { areKnown } from '../../consistency/missing-data.ts';
import type { Counterexample } from '../../counterexample.ts';
import { firstIndex } from '../../first-index.ts';
import type { History } from '../../history/history.ts';
import type { Operation } from '../../history/operation.ts';
import type { Model } from '../../model.ts';
import { directContradiction, stateKeys } from '../shrink/direct-contradiction.ts';
import { prefix } from '../shrink/subhistories.ts';
import type { Subhistory } from '../subhistory.ts';
import { explain } from './explain.ts';
import { isBefore } from './explanation.ts';
import { missedWrites, proofOfMiss } from './oldest-read.ts';
import { fateOf } from './write-fate.ts';

/** A node that is cut off returns one old value thousands of times. This many of each node's first and last reads are tried. */
const READS_PER_END = 8;

/** Undefined if there is none that is not of a `known` kind, or if the budget runs out. */
export function firstLastingLoss<State>(
  known: readonly string[],
  history: History,
  subhistory: Subhistory<State>,
  budget: Budget,
): Counterexample | undefined {
  const { model, key, size } = subhistory;
  const all = subhistory.operations();
  const overlapping = overlapsIn(all);
  for (const { newer, reads } of staleValues(model, all)) {
    if (budget.giveUp(0) !== undefined) return undefined;
    const last = reads.at(-1) as Operation;
    const lasts = (read: Operation): boolean =>
      isGoneAfterWrite(
        history,
        { shape: 'lost-write', operations: [newer, read], culprit: read.id },
        last.invokedAt + 1,
      );
    const tried = sampleOf(reads).filter(lasts);
    const nearby = tried.length === 0 ? [] : overlapping(newer.invokedAt, last.completedAt);
    for (const read of tried) {
      const shrunk = proofOfMiss(lastMissedWrite(model, nearby, newer, read), read);
      if (fateOf({ history, model, key, all: nearby, shrunk }, shrunk.operations[0]!).isLost !== true)
        continue;
      const contradiction = directContradiction(model, prefix(model, all, read.completedAt), read);
      if (contradiction?.shape !== 'stale-read') continue;
      const found = explain({ history, model, key, all, size, shrunk: { ...contradiction, culprit: read } });
      if (!areKnown(history, [found], known)) return found;
    }
  }
  return undefined;
}

/** A loss shows when another node or a cas finds the old value, which may be amid the reads of a node that lags. */
function sampleOf(reads: readonly Operation[]): Operation[] {
  const bySource = Map.groupBy(reads, ({ node, call }) => `${node} ${call.f}`);
  const ends = new Set(
    [...bySource.values()].flatMap((own) => [...own.slice(0, READS_PER_END), ...own.slice(-READS_PER_END)]),
  );
  return reads.filter((read) => ends.has(read));
}

/** The reads of each old value, with the first write that they missed. */
function staleValues<State>(
  model: Model<State>,
  operations: readonly Operation[],
): { readonly newer: Operation; readonly reads: readonly Operation[] }[] {
  const groups = Map.groupBy(
    missedWrites(model, operations),
    ({ newer, read }) => `${newer.id} ${stateKeys(model, read).needs}`,
  );
  return Array.from(groups.values(), (misses) => ({
    newer: misses[0]!.newer,
    reads: misses.map(({ read }) => read),
  }));
}

/** The write that an explanation of the read would cite, given that it missed `first`. */
function lastMissedWrite<State>(
  model: Model<State>,
  operations: readonly Operation[],
  first: Operation,
  read: Operation,
): Operation {
  const { needs } = stateKeys(model, read);
  return operations
    .filter((one) => isBefore(one, read) && (stateKeys(model, one).leaves ?? needs) !== needs)
    .reduce((last, one) => (one.completedAt > last.completedAt ? one : last), first);
}

/** Returns a function that gives a range of the operations with all that completed, and were open between two positions. */
function overlapsIn(operations: readonly Operation[]): (start: number, end: number) => readonly Operation[] {
  let lastEnd = -1;
  const lastEnds = operations.map(({ completedAt }) =>
    completedAt === Infinity ? lastEnd : (lastEnd = Math.max(lastEnd, completedAt)),
  );
  return (start, end) =>
    operations.slice(
      firstIndex(operations.length, (row) => lastEnds[row]! >= start),
      firstIndex(operations.length, (row) => operations[row]!.invokedAt > end),
    );
}
