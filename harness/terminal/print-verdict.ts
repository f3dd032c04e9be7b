// Prints the verdict on standard output: short on a terminal, complete elsewhere.

import { terminalSummary } from '../../reports/model/verdict/terminal-summary.ts';
import { verdictText } from '../../reports/model/verdict/verdict-text.ts';
import { nearerPath } from '../core/nearer-path.ts';
import type { TestRun } from '../run-directory/finished-run.ts';
import { hasReport } from '../run-directory/result-location.ts';
import { print } from './runnable-commands.ts';
import { isLive, outputWidth } from './terminal.ts';

export interface PrintOptions {
  /** The run directory, if there is one. */
  readonly directory: string | undefined;
  /** Whether commands find the run without its name. */
  readonly isLatest?: boolean;
  /** The complete text with all details, on a terminal too. */
  readonly isVerbose?: boolean;
}

export function printVerdict(
  run: TestRun,
  { directory, isLatest = false, isVerbose = false }: PrintOptions,
): void {
  const { stdout } = process;
  const isWritten = directory !== undefined && hasReport(directory);
  // The short form leaves the rest to the report.
  const mayBeShort = !isVerbose && (directory === undefined || isWritten);
  const text =
    isLive(stdout) && mayBeShort
      ? terminalSummary(run, {
          columns: outputWidth(),
          isLatest,
          colours: stdout.hasColors(),
          ...(directory === undefined ? {} : { directory: nearerPath(directory) }),
        })
      : verdictText(run, directory, isVerbose, isWritten);
  print(text);
}
