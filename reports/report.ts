// The interface of reports, which convert a finished run to files. Reports are pure functions: they write no files and read no
// clock.

import type { TestRun } from '../harness/run-directory/finished-run.ts';

export interface ReportFile {
  /** The path relative to the run directory. */
  readonly path: string;
  readonly content: string;
}

export interface Report {
  readonly name: string;
  render(run: TestRun): readonly ReportFile[];
}
