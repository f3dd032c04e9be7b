// Runs a planned gate, or the rest of it, and keeps its folder up to date.

import { type Attempt } from '../runner/attempt.ts';
import { defaultJobs, TestRunner } from '../runner/test-runner.ts';
import { type CellOutcome, cellOutcome, concludeGate, type GateVerdict, shardOf } from './conclude-gate.ts';
import type { CellResult, Gate } from './gate.ts';
import { writeGate } from './gate-folder.ts';
import { runCells, type Schedule } from './run-cells.ts';
import { writeGateReports } from './write-gate-reports.ts';

export interface GateRun extends Omit<Schedule, 'now' | 'jobsIn'> {
  /** Undefined: the default of each cell's environment. */
  readonly jobs?: number | undefined;
  /** End at the first cell that does not pass. */
  readonly untilFailure: boolean;
  /** After each cell: how many of how many have a result. */
  readonly onCell: (checked: CellOutcome, done: number, all: number) => void;
}

export function today(): string {
  return new Date().toISOString().slice(0, 10);
}

/** Cells that have a result are not run again, unless their harness failed. */
export async function runGate(planned: Gate, folder: string, run: GateRun): Promise<GateVerdict> {
  const { ended: _ended, verdict: _verdict, ...started } = planned;
  const results: Record<string, CellResult> = { ...planned.results };
  const earlier = (name: string): readonly Attempt[] => results[name]?.attempts ?? [];
  const gate = (): Gate => ({ ...started, results });
  writeGate(folder, gate());
  const cells = shardOf(planned);
  await using runner = new TestRunner();
  const begun = performance.now();
  const ended = await runCells(
    cells.filter(({ name }) => {
      const last = earlier(name).at(-1);
      return last === undefined || last.conclusion === 'harness-failure';
    }),
    {
      ...run,
      jobsIn: (environment) => run.jobs ?? defaultJobs(environment),
      now: () => performance.now() - begun,
    },
    {
      run: (cell) => runner.run(cell, folder, run.signal),
      // One failure is enough.
      isNeedless: ({ finding }) =>
        finding !== undefined &&
        cells.some(
          (each) =>
            each.finding?.name === finding.name && earlier(each.name).at(-1)?.conclusion === 'violation',
        ),
      onResult(cell, result) {
        results[cell.name] = { attempts: [...earlier(cell.name), ...result.attempts] };
        writeGate(folder, gate());
        const checked = cellOutcome(cell, gate(), today());
        run.onCell(checked, Object.keys(results).length, cells.length);
        return run.untilFailure && checked.state !== 'valid' && checked.state !== 'expected';
      },
    },
  );
  const finished: Gate = { ...gate(), ...(ended === undefined ? {} : { ended }) };
  return closeGate(finished, folder);
}

/** Writes the verdict and the reports. */
export function closeGate(gate: Gate, folder: string): GateVerdict {
  const verdict = concludeGate(gate, today());
  const { conclusion, sentence } = verdict;
  writeGate(folder, { ...gate, verdict: { conclusion, sentence } });
  writeGateReports(gate, verdict, folder);
  return verdict;
}
