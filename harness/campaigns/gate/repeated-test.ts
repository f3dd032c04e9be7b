// One test as many cells, and how often its violation came back.

import { plural } from '../../../reports/text/safe-text.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import type { PlanSummary } from '../../run/finished-run.ts';
import { type Attempt } from '../runner/attempt.ts';
import { type CellOutcome, troubledCells } from './conclude-gate.ts';
import type { Cell } from './gate.ts';

/** `words` are its command without `faultline` and without a seed. */
export function testCell(name: string, words: readonly string[], plan: PlanSummary, seed: number): Cell {
  return {
    name,
    workload: plan.workload,
    system: plan.system.name,
    environment: plan.environment,
    faults: plan.faults.map((fault) => fault.name),
    seed,
    timeLimitMs: plan.timeLimitMs,
    words: [...words, '--seed', String(seed)],
  };
}

/**
 * The seed of each run. In the simulator a seed repeats the run to the byte, so each run gets another one. Elsewhere a seed that
 * was chosen stays.
 */
export function seedOfRound(
  { seed, environment }: Pick<PlanSummary, 'seed' | 'environment'>,
  round: number,
  isChosen: boolean,
): number {
  return isChosen && !traitsOf(environment).isDeterministic ? seed : seed + round;
}

/** `Invalid in 7 of 20 runs: stale read 6, lost write 1`, then the runs without a verdict. */
export function repetitionSummary(cells: readonly CellOutcome[]): string {
  const ran = cells.filter(({ state }) => state !== 'not-run');
  const kinds = new Map<string, number>();
  for (const { state, attempt } of ran) {
    if (state !== 'violation' || attempt === undefined) continue;
    const kind = violationKind(attempt);
    kinds.set(kind, (kinds.get(kind) ?? 0) + 1);
  }
  const counts = [...kinds].sort(([, a], [, b]) => b - a);
  const found = counts.reduce((sum, [, count]) => sum + count, 0);
  const others = troubledCells(ran).filter(({ state }) => state !== 'violation');
  const unclear = [
    ...countOf(others, 'harness-failure', 'with a harness failure'),
    ...countOf(others, 'unknown', 'unknown'),
    ...countOf(cells, 'not-run', 'not run'),
  ];
  const runs = plural(ran.length, 'run');
  const words =
    found === 0
      ? `Valid in ${ran.filter(({ state }) => state === 'valid').length} of ${runs}`
      : `Invalid in ${found} of ${runs}: ${counts.map(([kind, count]) => `${kind} ${count}`).join(', ')}`;
  return unclear.length === 0 ? words : `${words} (${unclear.join(', ')})`;
}

function countOf(
  cells: readonly CellOutcome[],
  wanted: CellOutcome['state'],
  words: string,
): readonly string[] {
  const count = cells.filter(({ state }) => state === wanted).length;
  return count === 0 ? [] : [`${count} ${words}`];
}

/** The title of the first violation, such as `stale read`. A crash has none. */
function violationKind({ violations }: Attempt): string {
  return violations[0]?.shape?.replaceAll('-', ' ') ?? 'other';
}
