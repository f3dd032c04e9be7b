// Runs the cells of a gate, several at the same time, within a budget. Only failures of the harness are tried again.

import { traitsOf } from '../../core/environment-traits.ts';
import type { Attempt, Cell, CellResult, Gate } from './gate.ts';

export interface Schedule {
  readonly jobs: number;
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
    const left = schedule.budgetMs - schedule.now();
    const at = waiting.findIndex((cell) => expectedMs(cell, finished) <= left);
    if (at === -1 && waiting.length > 0) ended = 'budget';
    return at === -1 ? undefined : waiting.splice(at, 1)[0];
  };
  const work = async (): Promise<void> => {
    for (let cell = next(); cell !== undefined; cell = next()) {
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
      else if (onResult(cell, { attempts })) ended ??= 'failure';
    }
  };
  await Promise.all(Array.from({ length: schedule.jobs }, work));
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
