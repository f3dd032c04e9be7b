// Each cell is a `faultline test` in a process of its own, so that a crash or a lack of memory ends one cell and not the gate.

import { createWriteStream } from 'node:fs';
import { mkdir, readdir, readFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { execa } from 'execa';
import { programPath } from '../../core/process/program-path.ts';
import type { TestConfig } from '../../plan/test-config.ts';
import { attemptOf, failedAttempt } from './attempt.ts';
import type { Attempt, Cell } from './gate.ts';

const variable = 'FAULTLINE_CELL';

/** In the process of a cell: the place of its run folder, which its command does not name. It ends with the gate's process. */
export function placeOfCell(): Pick<TestConfig, 'name' | 'out'> {
  const path = process.env[variable];
  if (path === undefined) return {};
  // Not for the programs that the test starts.
  delete process.env[variable];
  process.once('disconnect', () => process.kill(process.pid, 'SIGTERM'));
  return { name: basename(path), out: dirname(path) };
}

/** Runs the test of a cell once. `signal` ends it as Ctrl-C does, with a verdict on what was recorded. */
export async function runCell(cell: Cell, gateFolder: string, signal: AbortSignal): Promise<Attempt> {
  const place = join(gateFolder, cell.name);
  await mkdir(place, { recursive: true });
  const before = new Set(await readdir(place));
  const begun = performance.now();
  const child = execa(process.execPath, [programPath('harness/cli/main.ts'), ...cell.words], {
    env: { [variable]: place },
    ipc: true,
    reject: false,
    buffer: false,
    stdin: 'ignore',
    // A stopped test first repairs its faults and removes its nodes, which may take longer than the default of 5 s.
    forceKillAfterDelay: false,
  });
  const output = createWriteStream(join(place, 'output.txt'), { flags: 'a' });
  child.stdout.pipe(output, { end: false });
  child.stderr.pipe(output, { end: false });
  const stop = () => void child.kill('SIGTERM');
  signal.addEventListener('abort', stop, { once: true });
  if (signal.aborted) stop();
  const { exitCode, signal: killedBy } = await child;
  signal.removeEventListener('abort', stop);
  output.end();
  const ms = Math.round(performance.now() - begun);
  const run = (await readdir(place, { withFileTypes: true })).find(
    (entry) => entry.isDirectory() && !before.has(entry.name),
  );
  const results =
    run && (await readFile(join(place, run.name, 'results.json'), 'utf8').catch(() => undefined));
  if (run !== undefined && results !== undefined) return attemptOf(results, `${cell.name}/${run.name}`, ms);
  // It can end before it handles signals.
  if (signal.aborted) return { conclusion: 'interrupted', sentence: 'INTERRUPTED', ms, violations: [] };
  const end = killedBy === undefined ? `exit code ${exitCode ?? 'none'}` : `signal ${killedBy}`;
  return failedAttempt(`the test ended with ${end} and left no results; see ${cell.name}/output.txt`, ms);
}
