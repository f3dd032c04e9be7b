// Copies the sources of `faultline-simulator` into dist/ and compiles them. Where that is not possible, the rest of Faultline works
// without it. With --sanitize: a second binary beside it, which reports invalid memory accesses and undefined behavior.

import { cpSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { compileSimulator, sourceFiles } from '../compile-simulator.ts';
import { isSupported, simulatorBinary, sourcesBeside } from '../simulator-binary.ts';

const root = fileURLToPath(
  new URL(import.meta.url.includes('/dist/') ? '../../../../..' : '../../../..', import.meta.url),
);
const sources = join(root, 'harness/environments/simulator/native');
const files = sourceFiles(sources);
const sanitize = process.argv.includes('--sanitize');

function copySources(): void {
  const copy = sourcesBeside(simulatorBinary);
  rmSync(copy, { recursive: true, force: true });
  for (const file of files) cpSync(join(sources, file), join(copy, file));
}

async function build(): Promise<string | undefined> {
  const target = `${simulatorBinary}${sanitize ? '-sanitized' : ''}`;
  const builtAt = statSync(target, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  if (files.every((file) => statSync(join(sources, file)).mtimeMs < builtAt)) return undefined;
  return compileSimulator({ sources, target, sanitize }, ['-Werror']);
}

if (!sanitize) copySources();
const problem = isSupported(process) ? await build() : undefined;
if (problem !== undefined) {
  process.stderr.write(
    `faultline-simulator is not built, so --env sim cannot run your own store: ${problem}\n`,
  );
  if (process.env['CI'] !== undefined) process.exitCode = 1;
}
