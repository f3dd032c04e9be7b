// A violation may rest on a write that was recorded as failed although its outcome was open. The verdict then names the flag for it.

import { type Budget, type CheckResult, withDeadline } from '../../checkers/checker.ts';
import {
  type FailedWrite,
  failedWrite,
  failedWriteCompletions,
} from '../../checkers/formats/calls/assumed-outcomes.ts';
import { errorText, mayBeUnanswered, meaningOf } from '../../checkers/history/error-meanings.ts';
import type { History } from '../../checkers/history/history.ts';
import type { OpError } from '../../checkers/history/operation.ts';
import { list } from '../../checkers/linearizability/explain/describe-operation.ts';
import { type Answers, answerWords } from '../../checkers/readings/questions.ts';
import { shellWords } from '../core/process/shell-words.ts';

const timeoutMs = 2_000;
const maxErrors = 5;

/** Checks another version of the history. */
type Recheck = (history: History, budget: Budget) => Promise<CheckResult>;

/** A note for an invalid result, or none. */
export async function suggestIndefinite(
  result: CheckResult,
  history: History,
  answers: Answers = {},
  budget: Budget,
  recheck: Recheck,
): Promise<readonly string[]> {
  if (result.validity !== 'invalid') return [];
  const isOpen = ({ subject, error }: FailedWrite): boolean =>
    answers[`indefiniteTimeouts:${subject}`] === undefined &&
    (answers.indefiniteTimeouts === undefined || !mayBeUnanswered(meaningOf(error)));
  const shown = shownFailures(result, history, answers).filter(isOpen);
  const writes =
    shown.length > 0
      ? shown
      : await explainingFailures(
          obscureFailures(history, answers).filter(isOpen),
          history,
          withDeadline(timeoutMs, budget),
          recheck,
        );
  const inCycle = writes.filter(({ end }) => isInCycle(history.partner(end), result));
  // Another failed write may be a real violation.
  const named = inCycle.length > 0 ? inCycle : writes;
  const errors = [...new Map(named.map(({ subject, error }) => [subject, error]))].slice(0, maxErrors);
  if (errors.length === 0) return [];
  const assumed = Object.fromEntries(errors.map(([subject]) => [`indefiniteTimeouts:${subject}`, true]));
  const flag = shellWords(['--assume', answerWords({ ...answers, ...assumed }).join(',')]);
  const causes = list(errors.map(([, error]) => (error === undefined ? 'no error' : errorText(error))));
  return [
    `the violation rests on a write that failed with ${causes}: if such a write can take effect, record it as info, or use ${flag}`,
  ];
}

/** Whether the transaction is in the cycle that the verdict shows. */
function isInCycle(id: number, { counterexamples = [] }: CheckResult): boolean {
  const evidence = counterexamples[0]?.evidence;
  return evidence?.kind === 'cycle' && evidence.steps.some(({ from }) => from === id);
}

/** The failed writes whose effect a counterexample shows. */
function shownFailures(
  { counterexamples = [] }: CheckResult,
  history: History,
  answers: Answers,
): readonly FailedWrite[] {
  return counterexamples
    .flatMap(({ failed, operations }) => (failed === undefined ? operations.map(({ id }) => id) : failed))
    .map((id) => history.partner(id))
    .filter((end) => history.type(end) === 'fail' && history.found(end) === undefined && isTakenAsFailed(end))
    .map((end) => failedWrite(history, end, answers));

  /** A failed cas or acquire can also be an observation, which is then the culprit or contradicts it. */
  function isTakenAsFailed(end: number): boolean {
    const id = history.partner(end);
    return counterexamples.some(
      ({ failed, culprit, operations }) =>
        failed === id ||
        (culprit !== id && operations.some((each) => each.id === id && each.result === undefined)),
    );
  }
}

/** The failed writes with an error that has no known meaning. */
function obscureFailures(history: History, answers: Answers): readonly FailedWrite[] {
  /** By error and key. A history returns one object for equal errors. */
  const subjects = new Map<OpError, Map<string | undefined, string>>();
  return failedWriteCompletions(history).flatMap((end) => {
    const error = history.error(end);
    if (error === undefined || history.found(end) !== undefined || meaningOf(error) !== undefined) return [];
    const subject = subjects
      .getOrInsertComputed(error, () => new Map())
      .getOrInsertComputed(history.key(end), () => failedWrite(history, end, answers).subject);
    return { end, error, subject };
  });
}

/** The suspects whose outcome must be unknown for the history to be valid; none if it stays invalid. */
async function explainingFailures(
  suspects: readonly FailedWrite[],
  history: History,
  budget: Budget,
  recheck: Recheck,
): Promise<readonly FailedWrite[]> {
  const isValidWithout = async (some: readonly FailedWrite[]): Promise<boolean> => {
    if (budget.giveUp(0) !== undefined) return false;
    const changed = history.withOutcomes(
      some.map(({ end }) => end),
      'info',
    );
    return (await recheck(changed, budget)).validity === 'valid';
  };
  if (suspects.length === 0 || !(await isValidWithout(suspects))) return [];
  let needed = suspects;
  for (const subject of new Set(suspects.map((write) => write.subject))) {
    const others = needed.filter((write) => write.subject !== subject);
    if (others.length > 0 && (await isValidWithout(others))) needed = others;
  }
  return needed;
}
