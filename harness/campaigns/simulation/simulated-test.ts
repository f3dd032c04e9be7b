// `faultline test … --env sim` with a store that is not built in.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { resultsJson } from '../../../reports/files/results-json.ts';
import { writeReports } from '../../check/write-reports.ts';
import type { SimulationFacts } from '../../environments/simulator/launch.ts';
import { defaults, type TestArguments } from '../../plan/flags/test-options.ts';
import type { PlannedTest } from '../../plan/plan-config.ts';
import { exitCodeOf } from '../../run/exit-codes.ts';
import type { TestRun } from '../../run/finished-run.ts';
import { withLeaders } from '../../run/run-directory/read-leaders.ts';
import { openRunDirectory } from '../../run/run-directory/run-directory.ts';
import { onInterrupt } from '../../terminal/interrupt.ts';
import { printVerdict } from '../../terminal/print-verdict.ts';
import { logSimulatedFaults } from '../../terminal/progress.ts';
import { StatusLine } from '../../terminal/status-line.ts';
import { isLive } from '../../terminal/terminal.ts';
import { saveCalls } from './saved-calls.ts';
import { changeRun, checkSimulation, type RecordedSimulation, simulateStore } from './simulate-store.ts';

/** How many times a violation is rerun before it is called reproducible. */
const repetitions = 3;

export async function simulatedTest(
  args: TestArguments,
  { plan }: PlannedTest,
  { repeats }: { readonly repeats: boolean },
): Promise<number> {
  const status = new StatusLine();
  const interruption = onInterrupt(
    (text) => status.print(text),
    () => {},
  );
  const simulate = (
    out: string,
    onLine: (text: string) => void,
    trace?: string,
  ): Promise<RecordedSimulation> =>
    simulateStore({
      ...(trace !== undefined && { trace }),
      out,
      onLine,
      plan: plan.summary,
      directory: process.cwd(),
      signal: interruption.signal,
    });
  try {
    const {
      folder: directory,
      facts,
      exitCode,
    } = await simulate(plan.directory, (text) => status.show(text));
    status.clear();
    if (directory === undefined) return exitCode;
    let run = await checkSimulation(directory, plan);
    // With --verbose, the simulation has logged its faults itself.
    if (!args.verbose && !isLive(process.stderr)) logSimulatedFaults(run, status.print);
    if (
      repeats &&
      run.verdict.conclusion === 'violation' &&
      facts !== undefined &&
      !interruption.signal.aborted
    ) {
      status.wait(`found a violation; repeating the run ${repetitions} times …`);
      const equal = await countEqual(facts, async (out, round) => {
        const trace = join(out, 'calls.txt');
        const again = await simulate(out, () => {}, round === 1 ? trace : undefined);
        if (round === 1 && again.facts?.hash === facts.hash) await saveCalls(trace, directory);
        return again.facts;
      });
      status.clear();
      const notes = [...(run.notes ?? []), repetitionNote(equal)];
      changeRun(directory, () => ({ notes }));
      run = { ...run, notes };
    }
    await writeReports(run, openRunDirectory(directory), (text) => process.stderr.write(`${text}\n`));
    print(await withLeaders(run, directory), directory, args);
    return exitCodeOf(run.verdict.conclusion, interruption.by());
  } finally {
    interruption.release();
  }
}

/** How many reruns were identical, system call by system call. They run concurrently, since each uses one CPU. */
async function countEqual(
  { hash }: SimulationFacts,
  repeat: (out: string, round: number) => Promise<SimulationFacts | undefined>,
): Promise<number> {
  const out = await mkdtemp(join(tmpdir(), 'faultline-repeat-'));
  try {
    const rounds = Array.from({ length: repetitions }, (_, i) => repeat(join(out, String(i)), i + 1));
    // The directory stays until all have ended.
    await Promise.allSettled(rounds);
    return (await Promise.all(rounds)).filter((facts) => facts?.hash === hash).length;
  } finally {
    await rm(out, { recursive: true, force: true });
  }
}

function repetitionNote(equal: number): string {
  const counted = `repeats: ${equal} of ${repetitions}`;
  if (equal === repetitions)
    return `${counted}. The same seed produced an identical run, down to each system call`;
  return `${counted}. The other runs differed; "faultline replay" shows the first difference`;
}

function print(run: TestRun, directory: string, { json, out, verbose }: TestArguments): void {
  if (json) process.stdout.write(resultsJson(run));
  else printVerdict(run, { directory, isLatest: out === defaults.out, isVerbose: verbose });
}
