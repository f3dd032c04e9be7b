// Compares `faultline check` with a reference checker as whole commands: both start, read the same file and print a verdict.

import { rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { groupedDigits } from '../../../checkers/grouped-digits.ts';
import { median } from '../../../checkers/median.ts';
import { describe, type Measurement, measureProcess, type Usage } from './measure-process.ts';
import type { ReferenceCell } from './reference-cells.ts';
import {
  type BenchRun,
  isDecided,
  isWrong,
  measureCell,
  type PreparedCell,
  prepareCell,
} from './run-cell.ts';

const RUNS = 5;
/** The path of the reference checker; undefined if there is none. Scripts may set the variable to an empty string. */
const reference = process.env['FAULTLINE_REFERENCE_CHECKER'] || undefined;

/** Returns whether no verdict was wrong. */
export function benchCommands(cells: readonly ReferenceCell[], run: BenchRun): boolean {
  let areVerdictsRight = true;
  for (const cell of cells) {
    for (const operations of cell.lengths) {
      const prepared = prepareCell(cell, operations, run);
      const { ours, theirs } = takeTurns(prepared, cell.referenceModel);
      rmSync(prepared.directory, { recursive: true });
      const hasWrongVerdict = [...ours, ...theirs].some((each) => isWrong(each, cell));
      const line = `${cell.name.padEnd(40)} ${groupedDigits(operations).padStart(9)}  ${compare(ours, theirs)}`;
      run.print(hasWrongVerdict ? `${line}  WRONG VERDICT` : line);
      areVerdictsRight &&= !hasWrongVerdict;
    }
  }
  return areVerdictsRight;
}

/** Both commands meet the same load on the machine. One that has given up is not run again. */
function takeTurns(cell: PreparedCell, model: string): Record<'ours' | 'theirs', Measurement[]> {
  const ours: Measurement[] = [];
  const theirs: Measurement[] = [];
  for (let turn = 0; turn < RUNS; turn++) {
    if (ours.every(isDecided)) ours.push(measureCell(cell));
    if (reference !== undefined && theirs.every(isDecided))
      theirs.push(measureReference(reference, cell, model));
  }
  return { ours, theirs };
}

/**
 * Calls `program FILE MODEL SECONDS 1`: a Faultline history in JSON Lines, the name of the model, the time limit, and the number of
 * checks. The program prints a JSON object whose `verdict` is `valid`, `invalid` or `unknown`.
 */
function measureReference(program: string, cell: PreparedCell, model: string): Measurement {
  return measureProcess({
    argv: [resolve(program), cell.file, model, `${cell.budgetSeconds}`, '1'],
    directory: cell.directory,
    killAfterSeconds: 2 * cell.budgetSeconds,
    verdictIn: (stdout) => /"verdict":\s*"(\w+)"/.exec(stdout)?.[1],
  });
}

function compare(ours: readonly Measurement[], theirs: readonly Measurement[]): string {
  if (theirs.length === 0) return describeMedian(ours);
  const both = `${describeMedian(ours)}; reference: ${describeMedian(theirs)}`;
  if (![...ours, ...theirs].every(isDecided)) return both;
  const ratios = (measure: keyof Usage): string =>
    spread(theirs.map((other, turn) => other[measure] / ours[turn]![measure]));
  return `${both}; ${ratios('cpuSeconds')} Faultline's time, ${ratios('megabytes')} its memory`;
}

function describeMedian(runs: readonly Measurement[]): string {
  return describe({
    verdict: runs.at(-1)!.verdict,
    cpuSeconds: median(runs.map(({ cpuSeconds }) => cpuSeconds)),
    megabytes: median(runs.map(({ megabytes }) => megabytes)),
  });
}

/** The median and the range. */
function spread(ratios: readonly number[]): string {
  return `${median(ratios).toFixed(2)}x (${Math.min(...ratios).toFixed(2)} to ${Math.max(...ratios).toFixed(2)})`;
}
