// Runs the cells of a gate, several at the same time, within a budget. Only failures of the harness are tried again.

import { traitsOf } from '../../core/environment-traits.ts';
import { forEachConcurrently } from '../../core/workers/concurrently.ts';
import { type Attempt } from '../runner/attempt.ts';
import type { Cell, CellResult, Gate } from './gate.ts';

export interface Schedule {
  /** How many cells run at the same time, given their environment. */
  readonly jobsIn: (environment: string) => number;
  readonly budgetMs: number;
  /** How often a cell whose harness failed is run again. */
  readonly retries: number;
  readonly signal: AbortSignal;
  /** Milliseconds since the start. */
  readonly now: () => number;
}

export interface CellRunner {
  readonly run: (cell: Cell) => Promise<Attempt>;
  /** Asked before a cell runs; absent: all are needed. */
  readonly isNeedless?: (cell: Cell) => boolean;
  /** Returns whether the gate ends here. */
  readonly onResult: (cell: Cell, result: CellResult) => boolean;
}

/** Resolves to the reason for cells without a result. */
export async function runCells(
  cells: readonly Cell[],
  schedule: Schedule,
  { run, isNeedless = () => false, onResult }: CellRunner,
): Promise<Gate['ended']> {
  const waiting = [...cells];
  const finished: { readonly cell: Cell; readonly ms: number }[] = [];
  let ended: Gate['ended'];

  const next = (): Cell | undefined => {
    if (schedule.signal.aborted) ended = 'interrupted';
    if (ended === 'interrupted' || ended === 'failure') return undefined;
    while (waiting[0] !== undefined && isNeedless(waiting[0])) waiting.shift();
    const leftMs = schedule.budgetMs - schedule.now();
    const cell = waiting.find((each) => expectedMs(each, finished) <= leftMs);
    ended = cell === undefined && waiting.length > 0 ? 'budget' : undefined;
    return cell;
  };
  /** The next cells, up to the first one that needs another number of jobs. */
  function* batch(jobs: number): Generator<Cell> {
    for (let cell = next(); cell !== undefined && schedule.jobsIn(cell.environment) === jobs; cell = next()) {
      waiting.splice(waiting.indexOf(cell), 1);
      yield cell;
    }
  }
  const runWithRetries = async (cell: Cell): Promise<void> => {
    const attempts: Attempt[] = [];
    do attempts.push(await run(cell));
    while (
      attempts.at(-1)?.conclusion === 'harness-failure' &&
      attempts.length <= schedule.retries &&
      !schedule.signal.aborted
    );
    finished.push({ cell, ms: attempts.reduce((sum, { ms }) => sum + ms, 0) });
    // An interrupted cell runs again when the gate is continued.
    if (attempts.at(-1)?.conclusion === 'interrupted') ended = 'interrupted';
    else if (onResult(cell, { attempts })) ended = ended === 'interrupted' ? ended : 'failure';
  };
  for (let first = next(); first !== undefined; first = next()) {
    const jobs = schedule.jobsIn(first.environment);
    await forEachConcurrently(batch(jobs), jobs, runWithRetries);
  }
  return ended;
}

/** The longest time of a similar cell, or the time limit of the first one, which passes faster in the simulator. */
function expectedMs(
  { workload, environment, timeLimitMs }: Cell,
  finished: readonly { readonly cell: Cell; readonly ms: number }[],
): number {
  const similar = finished.filter(
    ({ cell }) =>
      cell.workload === workload && cell.environment === environment && cell.timeLimitMs >= timeLimitMs,
  );
  if (similar.length > 0) return Math.max(...similar.map(({ ms }) => ms));
  return traitsOf(environment).hasVirtualTime ? 0 : timeLimitMs;
}
