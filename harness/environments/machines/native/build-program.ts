// Compiles `faultline-machines` into dist/. Where that is not possible, the rest of Faultline works without it.
// With --sanitize: a second one beside it, which reports wrong memory accesses and undefined behaviour.

import { readdirSync, renameSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';

const folder = 'harness/environments/machines';
const root = fileURLToPath(
  new URL(import.meta.url.includes('/dist/') ? '../../../../..' : '../../../..', import.meta.url),
);
const sources = join(root, folder, 'native');
const isSanitized = process.argv.includes('--sanitize');

const common = ['-std=gnu11', '-D_GNU_SOURCE', '-Wall', '-Wextra', '-Werror', '-fcf-protection=none'];
// musl brings no headers of the kernel.
const kernelHeaders = ['-idirafter', '/usr/include', '-idirafter', '/usr/include/x86_64-linux-gnu'];
const attempts: readonly (readonly string[])[] = isSanitized
  ? [['gcc', '-O1', '-g', '-fsanitize=address,undefined', '-fno-sanitize-recover=all']]
  : [
      ['musl-gcc', '-O2', '-s', '-static', ...kernelHeaders],
      ['gcc', '-O2', '-s', '-static'],
      ['gcc', '-O2', '-s'],
      ['cc', '-O2', '-s'],
    ];

async function build(): Promise<string | undefined> {
  if (process.platform !== 'linux' || process.arch !== 'x64') return undefined;
  const all = readdirSync(sources, { recursive: true, encoding: 'utf8' }).filter(
    (file) => !file.startsWith('testdata'),
  );
  const target = join(root, 'dist', folder, `faultline-machines${isSanitized ? '-sanitized' : ''}`);
  const built = statSync(target, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  if (all.every((file) => statSync(join(sources, file)).mtimeMs < built)) return undefined;
  const files = all.filter((file) => file.endsWith('.c')).toSorted();
  let problem = 'there is no C compiler: install gcc, then run `npm run build`';
  for (const [compiler = '', ...flags] of attempts) {
    const result = await execa(
      compiler,
      [...common, '-iquote', '.', ...flags, '-o', `${target}.new`, ...files],
      {
        cwd: sources,
        reject: false,
        all: true,
      },
    );
    if (result.exitCode === 0) {
      // A run may be starting the earlier one at this moment.
      renameSync(`${target}.new`, target);
      return undefined;
    }
    if (result.exitCode !== undefined) problem = result.all;
  }
  return problem;
}

const problem = await build();
if (problem !== undefined) {
  process.stderr.write(
    `faultline-machines is not built, and programs cannot run in simulated time: ${problem}\n`,
  );
  if (process.env['CI'] !== undefined) process.exitCode = 1;
}
