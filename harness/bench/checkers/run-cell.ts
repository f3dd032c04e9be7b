// Writes a cell's files, and measures Faultline on them.

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Cell, shapeOf } from './cell.ts';
import { writeHistoryFile, writeUserFiles } from './history-files.ts';
import type { LibraryTask } from './library-check.ts';
import { type Measurement, measureProcess } from './measure-process.ts';

/** The command as an installed package runs it. A checkout's `main.js` would first look for changed sources. */
const commandLine = fileURLToPath(new URL('../../../bundle/command-line.js', import.meta.url));
const libraryProgram = fileURLToPath(new URL('library-check.js', import.meta.url));

/** A cell whose files are written. */
export interface PreparedCell extends Cell {
  readonly directory: string;
  readonly budgetSeconds: number;
}

export interface BenchRun {
  readonly seed: number;
  /** Each cell's files go into a directory below this one. */
  readonly directory: string;
  readonly print: (line: string) => void;
}

export function prepareCell(
  cell: Cell,
  operations: number,
  run: Pick<BenchRun, 'seed' | 'directory'>,
): PreparedCell {
  const directory = join(run.directory, `${cell.name.replaceAll(' ', '_')}_${operations}`);
  mkdirSync(directory, { recursive: true });
  writeHistoryFile(directory, cell.file, cell.generate(shapeOf(cell, run.seed, operations)));
  writeUserFiles(directory);
  return { ...cell, directory, budgetSeconds: 10 + Math.ceil(operations / 10_000) };
}

export function measureCell({ check, file, directory, budgetSeconds }: PreparedCell): Measurement {
  const args =
    check.via === 'command'
      ? [commandLine, 'check', file, ...check.flags, '--time-budget', `${budgetSeconds}s`]
      : [
          libraryProgram,
          JSON.stringify({ ...check, directory, file, timeMs: budgetSeconds * 1000 } satisfies LibraryTask),
        ];
  return measureProcess({
    argv: [process.execPath, ...args],
    directory,
    killAfterSeconds: 2 * budgetSeconds,
    verdictIn,
  });
}

export function verdictIn(stdout: string): string | undefined {
  return /^(?:valid|invalid|unknown)\b/im.exec(stdout)?.[0].toLowerCase();
}

export function isDecided({ verdict }: Measurement): boolean {
  return verdict === 'valid' || verdict === 'invalid';
}

export function isWrong(measurement: Measurement, cell: Cell): boolean {
  return isDecided(measurement) && measurement.verdict !== cell.verdict;
}
