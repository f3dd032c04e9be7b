// Measures how often a finding reproduces, by running its tries as a gate would.

import pMap from 'p-map';
import type { Attempt } from '../../runner/attempt.ts';
import { defaultJobs, TestRunner } from '../../runner/test-runner.ts';
import type { TestCase } from '../gate.ts';
import type { Reproduction } from './tries.ts';

/** The measurement ends once it has this many runs and failures. */
const enough = { runs: 10, failures: 5 };

export interface Measurement {
  readonly directory: string;
  readonly signal: AbortSignal;
  readonly isFailure: (attempt: Attempt) => boolean;
  readonly onRun: (soFar: Reproduction, attempt: Attempt) => void;
}

/** Counts only runs that finished. Stops early if the harness fails in the first three. */
export async function measureFinding(
  tests: readonly TestCase[],
  { directory, signal, isFailure, onRun }: Measurement,
): Promise<Reproduction & { readonly problem?: string }> {
  const counts = { failures: 0, runs: 0 };
  const problems: string[] = [];
  const isBroken = (): boolean =>
    problems.length >= Math.min(3, tests.length) && problems.length === counts.runs;
  function* remaining(): Generator<TestCase> {
    for (const test of tests) {
      if (signal.aborted || isBroken() || (counts.runs >= enough.runs && counts.failures >= enough.failures))
        return;
      yield test;
    }
  }
  await using runner = new TestRunner();
  const measure = async (test: TestCase): Promise<void> => {
    const attempt = await runner.run(test, directory, signal);
    if (signal.aborted) return;
    counts.runs++;
    if (isFailure(attempt)) counts.failures++;
    if (attempt.conclusion === 'harness-failure') problems.push(attempt.sentence);
    onRun(counts, attempt);
  };
  await pMap(remaining(), measure, { concurrency: defaultJobs(tests[0]?.environment ?? '') });
  return { ...counts, ...(isBroken() && { problem: problems[0] ?? '' }) };
}
