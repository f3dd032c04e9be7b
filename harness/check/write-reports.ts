// Writes all reports of a run to its directory. A report that fails is named and does not change the verdict.

import { lstatSync } from 'node:fs';
import { join } from 'node:path';
import { renderAll } from '../../reports/registry.ts';
import { errorText } from '../core/error-text.ts';
import { writeErrorText } from '../core/full-disk.ts';
import { settings } from '../plan/settings/settings.ts';
import type { TestRun } from '../run-directory/finished-run.ts';
import { openRunDirectory, type ReportDirectory } from '../run-directory/run-directory.ts';
import { controlDirectory } from '../verdict/names.ts';
import { checkRunDirectory } from './check-run-directory.ts';
import { readWatchedNodes } from './read-watched-nodes.ts';

/**
 * Resolves to the number of missing reports. `warn` gets a line for each, and for parts that were
 * left out.
 */
export async function writeReports(
  run: TestRun,
  directory: ReportDirectory,
  warn: (text: string) => void,
): Promise<number> {
  const watched = await readWatchedNodes(run, directory.path, warn);
  const { files, notes } = renderAll({ ...run, watched });
  for (const note of notes) warn(note);
  let missing = notes.length;
  for (const file of files) {
    try {
      await directory.write(file.path, file.content);
    } catch (error) {
      missing++;
      warn(`${file.path} could not be written to ${directory.path}: ${writeErrorText(error)}`);
    }
  }
  return missing + (await writeControlReports(directory, warn));
}

/** A run's verdict may point to the report of its control run. */
async function writeControlReports({ path }: ReportDirectory, warn: (text: string) => void): Promise<number> {
  const control = join(path, controlDirectory);
  // A link could lead out of the run's directory.
  if (lstatSync(control, { throwIfNoEntry: false })?.isDirectory() !== true) return 0;
  try {
    const limits = {
      timeMs: settings.checkTimeoutMs.default,
      memoryBytes: settings.checkMemoryMiB.default * 2 ** 20,
    };
    const run = await checkRunDirectory(control, { read: {}, ...limits }, { note: warn });
    return await writeReports(run, openRunDirectory(control), warn);
  } catch (error) {
    warn(`the control run's reports could not be written: ${errorText(error)}`);
    return 1;
  }
}
