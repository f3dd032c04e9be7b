// Runs commands in the process of the test, in a temporary directory: they take milliseconds, a process of their own half a second.
// For commands that start no real nodes and receive no signals. After `gate --json` or `why --json`, the process prints text on stderr for good.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { vi } from 'vitest';
import { reportError } from '../../terminal/report-error.ts';
import { parse } from '../parse.ts';

export interface Printed {
  readonly exitCode: number;
  /** Both without the last line break. */
  readonly stdout: string;
  readonly stderr: string;
}

export interface CommandDirectory extends AsyncDisposable {
  readonly path: string;
  /** Runs a command in this directory. */
  start(...argv: readonly string[]): Promise<Printed>;
}

export async function commandDirectory(): Promise<CommandDirectory> {
  const path = await mkdtemp(join(tmpdir(), 'faultline-'));
  return {
    path,
    start: (...argv) => runIn(path, argv),
    [Symbol.asyncDispose]: () => rm(path, { recursive: true, force: true }),
  };
}

export function runIn(directory: string, argv: readonly string[]): Promise<Printed> {
  return printedBy(directory, () => parse(argv));
}

let previous: Promise<unknown> = Promise.resolve();

/** `command` resolves to its exit code. Commands share the working directory and the output, so each waits for the previous one. */
export function printedBy(directory: string, command: () => Promise<number>): Promise<Printed> {
  const printed = previous.then(() => capture(directory, command));
  previous = printed.catch(() => undefined);
  return printed;
}

async function capture(directory: string, command: () => Promise<number>): Promise<Printed> {
  const printed = { stdout: '', stderr: '' };
  const into =
    (stream: keyof typeof printed): typeof process.stdout.write =>
    (chunk: string | Uint8Array, ...more: readonly unknown[]) => {
      printed[stream] += typeof chunk === 'string' ? chunk : Buffer.from(chunk).toString();
      const done = more.at(-1);
      if (typeof done === 'function') done();
      return true;
    };
  const spies = [
    vi.spyOn(process.stdout, 'write').mockImplementation(into('stdout')),
    vi.spyOn(process.stderr, 'write').mockImplementation(into('stderr')),
    // The parser prints help and version this way.
    vi.spyOn(console, 'log').mockImplementation((text) => void into('stdout')(`${text}\n`)),
  ];
  const [before, exitCodeBefore] = [process.cwd(), process.exitCode];
  process.chdir(directory);
  try {
    const exitCode = await command().catch(reportError);
    return {
      exitCode,
      stdout: printed.stdout.replace(/\n$/, ''),
      stderr: printed.stderr.replace(/\n$/, ''),
    };
  } finally {
    process.chdir(before);
    process.exitCode = exitCodeBefore;
    for (const spy of spies) spy.mockRestore();
  }
}
