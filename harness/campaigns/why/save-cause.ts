// Writes the cause into the run directory that shows it: a note in its reports, and the file that `faultline keep` copies.

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { plural } from '../../../checkers/plural.ts';
import { writeReports } from '../../check/write-reports.ts';
import type { SavedConfig } from '../../plan/config/saved-config.ts';
import { findingText, type KeptFinding } from '../../plan/faults/saved-finding.ts';
import type { TestRun } from '../../run/finished-run.ts';
import { openRunDirectory } from '../../run/run-directory/run-directory.ts';
import { changeRun } from '../simulation/simulate-store.ts';
import type { Cause } from './find-cause.ts';
import { findingOfRun, violationSentence } from './finding-of-run.ts';
import { savedMessages } from './messages-of-run.ts';
import { readCheckedRun } from './read-checked-run.ts';
import { traceRun } from './trace-run.ts';

export const causeFile = 'cause.json';

export interface SavedCause {
  /** The violation, and how often it was reproduced. */
  readonly sentence: string;
  /** The messages between the nodes, one line each. Only simulated runs have them. */
  readonly messages: readonly string[];
}

/** `config`: the test with the workload's clients, without its faults and seed. */
export async function saveCause(cause: Cause, config: SavedConfig, signal: AbortSignal): Promise<SavedCause> {
  const { shown, times, tries, workloadVariant } = cause;
  const run = await readCheckedRun(shown.directory);
  const [found] = run.result.counterexamples ?? [];
  const isTraced = found !== undefined && (await traceRun(shown.directory, signal));
  const messages = isTraced ? await savedMessages(shown.directory, run, found) : [];
  const what = violationSentence(run, true);
  const saved = { sentence: tries === 0 ? what : `${what} in ${times} of ${plural(tries, 'run')}`, messages };
  await writeCause(shown.directory, run, saved, findingOfRun(run, workloadVariant.recording, config, true));
  return saved;
}

export async function writeCause(
  directory: string,
  run: TestRun,
  { sentence, messages }: SavedCause,
  finding: KeptFinding,
): Promise<void> {
  const notes = [
    ...(run.notes ?? []),
    sentence,
    ...(messages.length === 0 ? [] : [`Messages between the nodes during that time: ${messages.join('; ')}`]),
  ];
  changeRun(directory, () => ({ notes }));
  await writeReports({ ...run, notes }, openRunDirectory(directory), () => {});
  await writeFile(join(directory, causeFile), findingText(finding));
}
