// Flags for runs in real time whose verdict must not depend on how busy the machine is.

import { randomUUID } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Json } from '../../../checkers/json.ts';

/**
 * Each phase lasts until its calls have succeeded, so a run can be short. A run uses up the overtime if its time limit comes
 * while the first fault blocks all writes.
 */
export const patient = ['--overtime', '30s', '--start-timeout', '3m', '--recovery-timeout', '3m'];

/** For a bug that needs no fault. The run ends at its first violation, so the long limit costs nothing. */
export const untilViolation = ['--nemesis', 'none', '--time-limit', '5m', '--fail-fast', ...patient];

export const threeNodes = ['n1', 'n2', 'n3'];

/** The calls that inject and heal each fault. */
const callsOf: Readonly<Record<string, readonly [string, string]>> = {
  partition: ['start-partition', 'stop-partition'],
  slow: ['start-slow', 'stop-slow'],
  kill: ['kill', 'start'],
  pause: ['pause', 'resume'],
  power: ['power-off', 'power-on'],
  clock: ['bump-clock', 'reset-clock'],
};

const gapMs = 300;

/**
 * Flags that inject and heal each fault once, on its target. A time limit can end a random schedule before a slow machine has
 * reached every fault, whereas a run with `--faults` lasts until its last call. Writes a file to `directory`.
 */
export async function eachFaultOnce(
  directory: string,
  nodes: readonly string[],
  targets: Readonly<Record<string, Json>>,
  holdMs = 1_000,
): Promise<string[]> {
  const faults = Object.keys(targets);
  const calls = Object.entries(targets).flatMap(([fault, value], i) => {
    const [inject, heal] = callsOf[fault] ?? [];
    const atMs = i * (holdMs + gapMs);
    return [
      { atMs, tookMs: 0, f: inject, value },
      { atMs: atMs + holdMs, tookMs: 0, f: heal },
    ];
  });
  const file = join(directory, `faults-${randomUUID()}.json`);
  const lengthMs = faults.length * (holdMs + gapMs);
  await writeFile(file, JSON.stringify({ format: 1, nodes, faults, seed: 1, lengthMs, calls }));
  return ['--faults', file, '--warm-up', '1s', ...patient];
}
