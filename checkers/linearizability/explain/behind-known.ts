// Looks for violations behind known ones. A check explains one violation on each of a few keys, so a frequent stale read would
// otherwise hide a rare corrupt value.

import { setImmediate } from 'node:timers/promises';
import type { Budget } from '../../checker.ts';
import { areKnown } from '../../consistency/missing-data.ts';
import type { Counterexample } from '../../counterexample.ts';
import type { History } from '../../history/history.ts';
import type { Operation } from '../../history/operation.ts';
import { isExplained, staleDataShapes } from '../../known-violations.ts';
import { checkSubhistory } from '../check-subhistory.ts';
import type { Verdict } from '../key-queue.ts';
import { nameRepeats } from '../repeats/name-repeats.ts';
import { type Shrunk, shrink } from '../shrink/shrink.ts';
import { withoutResult } from '../shrink/subhistories.ts';
import { type Subhistory, subhistoryOf } from '../subhistory.ts';
import { explain } from './explain.ts';
import { withoutKnownReads } from './known-reads.ts';
import { firstLastingLoss } from './lasting-losses.ts';
import { isRead } from './nil-reads.ts';

export type Hidden = Counterexample | 'nothing' | 'undecided';

/** The first violation that is neither of a `known` kind nor a symptom of one. */
export async function violationBehind<State>(
  known: readonly string[],
  history: History,
  verdicts: readonly Verdict<State>[],
  budget: Budget,
): Promise<Hidden> {
  for (const { subhistory } of verdicts.filter(({ decision }) => decision.validity !== 'valid')) {
    const hidden = searchKey(known, history, subhistory, budget);
    if (hidden !== 'nothing') return hidden;
    await setImmediate();
  }
  return 'nothing';
}

/** Forgetting a result only allows more orders, so whatever is still invalid was invalid in the recorded history too. */
function searchKey<State>(
  known: readonly string[],
  history: History,
  whole: Subhistory<State>,
  budget: Budget,
): Hidden {
  const { model, key, size } = whole;
  const all = whole.operations();
  let rest = whole;
  for (let round = 0; ; round++) {
    const { decision } = checkSubhistory(rest, { budget, configurations: Infinity });
    if (decision.validity !== 'invalid') return decision.validity === 'valid' ? 'nothing' : 'undecided';
    const shrunk = shrink(rest, decision, budget);
    const found = explain({ history, model, key, all, size, shrunk });
    // With the repeat the whole key is valid, so it hides nothing else.
    if (round === 0 && isKnownRepeat(known, history, whole, found, budget)) return 'nothing';
    const hasRead = shrunk.operations.some(isRead);
    if (!areKnown(history, [found], hasRead ? known : withoutStaleKinds(known, found))) return found;
    const suspects = round === 0 ? withoutKnownReads(model, all, known) : all;
    if (suspects.length < size) {
      const loss = isExplained({ shape: 'lost-write' }, known)
        ? undefined
        : firstLastingLoss(known, history, whole, budget);
      if (loss !== undefined) return loss;
      rest = subhistoryOf(model, suspects, key);
    } else rest = subhistoryOf(model, withoutResults(rest.operations(), toForget(shrunk)), key);
  }
}

/** An acknowledged write is forgotten last, since a later read may show that it is lost. */
function toForget({ operations, culprit }: Shrunk): readonly Operation[] {
  const reads = operations.filter(isRead);
  return reads.some(({ id }) => id === culprit.id) || reads.length === 0 ? [culprit] : reads;
}

function withoutResults(operations: readonly Operation[], forgotten: readonly Operation[]): Operation[] {
  const ids = new Set(forgotten.map(({ id }) => id));
  return operations
    .filter((each) => !ids.has(each.id) || !isRead(each))
    .map((each) => (ids.has(each.id) ? withoutResult(each) : each));
}

function isKnownRepeat<State>(
  known: readonly string[],
  history: History,
  subhistory: Subhistory<State>,
  found: Counterexample,
  budget: Budget,
): boolean {
  return (
    known.includes('applied-twice') &&
    nameRepeats(history, [subhistory], [found], budget).some(({ shape }) => shape === 'applied-twice')
  );
}

/** Stale reads do not explain a violation that takes no read. */
function withoutStaleKinds(known: readonly string[], { shape }: Counterexample): readonly string[] {
  return known.filter((kind) => kind === shape || !staleDataShapes.some((stale) => stale === kind));
}
