// Writes the report of a history file to a page of the user's choice.

import { basename, dirname } from 'node:path';
import { UsageError } from '../core/errors.ts';
import type { TestRun } from '../run-directory/finished-run.ts';
import { openRunDirectory } from '../run-directory/run-directory.ts';

/** Throws UsageError unless the name ends in .html, because an existing file is overwritten. */
export function pageFile(path: string): string {
  if (/[^/\\]\.html?$/i.test(path)) return path;
  const found = path === '' ? 'the name is empty' : `${path} is not an HTML file name`;
  throw new UsageError(`--report: ${found}; allowed: a file that ends in .html`);
}

/** Throws UsageError if the page cannot be written. */
export async function writePage(run: TestRun, path: string): Promise<void> {
  // Loaded when used, because most checks write no page.
  const { htmlReport } = await import('../../reports/html/html-report.ts');
  const [page] = htmlReport.render(run);
  if (page === undefined) return;
  try {
    await openRunDirectory(dirname(path)).write(basename(path), page.content);
  } catch (error) {
    throw new UsageError(`--report: ${path} cannot be written (${(error as Error).message})`);
  }
}
