// `faultline report`: regenerates a run's reports.

import { existsSync } from 'node:fs';
import { singleLine } from '../../reports/text/safe-text.ts';
import { writeReports } from '../check/write-reports.ts';
import { UsageError } from '../core/errors.ts';
import { exitCodeOf, exitCodes, worstExitCode } from '../core/exit-codes.ts';
import { isRunDirectory } from '../run-directory/is-run-directory.ts';
import { openRunDirectory } from '../run-directory/run-directory.ts';
import { checkArgument } from './arguments/check-argument.ts';
import { chosenRun } from './arguments/chosen-run.ts';
import type { CheckedRunArguments } from './arguments/run-arguments.ts';

export async function reportCommand(args: CheckedRunArguments): Promise<number> {
  const path = await chosenRun(args);
  if (!existsSync(path)) throw new UsageError(`${path}: does not exist; give a run directory`);
  if (!(await isRunDirectory(path)))
    throw new UsageError(
      `${path}: not a run directory; for a history file use faultline check FILE --report page.html`,
    );
  const run = await checkArgument(path, args);
  const missing = await writeReports(run, openRunDirectory(path), (text) => {
    process.stderr.write(`${singleLine(text)}\n`);
  });
  // The verdict is printed even if a report cannot be written.
  process.stdout.write(`${singleLine(run.verdict.sentence)}\n`);
  const code = exitCodeOf(run.verdict.conclusion);
  if (missing === 0) {
    process.stdout.write(`Report:  ${singleLine(path)}/report.html\n`);
    return code;
  }
  process.stderr.write(`faultline: ${singleLine(path)}: some reports could not be written\n`);
  return worstExitCode([code, exitCodes.harnessFailure]);
}
