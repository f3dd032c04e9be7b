// Names and descriptions of tests, shared by all gate reports.

import { plural } from '../../../../checkers/plural.ts';
import { shellWords } from '../../../core/process/shell-words.ts';
import { faultsText } from '../../../facts/version-pair.ts';
import type { TestCase } from '../gate.ts';
import type { TestOutcome } from '../test-outcome.ts';

export function titleOf({ test, workload, scenario, system }: TestCase): string {
  const subject = scenario ?? workload;
  const what = system === 'register' ? subject : `${subject} on ${system}`;
  return test === undefined || test === subject ? what : `${test}: ${what}`;
}

export function faultsOf({ faults, upgrade }: TestCase): string {
  return faultsText(faults, upgrade);
}

/** `register on etcd, docker, partition, seed 1`. */
export function testName(testCase: TestCase): string {
  return `${titleOf(testCase)}, ${testCase.environment}, ${faultsOf(testCase)}, seed ${testCase.seed}`;
}

/** What explains the test's state, beside the sentence of its run. */
export function notesOn({ note, retries }: TestOutcome): readonly string[] {
  return [
    ...(note === undefined ? [] : [note]),
    ...(retries === 0 ? [] : [`${plural(retries, 'earlier attempt')} ended in a harness failure.`]),
  ];
}

export function commandOf({ words }: TestCase): string {
  return shellWords(['faultline', ...words]);
}

export function mutantOf({ words }: TestCase): string | undefined {
  return words.find((_, i) => words[i - 1] === '--mutant');
}
