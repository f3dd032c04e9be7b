// Adds the cause that `why` found to the page and the summary of the original run, which are those that people have open and forward.

import { realpath } from 'node:fs/promises';
import { relative } from 'node:path';
import { markdownReport } from '../../../reports/files/markdown.ts';
import { htmlReport } from '../../../reports/html/html-report.ts';
import { type Minimized, minimizedFile, readExplanation } from '../../run-directory/explanation.ts';
import type { TestRun } from '../../run-directory/finished-run.ts';
import { openRunDirectory } from '../../run-directory/run-directory.ts';

export interface OriginalRun {
  readonly directory: string;
  readonly run: TestRun;
}

/** The run's recording and its results stay as they are. Rejects if its directory cannot be written. */
export async function linkCause({ directory, run }: OriginalRun, minimizedDirectory: string): Promise<void> {
  const explanation = await readExplanation(minimizedDirectory, () => {});
  const path = relative(await realpath(directory), await realpath(minimizedDirectory));
  if (explanation === undefined || path === '') return;
  const minimized: Minimized = { format: 1, path, explanation };
  const files = openRunDirectory(directory);
  await files.write(minimizedFile, `${JSON.stringify(minimized)}\n`);
  const watched = { leaders: [], logs: [], ...run.watched, minimized };
  const rendered = [htmlReport, markdownReport].flatMap((report) => report.render({ ...run, watched }));
  for (const file of rendered) await files.write(file.path, file.content);
}
