// Errors of a command as a message on stderr and an exit code.

import { singleLine } from '../../reports/text/safe-text.ts';
import { UsageError } from '../core/errors.ts';
import { exitCodes } from '../core/exit-codes.ts';
import { fullDiskText, isDiskFull } from '../core/full-disk.ts';
import { runnable } from './runnable-commands.ts';
import { errorText } from './terminal.ts';

/** One line for a usage error; the stack only for a bug in Faultline. `out` is where the command writes its results. */
export function reportError(error: unknown, out?: string): number {
  if (error instanceof UsageError || isNamed(error, 'HistoryFileError')) {
    process.stderr.write(`${errorText(`faultline: ${runnable(singleLine(error.message))}`)}\n`);
    return exitCodes.usage;
  }
  if (isNamed(error, 'EnvironmentError') || isDiskFull(error)) {
    const message = isDiskFull(error) ? fullDiskText(error, out) : error.message;
    process.stderr.write(`${errorText(`faultline: ${runnable(singleLine(message))}`)}\n`);
    return exitCodes.harnessFailure;
  }
  const stack = error instanceof Error ? (error.stack ?? error.message) : String(error);
  process.stderr.write(`faultline: this is a bug in Faultline, please report it\n${stack}\n`);
  return exitCodes.bug;
}

/** By name, because importing the classes would make `--help` slow. */
function isNamed(error: unknown, name: string): error is Error {
  return error instanceof Error && error.name === name;
}
