// Writes the cause into the run directory that shows it: its explanation for the reports, and the file that `faultline keep` copies.

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { writeReports } from '../../check/write-reports.ts';
import { findingText, type KeptFinding } from '../../plan/faults/saved-finding.ts';
import {
  type Evidence,
  type Explanation,
  explanationFile,
  noEvidence,
} from '../../run-directory/explanation.ts';
import type { TestRun } from '../../run-directory/finished-run.ts';
import { openRunDirectory } from '../../run-directory/run-directory.ts';
import { readSimulationFacts } from '../../simulator/simulation-facts.ts';
import { signatureOf } from '../runner/attempt.ts';
import { type RunViolation } from '../runner/run-violation.ts';
import { changeRun } from '../simulation/simulate-store.ts';
import { collectEvidence } from './evidence/collect-evidence.ts';
import { electionSteps } from './evidence/election-steps.ts';
import { withLogEvidence } from './evidence/log-evidence.ts';
import { Inspector, savedPlanFromHere } from './inspection/inspector.ts';

export const causeFile = 'cause.json';

/** The smallest run that shows a violation. */
export interface Answer {
  readonly directory: string;
  readonly run: TestRun;
  readonly violation: RunViolation | undefined;
  /** The steps that reproduce the violation. */
  readonly sentence: string;
  /** What the reruns have shown about its faults. */
  readonly faultNeed: string | undefined;
}

export async function saveAnswer(answer: Answer, finding: KeptFinding): Promise<void> {
  changeRun(answer.directory, () => ({ notes: notesOf(answer) }));
  await writeFile(join(answer.directory, causeFile), findingText(finding));
  await saveExplanation(answer, noEvidence);
}

/** Only simulated stores have steps. Other runs have their logs. */
export async function addEvidence(answer: Answer, signal: AbortSignal): Promise<Evidence> {
  const { directory, run, violation } = answer;
  if (violation === undefined) return noEvidence;
  const steps = await inspect(answer, violation, signal);
  const { from = 0, to = -1 } = violation.counterexample ?? {};
  const elections = await electionSteps(run.raftEvidence?.findings.overview, directory, from, to);
  const evidence = {
    ...(await withLogEvidence(steps, run, violation, directory)),
    ...(elections.length > 0 && { elections: [...elections] }),
  };
  await saveExplanation(answer, evidence);
  return evidence;
}

async function inspect(
  { directory, run }: Answer,
  violation: RunViolation,
  signal: AbortSignal,
): Promise<Evidence> {
  if ((await readSimulationFacts(directory)) === undefined) return noEvidence;
  await using inspector = new Inspector({ directory, plan: await savedPlanFromHere(directory), signal });
  return await collectEvidence(run, violation, inspector);
}

async function saveExplanation(answer: Answer, evidence: Evidence): Promise<void> {
  const { directory, sentence, faultNeed, violation } = answer;
  const explanation: Explanation = {
    format: 1,
    sentence,
    ...(faultNeed !== undefined && { faultNeed }),
    ...(violation && { signature: signatureOf(violation) }),
    directory,
    ...evidence,
  };
  await writeFile(join(directory, explanationFile), `${JSON.stringify(explanation)}\n`);
  await writeReportsOf(answer);
}

export async function writeReportsOf(answer: Answer): Promise<void> {
  await writeReports({ ...answer.run, notes: notesOf(answer) }, openRunDirectory(answer.directory), () => {});
}

/** The cause is a note too, for the reports that have no place of their own for it. */
function notesOf({ run, sentence }: Answer): readonly string[] {
  return [...(run.notes ?? []), sentence];
}
