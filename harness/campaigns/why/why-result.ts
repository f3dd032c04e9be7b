// What `faultline why --json` prints.

import { type Explanation, readExplanation } from '../../run-directory/explanation.ts';
import { locationOf, type ResultLocation } from '../../run-directory/result-location.ts';

/** The location is that of the minimized run, or else of the original one. A trial of the built-in register has `file` instead. */
export interface WhyResult extends Partial<ResultLocation> {
  /** `unknown`: the violation was not reproduced. */
  readonly verdict: 'violation' | 'unknown' | 'interrupted';
  readonly sentence: string;
  /** Absent unless a run was minimized. */
  readonly explanation?: Explanation;
  readonly file?: string;
}

export async function minimizedResult(sentence: string, directory: string): Promise<WhyResult> {
  const explanation = await readExplanation(directory, () => {});
  return { verdict: 'violation', sentence, ...(explanation && { explanation }), ...locationOf(directory) };
}
