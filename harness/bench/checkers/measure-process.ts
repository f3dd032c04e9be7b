// Measures the CPU time and the peak memory of a fresh process.

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** GNU time and `timeout` exit with this plus the signal, if one killed the command. */
const SIGNAL_EXIT_BASE = 128;

export interface Usage {
  readonly cpuSeconds: number;
  readonly megabytes: number;
}

export interface Measurement extends Usage {
  /** `valid`, `invalid`, `unknown`, or `killed` at the time limit or for its memory. */
  readonly verdict: string;
}

export interface Program {
  readonly argv: readonly string[];
  readonly directory: string;
  readonly killAfterSeconds: number;
  /** Exit codes do not tell, because a crash may have that of a violation. */
  readonly verdictIn: (stdout: string) => string | undefined;
}

/** Node.js cannot tell what a child process has used, so GNU time does. */
export function measureProcess({ argv, directory, killAfterSeconds, verdictIn }: Program): Measurement {
  const log = join(directory, 'time.txt');
  const limit = ['timeout', '--foreground', '--signal=KILL', `${killAfterSeconds}`];
  const { status, stdout, stderr, error } = spawnSync(
    'time',
    ['--quiet', '-f', '%U %S %M', '-o', log, ...limit, ...argv],
    { cwd: directory, encoding: 'utf8', maxBuffer: Infinity },
  );
  if (error !== undefined) throw new Error(`GNU time could not be run; install it (${error.message})`);
  const [user = NaN, system = NaN, kilobytes = NaN] = readFileSync(log, 'utf8').split(' ').map(Number);
  const verdict = (status ?? 0) > SIGNAL_EXIT_BASE ? 'killed' : verdictIn(stdout);
  if (verdict === undefined) throw new Error(`${argv.join(' ')} printed no verdict:\n${stdout}${stderr}`);
  return { verdict, cpuSeconds: user + system, megabytes: kilobytes / 1024 };
}

export function describe({ verdict, cpuSeconds, megabytes }: Measurement): string {
  return `${verdict.padEnd(7)} ${cpuSeconds.toFixed(2).padStart(6)} s ${megabytes.toFixed(0).padStart(5)} MB`;
}
