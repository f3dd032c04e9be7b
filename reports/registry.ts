// All reports by name, and a function that renders a run with all of them.

import type { TestRun } from '../harness/run-directory/finished-run.ts';
import { counterexampleReport } from './files/counterexample-file.ts';
import { junitReport } from './files/junit.ts';
import { markdownReport } from './files/markdown.ts';
import { jsonReport } from './files/results-json.ts';
import { htmlReport } from './html/html-report.ts';
import { withExplainedFirst } from './model/cause/cause-sentence.ts';
import type { Report, ReportFile } from './report.ts';
import { safeLine, shortened } from './text/safe-text.ts';

/** In order of cost and importance, so that the first ones exist even if a later one crashes the process. */
export const reports: readonly Report[] = [
  jsonReport,
  junitReport,
  markdownReport,
  counterexampleReport,
  htmlReport,
];

export interface Rendered {
  readonly files: readonly ReportFile[];
  /** A sentence for each report that could not be created. This does not change the verdict. */
  readonly notes: readonly string[];
}

export function renderAll(run: TestRun, chosen: readonly Report[] = reports): Rendered {
  const files: ReportFile[] = [];
  const notes: string[] = [];
  for (const report of chosen) {
    try {
      files.push(...report.render(report === jsonReport ? run : withExplainedFirst(run)));
    } catch (error) {
      notes.push(
        `the ${report.name} report could not be written: ${safeLine(shortened(String(error), 500))}`,
      );
    }
  }
  return { files, notes };
}
