// `faultline open`: opens the report of a run in the desktop's browser, or prints its path where there is none.

import { constants, existsSync, statSync } from 'node:fs';
import { access } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { UsageError } from '../core/errors.ts';
import { shellWords } from '../core/process/shell-words.ts';
import { chosenReport } from './arguments/chosen-run.ts';
import type { OpenArguments } from './arguments/run-arguments.ts';

export async function openCommand(args: OpenArguments): Promise<number> {
  const directory = await chosenReport(args);
  const report = resolve(join(directory, 'report.html'));
  if (!existsSync(directory)) throw new UsageError(`${directory}: does not exist; give a run directory`);
  if (!statSync(directory).isDirectory()) {
    const page = shellWords(['faultline', 'check', directory, '--report', 'page.html']);
    throw new UsageError(
      `${directory}: is not a run directory; for the report of a history file, run: ${page}`,
    );
  }
  await access(report, constants.R_OK).catch(({ code }: NodeJS.ErrnoException) => {
    const why =
      code === 'ENOENT' ? 'does not exist; create it with faultline report' : `cannot be read (${code})`;
    throw new UsageError(`${report}: ${why}`);
  });
  const [program, ...options] = opener();
  const { failed } = await execa(program, [...options, report], {
    stdio: 'ignore',
    reject: false,
    timeout: 10_000,
  });
  process.stdout.write(`${report}\n`);
  if (failed) {
    process.stderr.write(`faultline: could not start a browser with ${program}; open the file above\n`);
  }
  return 0;
}

/** $BROWSER if it is set. */
function opener(): [program: string, ...options: string[]] {
  const browser = process.env['BROWSER'];
  if (browser !== undefined && browser !== '') return [browser];
  if (process.platform === 'darwin') return ['open'];
  return process.platform === 'win32' ? ['cmd', '/c', 'start', ''] : ['xdg-open'];
}
