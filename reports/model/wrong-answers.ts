// When a run's answers began and ceased to be wrong. A counterexample is the clearest proof, which may come long after the cause,
// so reports take the faults, the state of the cluster and their guesses from the first wrong answer.

import type { CheckResult } from '../../checkers/checker.ts';
import type { Counterexample, WrongAnswer } from '../../checkers/counterexample.ts';
import type { History } from '../../checkers/history/history.ts';
import { staleDataShapes } from '../../checkers/known-violations.ts';
import { spanOf } from '../../checkers/linearizability/explain/explanation.ts';
import { operationRef } from '../../checkers/operation-reference.ts';
import type { TestRun } from '../../harness/run/finished-run.ts';
import { keyText } from '../text/operation-text.ts';
import { momentText } from '../text/time-text.ts';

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

function ofSameKind({ result }: TestRun, violation: Counterexample): readonly Counterexample[] {
  const all = result.counterexamples ?? [];
  if (!all.includes(violation)) return [violation];
  return all.filter((other) => other.shape === violation.shape || (isStale(other) && isStale(violation)));
}

/** Whether the report has already shown a violation of this kind, and with it how they began. */
export function isRepetition(run: TestRun, violation: Counterexample): boolean {
  return ofSameKind(run, violation)[0] !== violation;
}

/**
 * The violation, moved to the operations with which its kind began. Old values can follow from any wrong answer, but an earlier
 * stale read does not explain a loss.
 */
export function onsetOf(run: TestRun, violation: Counterexample): Counterexample {
  const { history, result } = run;
  if (isRepetition(run, violation)) return violation;
  const followsAny = isStale(violation) && result.counterexamples?.includes(violation);
  const first = followsAny ? wrongPeriod(run)?.first : inOrder(history, ofSameKind(run, violation))[0];
  return first === undefined || first.culprit === violation.culprit
    ? violation
    : movedTo(history, violation, first);
}

/** The violation, moved to the run's first wrong answer. Undefined if that is its onset, or the report has already shown it. */
export function beforeOnset(run: TestRun, violation: Counterexample): Counterexample | undefined {
  const first = isRepetition(run, violation) ? undefined : wrongPeriod(run)?.first;
  if (first === undefined || first.culprit === onsetOf(run, violation).culprit) return undefined;
  return movedTo(run.history, violation, first);
}

function movedTo(history: History, violation: Counterexample, answer: WrongAnswer): Counterexample {
  return { ...violation, ...spanOf(history, answer.operations), ...answer };
}

/** Clauses, the last of which names the moment of {@link onsetOf}. Empty if the violation says it all. */
export function describeWrongAnswers(run: TestRun, violation: Counterexample): string[] {
  const { history, plan } = run;
  const period = wrongPeriod(run);
  if (period === undefined || period.first.culprit === period.last.culprit || isRepetition(run, violation))
    return [];
  const at = (answer: WrongAnswer): string =>
    plan.timeless ? '' : ` at ${momentText(certainAt(history, answer))}`;
  const described = (answer: WrongAnswer): string => {
    const [node, key] = [history.node(answer.culprit), history.key(answer.culprit)];
    return `${operationRef(answer.culprit)}${key === undefined ? '' : ` on key ${keyText(key)}`}${node === undefined ? '' : `, from ${node}`}${at(answer)}`;
  };
  const { first, last } = period;
  const onset = onsetOf(run, violation);
  return [
    `${described(first)} (the last one found is ${operationRef(last.culprit)}${at(last)})`,
    ...(onset.culprit === first.culprit ? [] : [`the first shown to be of this kind is ${described(onset)}`]),
  ];
}
