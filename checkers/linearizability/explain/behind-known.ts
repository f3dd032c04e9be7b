// Looks for violations behind known ones. A check explains one violation on each of a few keys, so a frequent stale read would
// otherwise hide a rare corrupt value.

import { setImmediate } from 'node:timers/promises';
import type { Budget } from '../../checker.ts';
import { areKnown } from '../../consistency/missing-data.ts';
import type { Counterexample } from '../../counterexample.ts';
import type { History } from '../../history/history.ts';
import type { Operation } from '../../history/operation.ts';
import { staleDataShapes } from '../../known-violations.ts';
import { checkSubhistory } from '../check-subhistory.ts';
import type { Verdict } from '../key-queue.ts';
import { nameRepeats } from '../repeats/name-repeats.ts';
import { shrink } from '../shrink/shrink.ts';
import { type Subhistory, subhistoryOf } from '../subhistory.ts';
import { explain } from './explain.ts';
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
  for (let rest = whole; ;) {
    const { decision } = checkSubhistory(rest, { budget, configurations: Infinity });
    if (decision.validity !== 'invalid') return decision.validity === 'valid' ? 'nothing' : 'undecided';
    const shrunk = shrink(rest, decision, budget);
    const found = explain({ history, model, key, all, size, shrunk });
    // With the repeat the whole key is valid, so it hides nothing else.
    if (rest === whole && isKnownRepeat(known, history, whole, found, budget)) return 'nothing';
    const reads = shrunk.operations.filter(isRead);
    if (!areKnown(history, [found], reads.length > 0 ? known : withoutStaleKinds(known, found))) return found;
    // An acknowledged write is forgotten last, since a later read may show that it is lost.
    const forgotten =
      reads.some(({ id }) => id === shrunk.culprit.id) || reads.length === 0 ? [shrunk.culprit] : reads;
    const operations = rest
      .operations()
      .flatMap((each) => (forgotten.some(({ id }) => id === each.id) ? withUnknownOutcome(each) : each));
    rest = subhistoryOf(model, operations, key);
  }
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

function withUnknownOutcome(operation: Operation): readonly Operation[] {
  const { result: _, ...invoked } = operation;
  return isRead(operation) ? [] : [{ ...invoked, completedAt: Infinity }];
}
