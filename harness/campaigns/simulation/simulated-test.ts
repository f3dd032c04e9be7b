// `faultline test … --env sim` with a store that is not built in.

import { resultsJson } from '../../../reports/files/results-json.ts';
import { reproducibleNote } from '../../../reports/model/verdict/run-remarks.ts';
import { withNodeEvidence } from '../../check/with-node-evidence.ts';
import { writeReports } from '../../check/write-reports.ts';
import { exitCodeOf, exitCodes } from '../../core/exit-codes.ts';
import { noteViolation } from '../../core/process/exit-guard.ts';
import { adds } from '../../facts/additions.ts';
import { defaults, type TestArguments } from '../../plan/flags/test-options.ts';
import type { PlannedTest } from '../../plan/plan-config.ts';
import type { TestRun } from '../../run-directory/finished-run.ts';
import { locationOf } from '../../run-directory/result-location.ts';
import { openRunDirectory } from '../../run-directory/run-directory.ts';
import type { Activity } from '../../terminal/activity-file.ts';
import { heartbeat } from '../../terminal/heartbeat.ts';
import { onInterrupt } from '../../terminal/interrupt.ts';
import { printVerdict } from '../../terminal/print-verdict.ts';
import { logSimulatedFaults } from '../../terminal/progress.ts';
import { checkLabel } from '../../terminal/run-status.ts';
import { StatusLine } from '../../terminal/status-line.ts';
import { isLive } from '../../terminal/terminal.ts';
import { keepRerun, rerunCold, simulateTraced, type TracedSimulation } from './reruns.ts';
import { areIdentical } from './run-difference.ts';
import { changeRun, checkSimulation, type StoreSimulation } from './simulate-store.ts';
import { makeTraceDirectory } from './trace-directory.ts';

/** Their trace takes about 20 MB. */
const maxCallsOfValidTrace = 2_000_000;

export async function simulatedTest(
  args: TestArguments,
  { plan }: PlannedTest,
  { repeats, isWarm = false }: { readonly repeats: boolean } & Pick<StoreSimulation, 'isWarm'>,
): Promise<number> {
  const status = new StatusLine();
  const interruption = onInterrupt(
    (text) => status.print(text),
    () => {},
  );
  await using scratch = await makeTraceDirectory();
  const common = { plan: plan.summary, directory: process.cwd(), signal: interruption.signal };
  let activity: Activity = () => undefined;
  // The simulation prints its progress by virtual time, which stands almost still while a large store starts.
  using beat = heartbeat((elapsed) => status.show(`${activity() ?? 'simulating'} … ${elapsed}`));
  try {
    const recorded = await simulateTraced(scratch.path, {
      ...common,
      out: plan.directory,
      isWarm,
      onLine: (text) => (text.startsWith('faultline: ') ? status.print(text) : status.show(text)),
      onActivity(next) {
        activity = next;
      },
    });
    const { folder: directory, facts, exitCode } = recorded;
    status.clear();
    if (directory === undefined || exitCode === exitCodes.usage) return exitCode;
    activity = () => checkLabel;
    let run = await checkSimulation(directory, plan);
    if (run.verdict.conclusion === 'violation') noteViolation();
    if (run.verdict.conclusion !== 'valid' || (facts?.calls ?? 0) <= maxCallsOfValidTrace)
      await recorded.saveCalls();
    // With --verbose, the simulation has logged its faults itself.
    if (!args.verbose && !isLive(process.stderr)) logSimulatedFaults(run, status.print);
    if (
      repeats &&
      adds(plan.summary, 'rerun') &&
      run.verdict.conclusion === 'violation' &&
      facts !== undefined &&
      !interruption.signal.aborted
    ) {
      activity = () => 'found a violation; repeating the run';
      status.wait(`${activity()} …`);
      const added = await repeatRun(recorded, directory, scratch.path, common);
      status.clear();
      const members = { ...added, notes: [...(run.notes ?? []), ...added.notes] };
      changeRun(directory, () => members);
      run = { ...run, ...members };
    }
    activity = () => 'writing the reports';
    await writeReports(run, openRunDirectory(directory), status.print);
    beat[Symbol.dispose]();
    status.clear();
    print(await withNodeEvidence(run, directory), directory, args);
    return exitCodeOf(run.verdict.conclusion, interruption.by());
  } finally {
    interruption.release();
  }
}

/** Reruns a violation, as a campaign does. Returns what that adds to the run's description. */
async function repeatRun(
  recorded: TracedSimulation,
  directory: string,
  scratch: string,
  simulation: Pick<StoreSimulation, 'plan' | 'directory' | 'signal'>,
): Promise<{ readonly notes: readonly string[]; readonly mayNotRepeat?: true }> {
  const rerun = await rerunCold(scratch, {
    ...simulation,
    out: scratch,
    isRepetition: true,
    onLine: () => {},
  });
  if (rerun === undefined || simulation.signal.aborted)
    return { notes: ['not repeated: the rerun did not finish, so it was not compared'] };
  if (await areIdentical(directory, rerun.folder)) return { notes: [reproducibleNote] };
  return { notes: [await keepRerun({ ...recorded, folder: directory }, rerun)], mayNotRepeat: true };
}

function print(run: TestRun, directory: string, { json, out, verbose }: TestArguments): void {
  if (json) process.stdout.write(resultsJson(run, locationOf(directory)));
  else printVerdict(run, { directory, isLatest: out === defaults.out, isVerbose: verbose });
}
