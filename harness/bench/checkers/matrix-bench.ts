// Compares each cell of the matrix with a valid register history of the same length.

import { rmSync } from 'node:fs';
import { groupedDigits } from '../../../checkers/grouped-digits.ts';
import { median } from '../../../checkers/median.ts';
import { type Cell, drawShape } from './cell.ts';
import { baselineOf } from './matrix-cells.ts';
import { describe, type Measurement, type Usage } from './measure-process.ts';
import {
  type BenchRun,
  isDecided,
  isWrong,
  measureCell,
  type PreparedCell,
  prepareCell,
} from './run-cell.ts';

/** The speed of a machine changes within minutes, so only the latest measurements of a baseline count. */
const BASELINE_WINDOW = 5;
const WORST_CELLS = 10;
const BEST_CELLS = 3;

interface Row extends Measurement {
  readonly cell: Cell;
  readonly operations: number;
  /** CPU time as a multiple of the baseline's. */
  readonly ratio: number;
  /** Time and memory as multiples of those at the previous length. */
  readonly growth: Usage | undefined;
}

class Baselines {
  readonly #run: BenchRun;
  readonly #byName = new Map<string, { readonly prepared: PreparedCell; readonly seconds: number[] }>();

  constructor(run: BenchRun) {
    this.#run = run;
  }

  /** Measures the cell's baseline once more, and returns its current CPU seconds. */
  measure(cell: Cell, operations: number): number {
    const baseline = baselineOf(cell);
    const { prepared, seconds } = this.#byName.getOrInsertComputed(
      `${baseline.name} at ${groupedDigits(operations)}`,
      () => ({ prepared: prepareCell(baseline, operations, this.#run), seconds: [] }),
    );
    const measurement = measureCell(prepared);
    if (measurement.verdict !== 'valid') throw new Error(`${baseline.name} is ${measurement.verdict}`);
    seconds.push(measurement.cpuSeconds);
    return median(seconds.slice(-BASELINE_WINDOW));
  }

  lines(): string[] {
    return [...this.#byName].map(
      ([name, { seconds }]) => `${name}: median ${median(seconds).toFixed(2)} s of ${seconds.length} runs`,
    );
  }
}

/** Returns whether no verdict was wrong. */
export function benchMatrix(cells: readonly Cell[], run: BenchRun): boolean {
  const { clients, keys, operationsPerKey, timeouts } = drawShape(run.seed);
  run.print(
    `${clients} clients, ${keys} keys at a time, ${operationsPerKey} operations per key, ${(timeouts * 100).toFixed(1)}% timeouts`,
  );
  const baselines = new Baselines(run);
  const rows: Row[] = [];
  for (const cell of cells) {
    let previous: Row | undefined;
    for (const operations of cell.lengths) {
      previous = measureRow(prepareCell(cell, operations, run), operations, baselines, previous);
      rows.push(previous);
      run.print(lineOf(previous));
      // A longer history would only use up its budget too.
      if (!isDecided(previous)) break;
    }
  }
  for (const line of ['', ...baselines.lines(), ...summaryOf(rows)]) run.print(line);
  return !rows.some((row) => isWrong(row, row.cell));
}

function measureRow(cell: PreparedCell, operations: number, baselines: Baselines, previous?: Row): Row {
  const baselineSeconds = baselines.measure(cell, operations);
  const measurement = measureCell(cell);
  rmSync(cell.directory, { recursive: true });
  const growth = previous && {
    cpuSeconds: measurement.cpuSeconds / previous.cpuSeconds,
    megabytes: measurement.megabytes / previous.megabytes,
  };
  return { ...measurement, cell, operations, ratio: measurement.cpuSeconds / baselineSeconds, growth };
}

function lineOf(row: Row): string {
  const { cell, operations, ratio, growth } = row;
  return [
    cell.name.padEnd(58),
    groupedDigits(operations).padStart(9),
    describe(row),
    `${ratio.toFixed(1).padStart(5)}x baseline`,
    ...(growth
      ? [`growth: ${growth.cpuSeconds.toFixed(1)}x time, ${growth.megabytes.toFixed(1)}x memory`]
      : []),
    ...(isWrong(row, cell) ? ['WRONG VERDICT'] : []),
  ].join('  ');
}

function summaryOf(rows: readonly Row[]): string[] {
  const longest = Math.max(...rows.map(({ operations }) => operations));
  const decided = rows.filter(isDecided);
  const ranked = decided.filter((row) => row.operations === longest).toSorted((a, b) => b.ratio - a.ratio);
  const steepest = (measure: keyof Usage): Row[] =>
    decided
      .filter(({ growth }) => growth !== undefined)
      .toSorted((a, b) => b.growth![measure] - a.growth![measure])
      .slice(0, 1);
  const sections: Readonly<Record<string, readonly Row[]>> = {
    Best: ranked.toReversed().slice(0, BEST_CELLS),
    Worst: ranked.slice(0, WORST_CELLS),
    'Steepest growth in time': steepest('cpuSeconds'),
    'Steepest growth in memory': steepest('megabytes'),
    'No verdict': rows.filter((row) => !isDecided(row)),
    'Wrong verdict': rows.filter((row) => isWrong(row, row.cell)),
  };
  return Object.entries(sections).flatMap(([title, listed]) =>
    listed.length === 0 ? [] : ['', `${title}:`, ...listed.map(lineOf)],
  );
}
