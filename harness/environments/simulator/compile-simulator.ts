// Compiles the C sources of `faultline-simulator`.

import { readdirSync, renameSync } from 'node:fs';
import { execa } from 'execa';

export interface Compilation {
  /** The directory with `main.c`. */
  readonly sources: string;
  readonly target: string;
  /** Makes the binary report invalid memory accesses and undefined behavior. */
  readonly sanitize?: boolean;
}

const commonFlags = [
  '-std=gnu11',
  '-D_GNU_SOURCE',
  '-Wall',
  '-Wextra',
  '-fcf-protection=none',
  '-iquote',
  '.',
];
// musl has no kernel headers of its own.
const kernelHeaders = ['-idirafter', '/usr/include', '-idirafter', '/usr/include/x86_64-linux-gnu'];
const compilers = [
  ['musl-gcc', '-O2', '-s', '-static', ...kernelHeaders],
  ['gcc', '-O2', '-s', '-static'],
  ['gcc', '-O2', '-s'],
  ['cc', '-O2', '-s'],
];
const sanitizingCompilers = [
  ['gcc', '-O1', '-g', '-fsanitize=address,undefined', '-fno-sanitize-recover=all'],
];

/** The C files and headers, relative to the directory. */
export function sourceFiles(directory: string): readonly string[] {
  return readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.[ch]$/.test(file) && !file.startsWith('testdata'))
    .toSorted();
}

/** Returns why it failed, or undefined. */
export async function compileSimulator(
  { sources, target, sanitize = false }: Compilation,
  extraFlags: readonly string[] = [],
): Promise<string | undefined> {
  const files = sourceFiles(sources).filter((file) => file.endsWith('.c'));
  // Another run may be starting the old binary, or compiling too.
  const temporary = `${target}.${process.pid}.new`;
  let problem = 'no C compiler found; install one (Debian: apt install gcc libc6-dev)';
  for (const [compiler = '', ...flags] of sanitize ? sanitizingCompilers : compilers) {
    const { exitCode, all } = await execa(
      compiler,
      [...commonFlags, ...extraFlags, ...flags, '-o', temporary, ...files],
      { cwd: sources, reject: false, all: true },
    );
    if (exitCode === 0) {
      renameSync(temporary, target);
      return undefined;
    }
    if (exitCode !== undefined) problem = `${compiler} failed: ${all}`;
  }
  return problem;
}
