// What a gate's reports call one test: a row of its list. All runs of a saved finding share a row.

import type { TestCase } from './gate.ts';

export function rowIdOf({ name, finding }: TestCase): string {
  return finding === undefined ? `test ${name}` : `finding ${finding.name}`;
}

export function countTests(runs: readonly { readonly testCase: TestCase }[]): number {
  return new Set(runs.map(({ testCase }) => rowIdOf(testCase))).size;
}
