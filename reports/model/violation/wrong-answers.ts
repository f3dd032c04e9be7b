// When a run's answers began and ceased to be wrong.

import type { CheckResult } from '../../../checkers/checker.ts';
import type { Counterexample, WrongAnswer } from '../../../checkers/counterexample.ts';
import type { History } from '../../../checkers/history/history.ts';
import { staleDataShapes } from '../../../checkers/known-violations.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';

/** The time at which the violation became certain, in nanoseconds since the start of the run: the completion of the culprit. */
export function certainAt(history: History, answer: WrongAnswer): number {
  return history.time(endOf(history, answer));
}

function endOf(history: History, { culprit }: WrongAnswer): number {
  return Math.max(culprit, history.partner(culprit));
}

export interface WrongPeriod {
  readonly first: WrongAnswer;
  readonly last: WrongAnswer;
  /** Nanoseconds since the start of the run. */
  readonly from: number;
  readonly to: number;
}

/** Undefined for a run without a counterexample. */
export function wrongPeriod({ history, result }: TestRun): WrongPeriod | undefined {
  const { counterexamples = [], consistency } = result;
  if (counterexamples.length === 0) return undefined;
  // A test may allow stale reads.
  const stale = counterexamples.some(isStale) ? consistency?.staleReads : undefined;
  const reads = [stale?.first, stale?.last].flatMap((id) => {
    const read = id === undefined ? undefined : history.operation(id);
    return read === undefined ? [] : { culprit: read.id, operations: [read] };
  });
  const all = inOrder(history, [...counterexamples, ...answersIn(result), ...reads]);
  const [first, last] = [all[0], all.at(-1)];
  return first && last && { first, last, from: certainAt(history, first), to: certainAt(history, last) };
}

function answersIn({ wrongAnswers = [], parts = {} }: CheckResult): WrongAnswer[] {
  return [...wrongAnswers, ...Object.values(parts).flatMap(answersIn)];
}

function inOrder<Answer extends WrongAnswer>(history: History, answers: readonly Answer[]): Answer[] {
  return answers.toSorted((a, b) => endOf(history, a) - endOf(history, b));
}

function isStale({ shape }: Counterexample): boolean {
  return staleDataShapes.includes(shape);
}
