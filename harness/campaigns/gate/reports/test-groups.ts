// Names and descriptions of tests, shared by all gate reports.

import { plural } from '../../../../checkers/plural.ts';
import { groupBy } from '../../../core/group-by.ts';
import { shellWords } from '../../../core/process/shell-words.ts';
import { faultsText } from '../../../run/nemesis/process/version-pair.ts';
import { countsText } from '../conclude-gate.ts';
import type { TestCase } from '../gate.ts';
import { type TestOutcome } from '../test-outcome.ts';

/** Tests that differ only in their seed. Each group is one table row. */
export interface TestGroup {
  /** The title (such as `register on etcd`), the environment, the faults, and the number of tests with each result. */
  readonly texts: readonly [title: string, environment: string, faults: string, results: string];
  readonly tests: readonly TestOutcome[];
}

export function testGroups(tests: readonly TestOutcome[]): readonly TestGroup[] {
  // Tests with different flags belong to different groups.
  const groups = groupBy(tests, ({ testCase: { test, workload, system, environment, faults, words } }) => {
    const flags = words.filter((_, i) => words[i - 1] !== '--seed');
    return JSON.stringify([test, workload, system, environment, faults, flags]);
  });
  return [...groups.values()].map((group) => {
    const { testCase } = group[0] as TestOutcome;
    return {
      texts: [titleOf(testCase), testCase.environment, faultsOf(testCase), countsText(group)],
      tests: group,
    };
  });
}

function titleOf({ test, workload, system }: TestCase): string {
  const what = system === 'register' ? workload : `${workload} on ${system}`;
  return test === undefined || test === workload ? what : `${test}: ${what}`;
}

function faultsOf({ faults, upgrade }: TestCase): string {
  return faultsText(faults, upgrade);
}

/** `register on etcd, docker, partition, seed 1`. */
export function testName(testCase: TestCase): string {
  return `${titleOf(testCase)}, ${testCase.environment}, ${faultsOf(testCase)}, seed ${testCase.seed}`;
}

/** The run's summary, plus any notes that explain the test's state. */
export function explanationOf({ attempt, state, note, retries }: TestOutcome): readonly string[] {
  return [
    attempt?.sentence ?? state,
    ...(note === undefined ? [] : [note]),
    ...(attempt?.advice === undefined ? [] : [`To get a verdict: ${attempt.advice}`]),
    ...(retries === 0 ? [] : [`${plural(retries, 'earlier attempt')} ended in a harness failure.`]),
  ];
}

export function commandOf({ words }: TestCase): string {
  return shellWords(['faultline', ...words]);
}

export function mutantOf({ words }: TestCase): string | undefined {
  return words.find((_, i) => words[i - 1] === '--mutant');
}
