// Measures time and memory of the linearizability checker for histories of increasing length. Each row is measured in a
// separate process after a warm-up. The output has the verdict, the algorithm and the times, and the same for a reference
// checker if FAULTLINE_REFERENCE_CHECKER names a program (see reference-checker.ts).
// Run it compiled:
// node dist/harness/bench/checkers/checker-bench.js [FILTER …] [--from OPERATIONS] [--up-to OPERATIONS]
// For example, `unique 5-clients stale --up-to 100000` measures the rows whose names have all these words. `load` measures how
// long files take to read, and `commands` measures whole commands on the files of command-shapes.ts.

import { realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type BenchRow, rowNamed, rows } from './bench-rows.ts';
import { commandShapes } from './command-shapes.ts';
import { benchCommands } from './commands-bench.ts';
import { benchFormats } from './formats-bench.ts';
import { benchLoad } from './load-bench.ts';
import { type Measures, measure, measureSeeds, RUNS, type SeedMeasures } from './measure.ts';
import { megabytesOfCheck, megabytesOfLoad, returnMemoryEnv } from './memory-use.ts';
import { comparison, Ratios, reference, runReference } from './reference-checker.ts';
import { runInChild } from './run-in-child.ts';

/** The reference checker's time limit per history. */
const REFERENCE_SECONDS = 60;

function print(text: string): void {
  process.stdout.write(`${text}\n`);
}

/** The slope of time against history length on a log-log scale. 1 is linear. */
function exponent(points: readonly (readonly [length: number, ms: number])[]): number {
  const logs = points.map(([length, ms]) => [Math.log(length), Math.log(ms)] as const);
  const mean = (pick: 0 | 1): number => logs.reduce((sum, point) => sum + point[pick], 0) / logs.length;
  const [x, y] = [mean(0), mean(1)];
  const across = logs.reduce((sum, [a, b]) => sum + (a - x) * (b - y), 0);
  return across / logs.reduce((sum, [a]) => sum + (a - x) ** 2, 0);
}

function line(operations: number, measures: Measures, megabytes: unknown): string {
  const { verdict, algorithm, columnsMs, decideMs, verifyMs, checkMs, shown } = measures;
  const speed = operations / decideMs / 1000;
  return (
    `  ${operations.toLocaleString('en-US').padStart(9)}  ${verdict} by ${algorithm}: ` +
    `columns ${columnsMs.toFixed(1)} ms, decision ${decideMs.toFixed(1)} ms (${speed.toFixed(1)} M ops/s), ` +
    `verification ${verifyMs.toFixed(1)} ms; whole check ${checkMs.toFixed(1)} ms, ${inMegabytes(megabytes)}` +
    (shown === undefined ? '' : `, counterexample of ${shown} operations`)
  );
}

/** Formats the results of `--memory` and `--load-memory`. */
function inMegabytes(megabytes: unknown): string {
  return typeof megabytes === 'number' ? `${megabytes.toFixed(0)} MB` : 'memory not measured';
}

function benchRow(program: string, { name, model, lengths, seeds }: BenchRow, ratios: Ratios): void {
  print(name);
  const points: [number, number][] = [];
  let isReferenceLost = false;
  const file = join(tmpdir(), `faultline-bench-${process.pid}.jsonl`);
  for (const operations of lengths) {
    if (seeds > 1) {
      const measures = runInChild(program, ['--measure', name, String(operations)]) as SeedMeasures | string;
      print(typeof measures === 'string' ? `  failed: ${measures}` : seedLine(operations, measures));
      continue;
    }
    const rival = isReferenceLost ? undefined : reference;
    const measured = ['--measure', name, String(operations), ...(rival === undefined ? [] : [file])];
    const measures = runInChild(program, measured) as Measures | string;
    if (typeof measures === 'string') {
      print(`  ${operations}: failed: ${measures}`);
      break;
    }
    print(
      line(
        operations,
        measures,
        runInChild(program, ['--memory', name, String(operations)], returnMemoryEnv),
      ),
    );
    if (rival !== undefined) {
      const other = runReference(rival, file, model, { seconds: REFERENCE_SECONDS, runs: RUNS });
      print(`             ${comparison(other, measures.checkMs)}`);
      if (other.ms !== undefined && other.verdict !== 'unknown' && isKeyed(name)) {
        ratios.add(
          `${operations.toLocaleString('en-US')} operations on multiple keys`,
          other.ms,
          measures.checkMs,
        );
      }
      isReferenceLost = other.ms === undefined || other.verdict === 'unknown';
    }
    if (measures.verdict === 'unknown') break;
    points.push([operations, measures.columnsMs + measures.decideMs + measures.verifyMs]);
  }
  rmSync(file, { force: true });
  if (points.length > 1) print(`  time scales as n^${exponent(points).toFixed(2)}`);
}

function isKeyed(name: string): boolean {
  return name.endsWith('-keys');
}

function seedLine(operations: number, measures: SeedMeasures): string {
  const { histories, decided, soon, medianMs, longestMs, algorithms } = measures;
  return (
    `  ${operations.toLocaleString('en-US').padStart(9)}  ${decided} of ${histories} decided, ${soon} within 10 s, ` +
    `median ${medianMs.toFixed(0)} ms, max ${longestMs.toFixed(0)} ms; by ${algorithms.join(', ')}`
  );
}

async function bench(program: string, args: readonly string[]): Promise<void> {
  const words: string[] = [];
  let from = 0;
  let upTo = Infinity;
  for (let i = 0; i < args.length; i++) {
    if (args[i] === '--from') from = Number(args[++i]);
    else if (args[i] === '--up-to') upTo = Number(args[++i]);
    else words.push(args[i] as string);
  }
  print(
    `node ${process.version}; medians of ${RUNS} or more runs; each step is CPU time on one thread, the whole check is CPU time across all threads`,
  );
  const ratios = new Ratios();
  const isAsked = (length: number): boolean => length >= from && length <= upTo;
  const hasWords = (name: string): boolean => words.every((word) => name.split(' ').includes(word));
  for (const row of rows) {
    if (!hasWords(row.name)) continue;
    benchRow(program, { ...row, lengths: row.lengths.filter(isAsked) }, ratios);
  }
  if (words.length === 0 || words.includes('load')) {
    await benchLoad(
      [10_000, 100_000, 1_000_000].filter(isAsked),
      (path) => inMegabytes(runInChild(program, ['--load-memory', path], returnMemoryEnv)),
      print,
    );
  }
  if (words.includes('commands')) {
    const shapes = commandShapes.filter(({ name }) => hasWords(`commands ${name}`));
    await benchCommands(shapes, [100_000, 1_000_000].filter(isAsked), print);
  }
  if (words.includes('formats')) benchFormats(Math.min(upTo, 1_000_000), print);
  // The summary is printed last.
  for (const line of ratios.lines()) print(line);
}

/** Measurements that run in a child process, by command-line option. */
const measurements: Readonly<Record<string, (...args: string[]) => Promise<unknown>>> = {
  '--measure': async (name = '', operations = '', file) => {
    const row = rowNamed(name);
    return row.seeds > 1 ? measureSeeds(row, Number(operations)) : measure(name, Number(operations), file);
  },
  '--memory': async (name = '', operations = '') => megabytesOfCheck(name, Number(operations)),
  '--load-memory': async (path = '') => megabytesOfLoad(path),
};

const program = fileURLToPath(import.meta.url);
if (process.argv[1] !== undefined && realpathSync(process.argv[1]) === program) {
  const [first = '', ...args] = process.argv.slice(2);
  const measurement = measurements[first];
  if (measurement === undefined) await bench(program, process.argv.slice(2));
  else print(JSON.stringify(await measurement(...args)));
}
