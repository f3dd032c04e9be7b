// Runs a gate's tests concurrently, within a time budget. Only bad luck is retried.

import pMap from 'p-map';
import { traitsOf } from '../../core/environment-traits.ts';
import { type Attempt, wasBadLuck } from '../runner/attempt.ts';
import type { Gate, TestCase, TestResult } from './gate.ts';

export interface Schedule {
  /** How many tests run concurrently in an environment. */
  readonly jobsIn: (environment: string) => number;
  readonly budgetMs: number;
  /** The maximum number of retries after a harness failure. */
  readonly retries: number;
  readonly signal: AbortSignal;
  /** Milliseconds since the start. */
  readonly now: () => number;
}

export interface TestCallbacks {
  readonly run: (testCase: TestCase) => Promise<Attempt>;
  /** Called before each test; true skips it. */
  readonly isNeedless?: (testCase: TestCase) => boolean;
  /** Returns true to stop the gate. */
  readonly onResult: (testCase: TestCase, result: TestResult) => boolean;
}

interface FinishedTest {
  readonly testCase: TestCase;
  readonly ms: number;
  /** The part of `ms` that its first failover took. */
  readonly failoverMs: number;
}

/** Resolves to the reason why some tests have no result, if any. */
export async function runTests(
  tests: readonly TestCase[],
  schedule: Schedule,
  { run, isNeedless = () => false, onResult }: TestCallbacks,
): Promise<Gate['ended']> {
  const waiting = [...tests];
  const finished: FinishedTest[] = [];
  let ended: Gate['ended'];

  const next = (): TestCase | undefined => {
    if (schedule.signal.aborted) ended = 'interrupted';
    if (ended === 'interrupted' || ended === 'failure') return undefined;
    while (waiting[0] !== undefined && isNeedless(waiting[0])) waiting.shift();
    const leftMs = schedule.budgetMs - schedule.now();
    const testCase = waiting.find((each) => fits(each, finished, leftMs, schedule.jobsIn(each.environment)));
    ended = testCase === undefined && waiting.length > 0 ? 'budget' : undefined;
    return testCase;
  };
  /** Yields tests until one needs a different concurrency. */
  function* batch(jobs: number): Generator<TestCase> {
    for (
      let testCase = next();
      testCase !== undefined && schedule.jobsIn(testCase.environment) === jobs;
      testCase = next()
    ) {
      waiting.splice(waiting.indexOf(testCase), 1);
      yield testCase;
    }
  }
  const runWithRetries = async (testCase: TestCase): Promise<void> => {
    const attempts: Attempt[] = [];
    do attempts.push(await run(testCase));
    while (attempts.every(wasBadLuck) && attempts.length <= schedule.retries && !schedule.signal.aborted);
    finished.push({
      testCase,
      ms: attempts.reduce((sum, { ms }) => sum + ms, 0),
      failoverMs: attempts.at(-1)?.failoverMs ?? 0,
    });
    // An interrupted test runs again when the gate is resumed.
    if (attempts.at(-1)?.conclusion === 'interrupted') ended = 'interrupted';
    else if (onResult(testCase, { attempts })) ended = ended === 'interrupted' ? ended : 'failure';
  };
  for (let first = next(); first !== undefined; first = next()) {
    const jobs = schedule.jobsIn(first.environment);
    await pMap(batch(jobs), runWithRetries, { concurrency: jobs });
  }
  return ended;
}

/** The first failover comes on top of a test, so it must not cost the gate its only test of a fault. */
function fits(next: TestCase, finished: readonly FinishedTest[], leftMs: number, jobs: number): boolean {
  const isTested = (fault: string): boolean =>
    finished.some(({ testCase }) => testCase.faults.includes(fault));
  if (next.faults.every(isTested)) return expectedMs(next, finished) <= leftMs;
  const addedMs = finished.reduce((sum, test) => sum + test.failoverMs, 0);
  const withoutFailovers = finished.map((test) => ({ ...test, ms: test.ms - test.failoverMs }));
  return expectedMs(next, withoutFailovers) <= leftMs + addedMs / jobs;
}

/** Estimates the duration from the slowest similar test so far. Without one, uses the time limit, or 0 in virtual time. */
function expectedMs(
  { workload, environment, timeLimitMs }: TestCase,
  finished: readonly FinishedTest[],
): number {
  const similar = finished.filter(
    ({ testCase }) =>
      testCase.workload === workload &&
      testCase.environment === environment &&
      testCase.timeLimitMs >= timeLimitMs,
  );
  if (similar.length > 0) return Math.max(...similar.map(({ ms }) => ms));
  return traitsOf(environment).hasVirtualTime ? 0 : timeLimitMs;
}
