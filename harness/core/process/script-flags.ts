// Parses command-line flags for the auxiliary executables, such as the node server and the benchmarks.

import { type ParseArgsConfig, parseArgs } from 'node:util';
import { UsageError } from '../errors.ts';

type Flags = NonNullable<ParseArgsConfig['options']>;
type Values<F extends Flags> = ReturnType<typeof parseArgs<{ args: string[]; options: F }>>['values'];

/** Parses these flags and refuses everything else. Throws UsageError, which lists the allowed flags. */
export function parseScriptFlags<const F extends Flags>(args: readonly string[], flags: F): Values<F> {
  try {
    return parseArgs({ args: [...args], options: flags }).values;
  } catch (error) {
    const [found = ''] = error instanceof Error ? error.message.split(/\n|\. /, 1) : [String(error)];
    const allowed = Object.keys(flags).map((flag) => `--${flag}`);
    throw new UsageError(`${found}; allowed: ${allowed.join(', ')}`);
  }
}

/** Parses an integer that must be at least `min`. Throws UsageError. */
export function wholeFlag(flag: string, text: string, min = 1): number {
  const number = Number(text);
  if (/^\d+$/.test(text) && Number.isSafeInteger(number) && number >= min) return number;
  throw new UsageError(`--${flag} must be an integer of at least ${min}, but got ${text || 'nothing'}`);
}

/** The usage exit code of harness/core/exit-codes.ts, which this directory may not import. */
const usageExitCode = 254;

/** Prints a UsageError as one line on stderr and sets the exit code. Other errors are bugs and keep their stack. */
export async function reportUsageErrors(work: () => Promise<void>): Promise<void> {
  try {
    await work();
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    process.stderr.write(`${error.message}\n`);
    process.exitCode = usageExitCode;
  }
}
