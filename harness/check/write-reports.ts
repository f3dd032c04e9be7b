// Writes all reports of a run to its folder. A report that fails is named and does not change the verdict.

import { renderAll } from '../../reports/registry.ts';
import type { TestRun } from '../run/finished-run.ts';
import type { ReportFolder } from '../run/run-directory/run-directory.ts';
import { readWatchedNodes } from './read-watched-nodes.ts';

/** Resolves to the number of missing reports. `say` gets a line for each, and for parts that were left out. */
export async function writeReports(
  run: TestRun,
  folder: ReportFolder,
  say: (text: string) => void,
): Promise<number> {
  const watched = await readWatchedNodes(run, folder.path, say);
  const { files, notes } = renderAll({ ...run, watched });
  for (const note of notes) say(note);
  let missing = notes.length;
  for (const file of files) {
    try {
      await folder.write(file.path, file.content);
    } catch (error) {
      missing++;
      say(`${file.path} could not be written: ${error instanceof Error ? error.message : String(error)}`);
    }
  }
  return missing;
}
