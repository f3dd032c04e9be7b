// Changes the words of a result's counterexamples, wherever the result has them. Pure.

import type { CheckResult } from './checker.ts';
import type { Counterexample } from './counterexample.ts';
import { reworded } from './wording.ts';

export function rewordViolations(
  result: CheckResult,
  reword: (violation: Counterexample) => Counterexample,
): CheckResult {
  const { counterexamples, parts } = result;
  if (result.validity !== 'invalid') return result;
  const renamed = counterexamples?.map(reword);
  const [before, after] = [counterexamples?.[0]?.sentence, renamed?.[0]?.sentence];
  const rewordedParts = Object.entries(parts ?? {}).map(([name, part]) => [
    name,
    rewordViolations(part, reword),
  ]);
  return {
    ...result,
    ...(before !== undefined && { summary: reworded(result.summary, before, after ?? before) }),
    ...(renamed && { counterexamples: renamed }),
    ...(parts && { parts: Object.fromEntries(rewordedParts) }),
  };
}
