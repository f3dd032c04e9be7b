// How the C sources of `faultline-simulator` are compiled.

import { readdirSync } from 'node:fs';
import type { Architecture } from '../core/process/architectures.ts';
import { type Compilation, compilersFor } from '../core/process/compile-c.ts';

/** The C files and headers, relative to the directory. */
export function sourceFiles(directory: string): readonly string[] {
  return readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.[ch]$/.test(file) && !file.startsWith('testdata'))
    .toSorted();
}

/** `directory` holds `main.c`. */
export function simulatorCompilation(
  architecture: Architecture,
  directory: string,
  target: string,
): Compilation {
  const flags = ['-fcf-protection=none', '-iquote', '.'];
  return { directory, files: sourceFiles(directory), flags, compilers: compilersFor(architecture), target };
}
