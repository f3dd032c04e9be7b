// Writes the cause into the run directory that shows it: a note in its reports, and the file that `faultline keep` copies.

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { writeReports } from '../../check/write-reports.ts';
import type { SavedConfig } from '../../plan/config/saved-config.ts';
import { findingText } from '../../plan/faults/saved-finding.ts';
import { openRunDirectory } from '../../run/run-directory/run-directory.ts';
import { changeRun } from '../simulation/simulate-store.ts';
import type { Cause } from './find-cause.ts';
import { findingOfRun, violationSentence } from './finding-of-run.ts';
import { messagesOfRun } from './messages-of-run.ts';
import { readCheckedRun } from './read-checked-run.ts';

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
  const messages = found === undefined ? [] : await messagesOfRun(shown.directory, run, found, signal);
  const what = violationSentence(run, true);
  const sentence = tries === 0 ? what : `${what} in ${times} of ${tries} tries`;
  const notes = [
    ...(run.notes ?? []),
    sentence,
    ...(messages.length === 0 ? [] : [`Messages between the nodes during that time: ${messages.join('; ')}`]),
  ];
  changeRun(shown.directory, () => ({ notes }));
  await writeReports({ ...run, notes }, openRunDirectory(shown.directory), () => {});
  await writeFile(
    join(shown.directory, causeFile),
    findingText(findingOfRun(run, workloadVariant.recording, config, true)),
  );
  return { sentence, messages };
}
