// The command line of the checkers' benchmarks, which harness/bench/README.md describes.

import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import type { Cell } from './cell.ts';
import { benchCommands } from './commands-bench.ts';
import { benchMatrix } from './matrix-bench.ts';
import { matrixCells } from './matrix-cells.ts';
import { referenceCells } from './reference-cells.ts';
import { type BenchRun, prepareCell } from './run-cell.ts';

const DEFAULT_MAX_OPERATIONS = 100_000;
const usage =
  'usage: npm run bench:checker -- matrix|commands [WORD…] [--seed N] [--from N] [--up-to N] [--write DIR]';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: 'string', default: '1' },
    from: { type: 'string', default: '0' },
    'up-to': { type: 'string' },
    write: { type: 'string' },
  },
});
const [benchmark, ...words] = positionals;
const seed = Number(values.seed);
const from = Number(values.from);
const upTo = Number(values['up-to'] ?? Math.max(from, DEFAULT_MAX_OPERATIONS));

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}

function selected<Each extends Cell>(cells: readonly Each[]): Each[] {
  const matching = cells
    .filter(({ name }) => words.every((word) => name.split(' ').includes(word)))
    .map((cell) => ({ ...cell, lengths: cell.lengths.filter((length) => length >= from && length <= upTo) }))
    .filter(({ lengths }) => lengths.length > 0);
  if (matching.length > 0) return matching;
  throw new Error(
    `no cell has these words and lengths; the cells are:\n${cells.map(({ name }) => name).join('\n')}`,
  );
}

function writeCells(cells: readonly Cell[], directory: string): void {
  for (const cell of cells) {
    for (const operations of cell.lengths) {
      const prepared = prepareCell(cell, operations, { seed, directory });
      print(`${join(prepared.directory, cell.file)} ${JSON.stringify(cell.check)}`);
    }
  }
}

function measure(): boolean {
  using directory = mkdtempDisposableSync(join(tmpdir(), 'faultline-bench-'));
  const run: BenchRun = { seed, directory: directory.path, print };
  print(`node ${process.version}, seed ${seed}; CPU time and peak memory of whole processes`);
  return benchmark === 'matrix'
    ? benchMatrix(selected(matrixCells), run)
    : benchCommands(selected(referenceCells), run);
}

if ((benchmark !== 'matrix' && benchmark !== 'commands') || !Number.isInteger(seed)) throw new Error(usage);
if (values.write !== undefined)
  writeCells(selected(benchmark === 'matrix' ? matrixCells : referenceCells), values.write);
else if (!measure()) process.exitCode = 1;
