// Cells and gates for tests.

import type { Conclusion } from '../../run/finished-run.ts';
import { type Attempt } from '../runner/attempt.ts';
import type { Cell, Gate } from './gate.ts';

export function cell(name: string, changes: Partial<Cell> = {}): Cell {
  return {
    name,
    workload: 'register',
    system: 'register',
    environment: 'sim',
    faults: ['partition'],
    seed: 1,
    timeLimitMs: 5000,
    words: ['test', 'register', '--env', 'sim', '--seed', '1'],
    ...changes,
  };
}

export function attempt(conclusion: Conclusion, changes: Partial<Attempt> = {}): Attempt {
  return { conclusion, sentence: `${conclusion} sentence`, ms: 1500, violations: [], ...changes };
}

/** A gate of cells with one attempt each; undefined: not run. */
export function gateOf(
  outcomes: readonly (readonly [Cell, Attempt | undefined])[],
  changes: Partial<Gate> = {},
): Gate {
  return {
    format: 1,
    startedAt: '2026-01-02T03:04:05.000Z',
    cells: outcomes.map(([each]) => each),
    policy: {},
    results: Object.fromEntries(
      outcomes.flatMap(([{ name }, result]) =>
        result === undefined ? [] : [[name, { attempts: [result] }]],
      ),
    ),
    ...changes,
  };
}
