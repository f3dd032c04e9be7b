// Writes all reports of a run to its directory. A report that fails is named and does not change the verdict.

import { renderAll } from '../../reports/registry.ts';
import type { TestRun } from '../run/finished-run.ts';
import type { ReportDirectory } from '../run/run-directory/run-directory.ts';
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
      warn(`${file.path} could not be written: ${error instanceof Error ? error.message : String(error)}`);
    }
  }
  return missing;
}
