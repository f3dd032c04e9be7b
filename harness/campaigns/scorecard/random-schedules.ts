// Tests the simulated register with random fault schedules, as `faultline fuzz` does.

import { mutantNamed } from '../../../cluster/built-in/mutants/catalogue.ts';
import type { Mutant } from '../../../cluster/built-in/mutants/mutant.ts';
import { findingsOfMutant } from '../fuzz/register/trial/findings-of-mutant.ts';
import { type Finding, type FindingKind, runTrial } from '../fuzz/register/trial/run-trial.ts';
import { drawTrial } from '../fuzz/register/trial/trial.ts';
import { type ExperimentResult, resultWithoutRun, type Setting } from './scorecard.ts';

export interface RandomSchedules {
  readonly count: number;
  /** The kinds of finding that violate the guarantee. */
  readonly breaks: readonly FindingKind[];
}

/** A cache, since several guarantees are tested with the same schedules. */
const findingsBySchedule = new Map<string, Promise<readonly Finding[]>>();

/** Stops at the first finding. */
export async function runSchedules(
  name: string,
  { count, breaks }: RandomSchedules,
  { seed, mutant }: Setting,
  signal: AbortSignal,
): Promise<ExperimentResult> {
  const bug = mutant === undefined ? undefined : mutantNamed(mutant);
  for (let next = seed; next < seed + count; next++) {
    if (signal.aborted) return resultWithoutRun(name, 'interrupted', 'interrupted');
    const finding = (await findingsIn(next, bug)).find(({ kind }) => breaks.includes(kind));
    if (finding === undefined) continue;
    const repeat = `faultline fuzz --seeds ${next}${bug === undefined ? '' : ` --mutant ${bug.name}`}`;
    return resultWithoutRun(name, 'violation', `${finding.summary} (${repeat})`);
  }
  return resultWithoutRun(name, 'valid', `no findings in ${count} random schedules`);
}

function findingsIn(seed: number, mutant: Mutant | undefined): Promise<readonly Finding[]> {
  const schedule = `${seed} ${mutant?.name}`;
  const findings =
    findingsBySchedule.get(schedule) ??
    findingsOfMutant(
      drawTrial(seed, mutant),
      async (trial, endsAt) => (await runTrial(trial, endsAt && { endsAt })).findings,
    );
  findingsBySchedule.set(schedule, findings);
  return findings;
}
