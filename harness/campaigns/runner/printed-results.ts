// Reads the output of `faultline test --json`.

import type { HarnessProblem } from '../../api/run.ts';
import type { ResultLocation } from '../../run-directory/result-location.ts';

interface PrintedResults extends ResultLocation {
  readonly reason: string;
  readonly operations: { readonly total: number };
  readonly problems: readonly HarnessProblem[];
}

/** Undefined if the command ended without a run. An adapter may print other lines around the results. */
export function printedResults(stdout: string): PrintedResults | undefined {
  const [json] = /\{\n {2}"format"[^]*?\n\}/.exec(stdout) ?? [];
  return json === undefined ? undefined : (JSON.parse(json) as PrintedResults);
}
