// What a trial finds because of a bug in the cluster, and not because of its faults alone.

import type { Finding, FindingKind } from './run-trial.ts';
import type { Trial } from './trial.ts';

/** `endsAt`: the run may end as soon as it has such a finding. */
export type RunTrial = (trial: Trial, endsAt?: FindingKind) => Promise<readonly Finding[]>;

/**
 * Returns the findings that the same trial does not have without its mutant. Failures of the harness are ignored. Faults alone
 * never cause violations or broken rules in a correct cluster, so these need no control run. A trial without a mutant has none.
 */
export async function findingsOfMutant(trial: Trial, run: RunTrial): Promise<readonly Finding[]> {
  const found = (await run(trial, 'invariant')).filter(({ kind }) => kind !== 'harness');
  if (trial.mutant === undefined) return found;
  const certain = found.filter(({ kind }) => kind === 'violation' || kind === 'invariant');
  if (certain.length > 0 || found.length === 0) return certain;
  const kinds = new Set((await run({ ...trial, isControl: true })).map(({ kind }) => kind));
  return found.filter(({ kind }) => !kinds.has(kind));
}
