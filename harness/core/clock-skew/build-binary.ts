// Compiles `faultline-clock` into dist/. If that fails, the rest of Faultline still works.

import { readdirSync, renameSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { scriptPath } from '../process/script-path.ts';
import { clockBinary } from './clock-binary.ts';

const sources = scriptPath('../harness/core/clock-skew/native');
const flags = ['-std=gnu11', '-D_GNU_SOURCE', '-Wall', '-Wextra', '-O2', '-s'];
/** A static binary also runs in containers. */
const compilers = [['musl-gcc', '-static'], ['cc', '-static'], ['gcc', '-static'], ['cc'], ['gcc']];

/** Returns an error message if the build fails. */
async function build(): Promise<string | undefined> {
  if (process.platform !== 'linux' || process.arch !== 'x64') return undefined;
  const files = readdirSync(sources).toSorted();
  const builtAt = statSync(clockBinary, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  if (files.every((file) => statSync(join(sources, file)).mtimeMs < builtAt)) return undefined;
  const inputs = files.filter((file) => /\.[cS]$/.test(file));
  let problem = 'no C compiler found: install gcc, then run `npm run build:clock`';
  for (const [compiler = '', ...linking] of compilers) {
    const { exitCode, all } = await execa(
      compiler,
      [...flags, ...linking, '-o', `${clockBinary}.new`, ...inputs],
      { cwd: sources, reject: false, all: true },
    );
    if (exitCode === 0) {
      // A test may be running the previous binary.
      renameSync(`${clockBinary}.new`, clockBinary);
      return undefined;
    }
    if (exitCode !== undefined) problem = all;
  }
  return problem;
}

const problem = await build();
if (problem !== undefined) {
  process.stderr.write(
    `faultline-clock is not built, so the clock fault needs --env sim, or libfaketime in Docker: ${problem}\n`,
  );
}
