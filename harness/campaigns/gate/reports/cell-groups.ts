// Cells in words, the same in every report of a gate.

import { plural } from '../../../../reports/text/safe-text.ts';
import { groupBy } from '../../../core/group-by.ts';
import { shellWords } from '../../../core/process/shell-words.ts';
import { faultsText } from '../../../run/nemesis/process/version-pair.ts';
import { type CellOutcome, countsText } from '../conclude-gate.ts';
import type { Cell } from '../gate.ts';

/** Cells that differ only in their seed, for tables with a row for each combination. */
export interface CellGroup {
  /** Such as `register on etcd`, its environment, its faults, and how many of its cells had which result. */
  readonly texts: readonly [title: string, environment: string, faults: string, results: string];
  readonly cells: readonly CellOutcome[];
}

export function cellGroups(cells: readonly CellOutcome[]): readonly CellGroup[] {
  // Cells with other minor flags are another group.
  const groups = groupBy(cells, ({ cell: { test, workload, system, environment, faults, words } }) => {
    const flags = words.filter((_, i) => words[i - 1] !== '--seed');
    return JSON.stringify([test, workload, system, environment, faults, flags]);
  });
  return [...groups.values()].map((group) => {
    const { cell } = group[0] as CellOutcome;
    return { texts: [titleOf(cell), cell.environment, faultsOf(cell), countsText(group)], cells: group };
  });
}

function titleOf({ test, workload, system }: Cell): string {
  const what = system === 'register' ? workload : `${workload} on ${system}`;
  return test === undefined || test === workload ? what : `${test}: ${what}`;
}

function faultsOf({ faults, upgrade }: Cell): string {
  return faultsText(faults, upgrade);
}

/** `register on etcd, docker, partition, seed 1`. */
export function cellName(cell: Cell): string {
  return `${titleOf(cell)}, ${cell.environment}, ${faultsOf(cell)}, seed ${cell.seed}`;
}

/** The sentence of the run, and what else explains the state of the cell. */
export function explanationOf({ attempt, state, note, retries }: CellOutcome): readonly string[] {
  return [
    attempt?.sentence ?? state,
    ...(note === undefined ? [] : [note]),
    ...(attempt?.advice === undefined ? [] : [`To get a verdict: ${attempt.advice}`]),
    ...(retries === 0 ? [] : [`${plural(retries, 'earlier attempt')} ended in a harness failure.`]),
  ];
}

export function commandOf({ words }: Cell): string {
  return shellWords(['faultline', ...words]);
}
