// A cell of the benchmark: a kind of history, a way to check it, and the verdict that it must get.

import { randomNumbers } from '../../../checkers/random-numbers.ts';
import type { HistoryFile } from './history-files.ts';
import type { Generate, Shape } from './stores/simulate.ts';

/** How a program of the user's checks a history file. */
export interface LibraryCheck {
  readonly via: 'library' | 'online';
  /** The name under which the library exports the model, or the path of a file. */
  readonly model: string;
  /** The kinds of violations to look behind, as a gate does for those that it accepts. */
  readonly known?: readonly string[];
}

export interface CommandCheck {
  readonly via: 'command';
  readonly flags: readonly string[];
}

export interface Cell {
  /** Space-separated words that select the cell on the command line. */
  readonly name: string;
  readonly generate: Generate;
  /** The parts of the shape that the seed does not draw. */
  readonly shape: Partial<Shape>;
  readonly file: HistoryFile;
  readonly check: CommandCheck | LibraryCheck;
  /** `valid` also stands for a history whose violations are all accepted. */
  readonly verdict: 'valid' | 'invalid';
  /** Numbers of operations, increasing. */
  readonly lengths: readonly number[];
}

type CellOptions = Partial<Pick<Cell, 'shape' | 'file' | 'check' | 'lengths'>>;

export function command(...flags: readonly string[]): CommandCheck {
  return { via: 'command', flags };
}

export function validCell(name: string, generate: Generate, options: CellOptions = {}): Cell {
  return {
    name: `${name} valid`,
    generate,
    shape: {},
    file: 'history.jsonl',
    check: command(),
    verdict: 'valid',
    lengths: [10_000, 100_000],
    ...options,
  };
}

export function validAndInvalid(name: string, generate: Generate, options: CellOptions = {}): Cell[] {
  const valid = validCell(name, generate, options);
  return [valid, { ...valid, name: `${name} invalid`, verdict: 'invalid' }];
}

/** The shape that all cells of a run start from, so that each differs from the baseline only in its own subject. */
export function drawShape(seed: number): Omit<Shape, 'operations' | 'hasViolation'> {
  const random = randomNumbers(seed);
  const between = (min: number, max: number): number => min + Math.floor(random() * (max - min + 1));
  return {
    seed,
    clients: between(5, 15),
    keys: between(2, 8),
    operationsPerKey: between(100, 300),
    timeouts: between(2, 10) / 1000,
  };
}

export function shapeOf(cell: Cell, seed: number, operations: number): Shape {
  return { ...drawShape(seed), operations, hasViolation: cell.verdict === 'invalid', ...cell.shape };
}
