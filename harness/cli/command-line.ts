// Parses argv, runs the command and exits. This is the only place that ends the process. Commands are loaded lazily, so
// that `--help` and mistyped flags respond immediately.

import { exitCodes } from '../core/exit-codes.ts';
import { exitWith, guardProcess, settleExitCode, unfinishedCode } from '../core/process/exit-guard.ts';
import { maskStream } from '../core/secrets/known-secrets.ts';
import { servingVariable } from '../simulator/commands.ts';
import { reportError } from '../terminal/report-error.ts';
import { adoptFirstLine } from './container/first-line.ts';
import { firstLineVariable } from './container/first-line-variable.ts';
import { RanElsewhere } from './container/ran-elsewhere.ts';
import { parse } from './parse.ts';

/** For example because the disk behind the standard output is full. */
let resultsAreLost = false;
let hasEnded = false;
/** Where the command writes its results. */
let out: string | undefined;

function end(code: number): void {
  if (hasEnded) return;
  hasEnded = true;
  settleExitCode(code);
  // Writes to a pipe are asynchronous: wait for them.
  process.stdout.write('', () =>
    process.stderr.write('', () =>
      exitWith(resultsAreLost && code === exitCodes.valid ? exitCodes.harnessFailure : code),
    ),
  );
}

function fail(error: unknown): void {
  end(unfinishedCode(reportError(error, out)));
}

guardProcess('the command');
// Standard output has only results, which are made of masked texts.
maskStream(process.stderr);
process.on('uncaughtException', fail);
process.on('unhandledRejection', fail);
// If the reader of the output leaves early (`faultline test … | head`), the run continues, and its exit code still counts.
process.stderr.on('error', () => {});
process.stdout.on('error', ({ code, message }: NodeJS.ErrnoException) => {
  if (code === 'EPIPE' || resultsAreLost) return;
  resultsAreLost = true;
  process.stderr.write(`faultline: the results could not be written: ${message}\n`);
});

async function run(): Promise<number> {
  if (process.env[firstLineVariable] !== undefined) await adoptFirstLine();
  return parse(process.argv.slice(2), (directory) => {
    out = directory;
  });
}

// Without `await`: files that this one loads later may be in the same bundle, and would wait for it.
const exitCode =
  process.env[servingVariable] === undefined
    ? run()
    : import('./simulation/warm-controller.ts').then(({ serveRuns }) => serveRuns());
exitCode.then(end, (error: unknown) => (error instanceof RanElsewhere ? end(error.exitCode) : fail(error)));
