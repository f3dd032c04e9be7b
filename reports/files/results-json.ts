// results.json: the verdict and its evidence in machine-readable form. Values are never shortened or renamed.

import type { CheckResult } from '../../checkers/checker.ts';
import type { Counterexample } from '../../checkers/counterexample.ts';
import { extentOf } from '../../checkers/coverage/extent.ts';
import { firstFailoverOf } from '../../checkers/faults/first-failover.ts';
import type { TestRun } from '../../harness/run-directory/finished-run.ts';
import type { ResultLocation } from '../../harness/run-directory/result-location.ts';
import { runAvailability } from '../model/operations/availability.ts';
import { latenciesOf } from '../model/operations/performance.ts';
import { type RunFacts, runFacts } from '../model/operations/run-facts.ts';
import { quantiles } from '../model/operations/time-windows.ts';
import { wrongPeriod } from '../model/violation/wrong-answers.ts';
import type { Report } from '../report.ts';
import type schema from '../results.schema.json';

/** Increased when a member changes its meaning or is removed. New members may appear without an increase. */
export const resultsFormat: (typeof schema)['properties']['format']['const'] = 1;

export const jsonReport: Report = {
  name: 'json',
  render: (run) => [{ path: 'results.json', content: resultsJson(run) }],
};

/** The content of results.json; `--json` prints the same, with its `location`. */
export function resultsJson(run: TestRun, location: Partial<ResultLocation> = {}): string {
  return `${JSON.stringify({ ...results(run), ...location }, undefined, 2)}\n`;
}

function results(run: TestRun): object {
  const facts = runFacts(run.history);
  const { operations, outcomes } = facts;
  const wrong = wrongPeriod(run);
  return {
    format: resultsFormat,
    verdict: run.verdict.conclusion,
    sentence: run.verdict.sentence,
    reason: run.verdict.reason,
    partial: run.verdict.partial,
    advice: run.verdict.advice,
    checklist: run.verdict.checklist,
    excused: run.verdict.excused,
    omissions: run.verdict.omissions,
    startedAt: run.startedAt,
    operations: { total: operations, ...outcomes },
    extent: extentOf(run),
    availability: runAvailability(run, facts),
    firstFailover: firstFailover(run, facts),
    latencyMs: run.plan.timeless ? undefined : latencyMs(run, facts),
    // If the advice applies, it is part of the verdict.
    plan: { ...run.plan, mutantAdvice: undefined },
    result: checkResult(run.result),
    wrongAnswers: wrong && { first: wrong.first.culprit, last: wrong.last.culprit },
    consistency: run.result.consistency,
    problems: run.problems,
    notes: run.notes,
    stages: run.stages,
    measures: run.measures,
    versions: run.versions,
  };
}

function firstFailover({ history }: TestRun, { end }: RunFacts): object | undefined {
  const span = firstFailoverOf(history);
  return span && { ms: Math.round((span.to - span.from) / 1e6), share: (span.to - span.from) / end };
}

function latencyMs({ history }: TestRun, { invocations }: RunFacts): object | undefined {
  const nanos = quantiles(latenciesOf(history, invocations));
  return (
    nanos &&
    Object.fromEntries(Object.entries(nanos).map(([name, value]) => [name, Math.round(value / 1e3) / 1e3]))
  );
}

/** Counterexamples are listed with the part that found them, and not repeated in the result that contains this part. */
function checkResult(result: CheckResult): object {
  const inParts = new Set(Object.values(result.parts ?? {}).flatMap((part) => part.counterexamples ?? []));
  const own = (result.counterexamples ?? []).filter((counterexample) => !inParts.has(counterexample));
  return {
    validity: result.validity,
    summary: result.summary,
    caveat: result.caveat,
    uncheckedWrites: result.uncheckedWrites,
    context: result.context,
    ignored: result.ignored,
    details: result.details,
    violations: result.violations,
    counterexamples: own.length > 0 ? own.map(counterexampleObject) : undefined,
    parts:
      result.parts &&
      Object.fromEntries(Object.entries(result.parts).map(([name, part]) => [name, checkResult(part)])),
  };
}

/** Omits `completedAt` of operations without a completion, because JSON has no Infinity. */
function counterexampleObject(counterexample: Counterexample): object {
  return {
    ...counterexample,
    failed: undefined,
    lost: undefined,
    operations: counterexample.operations.map((operation) => ({
      ...operation,
      completedAt: Number.isFinite(operation.completedAt) ? operation.completedAt : undefined,
    })),
  };
}
