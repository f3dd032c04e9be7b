// Compiles C sources into a Linux binary, with the first compiler that succeeds. Faultline's image runs it unbundled, so it imports no package.

import { spawnSync } from 'node:child_process';
import { accessSync, constants, existsSync, mkdirSync, renameSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import {
  type Architecture,
  architectureOf,
  architectures,
  architectureText,
  targetTriple,
} from './architectures.ts';

/** A compiler's command and its flags. */
export type Compiler = readonly string[];

export interface Compilation {
  readonly directory: string;
  /** The sources and headers, relative to the directory. */
  readonly files: readonly string[];
  readonly flags: readonly string[];
  readonly compilers: readonly Compiler[];
  readonly target: string;
}

export interface CompileFailure {
  readonly hasCompiler: boolean;
  readonly message: string;
}

/** Static binaries come first, because they also run in containers and on other distributions. */
export function compilersFor(architecture: Architecture): readonly Compiler[] {
  const triple = targetTriple(architecture);
  // musl has no kernel headers of its own.
  const kernelHeaders = ['-idirafter', '/usr/include', '-idirafter', `/usr/include/${triple}`];
  const native = [
    ['musl-gcc', '-static', ...kernelHeaders],
    ['gcc', '-static'],
    ['cc', '-static'],
    ['gcc'],
    ['cc'],
  ];
  const compilers = architecture === architectureOf(process) ? native : [[`${triple}-gcc`, '-static']];
  return compilers.map((compiler) => [...compiler, '-O2', '-s']);
}

export function compile(compilation: Compilation): CompileFailure | undefined {
  const { directory, files, flags, compilers, target } = compilation;
  const sources = files.filter((file) => /\.[cS]$/.test(file));
  // Another run may be starting the old binary, or compiling too.
  const temporary = `${target}.${process.pid}.new`;
  mkdirSync(dirname(target), { recursive: true });
  let failure = {
    hasCompiler: false,
    message: 'no C compiler found; install one (Debian: apt install gcc libc6-dev)',
  };
  for (const [compiler = '', ...own] of compilers) {
    const { status, stderr } = spawnSync(
      compiler,
      [
        '-std=gnu11',
        '-D_GNU_SOURCE',
        '-Wall',
        '-Wextra',
        '-fsigned-char',
        ...flags,
        ...own,
        '-o',
        temporary,
        ...sources,
      ],
      { cwd: directory, encoding: 'utf8', maxBuffer: Infinity },
    );
    if (status === 0) {
      renameSync(temporary, target);
      return undefined;
    }
    if (status !== null) failure = { hasCompiler: true, message: `${compiler} failed: ${stderr.trimEnd()}` };
  }
  return failure;
}

/** Compiles a binary that the package lacks, as one that was packed on a Mac does. Returns why that failed. */
export function compileOnFirstUse(compilation: Compilation): string | undefined {
  const { target } = compilation;
  if (hasAccess(target, constants.X_OK)) return undefined;
  const directory = existsSync(dirname(target)) ? dirname(target) : dirname(dirname(target));
  if (!hasAccess(directory, constants.W_OK))
    return `${directory} is read-only; run the command once as its owner`;
  const lines = compile(compilation)?.message.split('\n');
  return lines?.find((line) => line.includes('error')) ?? lines?.[0];
}

function hasAccess(path: string, mode: number): boolean {
  try {
    accessSync(path, mode);
    return true;
  } catch {
    return false;
  }
}

/** This machine's architecture, or with `--cross` all of them. */
export function architecturesToBuild(argv: readonly string[]): readonly Architecture[] {
  return architectures.filter((each) => argv.includes('--cross') || each === architectureOf(process));
}

/**
 * For the package's build: compiles a missing binary without warnings, and reports a failure, which is fatal in CI.
 * A missing cross compiler is no failure.
 */
export function buildBinary(architecture: Architecture, compilation: Compilation, consequence: string): void {
  const { flags, target } = compilation;
  if (existsSync(target)) return;
  const failure = compile({ ...compilation, flags: [...flags, '-Werror'] });
  if (failure === undefined) return;
  if (!failure.hasCompiler && architecture !== architectureOf(process)) return;
  process.stderr.write(
    `${basename(target)} is not built for ${architectureText(architecture)}, so ${consequence}: ${failure.message}\n`,
  );
  if (process.env['CI'] !== undefined) process.exitCode = 1;
}
