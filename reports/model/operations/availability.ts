// The system's availability before, during and after each fault. An answer is an ok operation, or a failed cas that
// returned the value it found. A definite error such as "no leader" is not an answer.

import { failoverGraceNanos, firstFailoverOf } from '../../../checkers/faults/first-failover.ts';
import { firstIndex } from '../../../checkers/first-index.ts';
import type { History } from '../../../checkers/history/history.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import { countedCalls } from '../../../harness/verdict/details.ts';
import { type ShadedSpan, shadedSpans } from '../faults/fault-history.ts';
import type { RunFacts } from './run-facts.ts';

export interface FaultImpact {
  readonly span: ShadedSpan;
  /** Answers per second in the window before the fault, during it, and in the window after its heal; undefined without a window. */
  readonly before: number | undefined;
  readonly during: number | undefined;
  readonly after: number | undefined;
  /** Nanoseconds from the heal to the first answer; undefined if there was none before the next fault or the end of the run. */
  readonly firstAnswer: number | undefined;
  /** Nanoseconds from the heal until answers reach 90 % of the rate before the fault; undefined if they do not. */
  readonly recovered: number | undefined;
  /** The longest time without an answer that overlaps the fault, in nanoseconds. */
  readonly longestGap: number;
}

/** The length of the windows before a fault and after its heal, in nanoseconds. */
export const aroundNanos = 5e9;
/** The length of the windows in which recovery is measured, in nanoseconds. */
const recoveryWindowNanos = 500e6;
const recoveredFraction = 0.9;

export function faultImpacts(
  answers: Float64Array,
  spans: readonly ShadedSpan[],
  end: number,
): FaultImpact[] {
  return spans.map((span) => {
    const others = spans.filter((other) => other !== span);
    // The windows exclude times with other faults.
    const windowStart = Math.max(
      0,
      span.from - aroundNanos,
      ...others.filter(({ to }) => to <= span.from).map(({ to }) => to),
    );
    const nextFaultAt = Math.min(
      end,
      ...others.filter(({ from }) => from >= span.to).map(({ from }) => from),
    );
    const before = rateIn(answers, windowStart, span.from);
    const during = rateIn(answers, span.from, Math.min(end, span.to));
    const longestGap = longestOverlappingGap(answers, span.from, Math.min(end, span.to), end);
    const firstAnswer = answers[firstAt(answers, span.to)] ?? Infinity;
    // A fault that was never healed has no values for the time after it.
    const { isHealed } = span;
    return {
      span,
      before,
      during,
      longestGap,
      after: isHealed ? rateIn(answers, span.to, Math.min(nextFaultAt, span.to + aroundNanos)) : undefined,
      firstAnswer: isHealed && firstAnswer <= nextFaultAt ? firstAnswer - span.to : undefined,
      recovered:
        isHealed && before !== undefined ? recoveryOf(answers, span.to, nextFaultAt, before) : undefined,
    };
  });
}

/** Undefined if the window is too short for a rate. */
function rateIn(answers: Float64Array, from: number, to: number): number | undefined {
  if (to - from < 200e6) return undefined;
  return (firstAt(answers, to) - firstAt(answers, from)) / ((to - from) / 1e9);
}

function recoveryOf(answers: Float64Array, heal: number, until: number, before: number): number | undefined {
  const required = before * recoveredFraction * (recoveryWindowNanos / 1e9);
  const last = firstAt(answers, until - recoveryWindowNanos);
  if (required <= 0) return undefined;
  if (heal + recoveryWindowNanos <= until && countFrom(answers, heal) >= required) return 0;
  for (let at = firstAt(answers, heal); at < last; at++) {
    const from = answers[at] as number;
    if (countFrom(answers, from) >= required) return from - heal;
  }
  return undefined;
}

function countFrom(answers: Float64Array, from: number): number {
  return firstAt(answers, from + recoveryWindowNanos) - firstAt(answers, from);
}

/** The longest gap that overlaps the fault, even if it begins before the fault or ends after it. */
function longestOverlappingGap(answers: Float64Array, from: number, to: number, end: number): number {
  const first = firstAt(answers, from);
  let before = first === 0 ? 0 : (answers[first - 1] as number);
  let longest = 0;
  for (let at = first; ; at++) {
    const answer = at < answers.length ? (answers[at] as number) : end;
    longest = Math.max(longest, answer - before);
    if (answer >= to || at >= answers.length) return longest;
    before = answer;
  }
}

/** The times of answers in nanoseconds, increasing. */
export function answerTimes(history: History, facts: RunFacts): Float64Array {
  const times: number[] = [];
  for (const index of facts.invocations) {
    const completion = history.partner(index);
    if (completion !== -1 && isAnswer(history, completion)) times.push(history.time(completion));
  }
  return Float64Array.from(times).sort();
}

function isAnswer(history: History, completion: number): boolean {
  const type = history.type(completion);
  return type === 'ok' || (type === 'fail' && history.found(completion) !== undefined);
}

/** The first position whose time is `bound` or later. */
function firstAt(sortedTimes: Float64Array, bound: number): number {
  return firstIndex(sortedTimes.length, (at) => sortedTimes[at]! >= bound);
}

/** The two figures that a release's thresholds apply to. */
export interface RunAvailability {
  /** The share of the test's own operations that got an answer, from 0 to 1; absent without operations. */
  readonly answered?: number;
  /**
   * The longest time from a heal until answers reached 90 % of the rate before the fault, or until the next fault began if
   * they did not; absent if no fault was healed with a rate before it.
   */
  readonly longestRecoveryMs?: number;
}

export function runAvailability({ history, plan }: TestRun, facts: RunFacts): RunAvailability {
  const answers = answerTimes(history, facts);
  const spans = shadedSpans(history, plan.faults);
  const ownFaultsFrom = firstFailoverOf(history)?.to ?? 0;
  const recoveries = faultImpacts(answers, spans, facts.end).flatMap(({ span, before, recovered }) => {
    if (!span.isHealed || before === undefined) return [];
    const next = Math.min(facts.end, ...spans.filter(({ from }) => from >= span.to).map(({ from }) => from));
    const nanos = recovered ?? next - span.to;
    return span.to <= ownFaultsFrom && nanos <= failoverGraceNanos ? [] : [nanos];
  });
  const calls = countedCalls(history, [...facts.invocations]);
  const completions = calls.map((index) => history.partner(index));
  const answered = completions.filter((index) => index !== -1 && isAnswer(history, index));
  return {
    ...(calls.length === 0 ? {} : { answered: answered.length / calls.length }),
    ...(recoveries.length === 0 ? {} : { longestRecoveryMs: Math.round(Math.max(...recoveries) / 1e6) }),
  };
}
