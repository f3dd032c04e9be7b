// Runs the compiled tool as a child process in a temporary directory, for end-to-end tests of the command line.

import { existsSync } from 'node:fs';
import { mkdtemp, readdir, readFile, readlink, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { scriptPath } from '../../core/process/script-path.ts';

export interface Workplace extends AsyncDisposable {
  readonly path: string;
  /** Starts the tool in this directory. Does not throw for nonzero exit codes. */
  start(...argv: readonly string[]): ReturnType<typeof startTool>;
  /** Starts the tool with additional environment variables. */
  startWith(env: Readonly<Record<string, string>>, ...argv: readonly string[]): ReturnType<typeof startTool>;
}

export async function workplace(): Promise<Workplace> {
  const path = await mkdtemp(join(tmpdir(), 'faultline-'));
  return {
    path,
    start: (...argv) => startTool(path, argv),
    startWith: (env, ...argv) => startTool(path, argv, env),
    [Symbol.asyncDispose]: () => rm(path, { recursive: true, force: true }),
  };
}

function startTool(cwd: string, argv: readonly string[], env: Readonly<Record<string, string>> = {}) {
  return execa(process.execPath, [scriptPath('harness/cli/main.ts'), ...argv], {
    reject: false,
    cwd,
    env,
    // A run that was asked to end may need longer on a busy machine.
    forceKillAfterDelay: false,
  });
}

/** In CI a missing program is an error, not a reason to skip. */
export function isInstalled(program: string): boolean {
  const isFound = (process.env['PATH'] ?? '')
    .split(':')
    .some((directory) => existsSync(join(directory, program)));
  return isFound || process.env['CI'] !== undefined;
}

/** For a run whose subject is not real time: where stores can be simulated, it has the same result on a busy machine. */
export const repeatable = process.platform === 'linux' ? ['--env', 'sim', '--seed', '1'] : [];

/** Command lines and working directories of running processes that refer to a directory. Linux only. */
export async function processesIn(directory: string): Promise<string[]> {
  const found: string[] = [];
  for (const entry of await readdir('/proc')) {
    if (!/^\d+$/.test(entry) || Number(entry) === process.pid) continue;
    const command = await readFile(`/proc/${entry}/cmdline`, 'utf8').catch(() => '');
    const place = await readlink(`/proc/${entry}/cwd`).catch(() => '');
    if (command.includes(directory) || place.startsWith(directory))
      found.push(`${entry}: ${command.replaceAll('\0', ' ')}`);
  }
  return found;
}

/** Polls a condition every 50 ms. Throws with the last value after the timeout. */
export async function eventually<T>(timeoutMs: number, look: () => Promise<T | undefined>): Promise<T> {
  const deadline = performance.now() + timeoutMs;
  for (;;) {
    const seen = await look();
    if (seen !== undefined) return seen;
    if (performance.now() > deadline) throw new Error(`not seen within ${timeoutMs} ms`);
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
}
