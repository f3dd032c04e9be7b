// The system's availability before, during and after each fault. An answer is an ok operation, or a failed cas that
// returned the value it found. A definite error such as "no leader" is not an answer.

import { failoverGraceNanos, firstFailoverOf } from '../../../checkers/faults/first-failover.ts';
import { firstIndex } from '../../../checkers/first-index.ts';
import type { History } from '../../../checkers/history/history.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import { countedCalls } from '../../../harness/verdict/details.ts';
import { type ShadedSpan, shadedSpans } from '../faults/fault-history.ts';
import type { RunFacts } from './run-facts.ts';

/** A time with faults. Those that overlap share one, so that none is blamed for another's effect. */
export interface FaultPeriod extends Pick<ShadedSpan, 'from' | 'to' | 'isHealed'> {
  readonly spans: readonly ShadedSpan[];
}

export interface FaultImpact {
  readonly period: FaultPeriod;
  /** When the next period begins; undefined for the last. */
  readonly nextFaultAt: number | undefined;
  /** Answers per second in the window before the fault, during it, and in the window after its heal; undefined without a window. */
  readonly before: number | undefined;
  readonly during: number | undefined;
  readonly after: number | undefined;
  /** Nanoseconds from the heal to the first answer, even if the next fault has begun by then; undefined if the run ended first. */
  readonly firstAnswer: number | undefined;
  /** Nanoseconds from the heal until answers reach 90 % of the rate before the fault; undefined if they do not before the next. */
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
  const periods = faultPeriods(spans);
  return periods.map((period, place) => {
    const { from, to, isHealed } = period;
    const nextFaultAt = periods[place + 1]?.from;
    const calmUntil = nextFaultAt ?? end;
    const before = rateIn(answers, Math.max(from - aroundNanos, periods[place - 1]?.to ?? 0), from);
    const answeredAt = answers[firstAt(answers, to)] ?? Infinity;
    return {
      period,
      nextFaultAt,
      before,
      during: rateIn(answers, from, Math.min(end, to)),
      longestGap: longestOverlappingGap(answers, from, Math.min(end, to), end),
      // A fault that was never healed has no values for the time after it.
      after: isHealed ? rateIn(answers, to, Math.min(calmUntil, to + aroundNanos)) : undefined,
      firstAnswer: isHealed && answeredAt <= end ? answeredAt - to : undefined,
      recovered: isHealed && before !== undefined ? recoveryOf(answers, to, calmUntil, before) : undefined,
    };
  });
}

function faultPeriods(spans: readonly ShadedSpan[]): readonly FaultPeriod[] {
  const periods: { from: number; to: number; isHealed: boolean; spans: ShadedSpan[] }[] = [];
  for (const span of spans.toSorted((a, b) => a.from - b.from)) {
    const last = periods.at(-1);
    if (last === undefined || span.from >= last.to) {
      periods.push({ from: span.from, to: span.to, isHealed: span.isHealed, spans: [span] });
      continue;
    }
    last.to = Math.max(last.to, span.to);
    last.isHealed &&= span.isHealed;
    last.spans.push(span);
  }
  return periods;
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
   * The longest time from a heal that left no fault active until answers reached 90 % of the rate before the fault, or until the next fault began if
   * they did not; absent if no fault was healed with a rate before it.
   */
  readonly longestRecoveryMs?: number;
}

export function runAvailability({ history, plan }: TestRun, facts: RunFacts): RunAvailability {
  const answers = answerTimes(history, facts);
  const spans = shadedSpans(history, plan.faults);
  const ownFaultsFrom = firstFailoverOf(history)?.to ?? 0;
  const recoveries = faultImpacts(answers, spans, facts.end).flatMap((impact) => {
    const { period, nextFaultAt = facts.end, before, recovered } = impact;
    if (!period.isHealed || before === undefined) return [];
    const nanos = recovered ?? nextFaultAt - period.to;
    return period.to <= ownFaultsFrom && nanos <= failoverGraceNanos ? [] : [nanos];
  });
  const calls = countedCalls(history, [...facts.invocations]);
  const completions = calls.map((index) => history.partner(index));
  const answered = completions.filter((index) => index !== -1 && isAnswer(history, index));
  return {
    ...(calls.length === 0 ? {} : { answered: answered.length / calls.length }),
    ...(recoveries.length === 0 ? {} : { longestRecoveryMs: Math.round(Math.max(...recoveries) / 1e6) }),
  };
}
