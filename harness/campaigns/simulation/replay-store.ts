// `faultline replay` of a simulated store: the same run again, compared call by call. A run from another architecture is rerun by its faults.

import { realpath } from 'node:fs/promises';
import { join } from 'node:path';
import { reportLink } from '../../../reports/text/report-link.ts';
import { singleLine } from '../../../reports/text/safe-text.ts';
import { writeReports } from '../../check/write-reports.ts';
import type { TestPlan } from '../../controller/state/test-plan.ts';
import { exitCodeOf, exitCodes, worstExitCode } from '../../core/exit-codes.ts';
import type { SavedConfig } from '../../plan/config/saved-config.ts';
import { dueEndMs } from '../../plan/faults/main-end.ts';
import { invokedFaultCalls, withFaultCalls } from '../../plan/faults/variations.ts';
import { planConfig } from '../../plan/plan-config.ts';
import { readSavedRun } from '../../run-directory/read-run.ts';
import { hasReport } from '../../run-directory/result-location.ts';
import { openRunDirectory } from '../../run-directory/run-directory.ts';
import { isolationAdvice } from '../../simulator/isolation-advice.ts';
import { readSimulationFacts, type SimulationFacts } from '../../simulator/simulation-facts.ts';
import { onInterrupt } from '../../terminal/interrupt.ts';
import { StatusLine } from '../../terminal/status-line.ts';
import { changedInputs } from './changed-inputs.ts';
import { otherArchitecture } from './other-architecture.ts';
import { areIdentical, areIdenticalUntil, firstDifference, stoppedAtNs } from './run-difference.ts';
import { hasSavedCalls, saveCalls, savedCallsFile } from './saved-calls.ts';
import { secretMaskOf } from './secret-mask.ts';
import { changeRun, checkSimulation, simulateStore } from './simulate-store.ts';
import { makeTraceDirectory } from './trace-directory.ts';

/** `given` is the plan of `config`, the run's test. */
export async function replayStore(recorded: string, given: TestPlan, config: SavedConfig): Promise<number> {
  // The new run takes over the link `latest`.
  const before = await realpath(recorded);
  const whyInexact = await otherArchitecture(before);
  const plan = whyInexact === undefined ? given : await planWithFaultsOf(before, config, given);
  const stopAtNs = whyInexact === undefined ? await stoppedAtNs(before) : undefined;
  const status = new StatusLine();
  const say = (text: string): void => void process.stdout.write(`${singleLine(text)}\n`);
  const interruption = onInterrupt(
    (text) => status.print(text),
    () => {},
    'stopping the simulation',
  );
  await using scratch = await makeTraceDirectory();
  const trace = join(scratch.path, 'calls.txt');
  try {
    const again = await simulateStore({
      trace,
      stopAtNs,
      out: plan.directory,
      plan: plan.summary,
      directory: process.cwd(),
      signal: interruption.signal,
      onLine: (text) => status.show(text),
    });
    status.clear();
    const { folder: directory } = again;
    if (directory === undefined) return again.exitCode;
    await saveCalls(trace, directory, await secretMaskOf(config));
    const isCompared = whyInexact === undefined && !interruption.signal.aborted;
    const isSame =
      isCompared &&
      (await (stopAtNs === undefined
        ? areIdentical(before, directory)
        : areIdenticalUntil(before, directory, stopAtNs)));
    if (isCompared && !isSame) changeRun(directory, () => ({ mayNotRepeat: true }));
    const run = await checkSimulation(directory, plan);
    await writeReports(run, openRunDirectory(directory), (text) => process.stderr.write(`${text}\n`));
    say(run.verdict.sentence);
    if (whyInexact !== undefined) {
      say(
        `This is not an exact replay: ${whyInexact}. The run's faults were injected again, at their recorded times.`,
      );
      if (run.verdict.conclusion !== 'violation')
        say('If it had a violation, "faultline why" tries these faults with more seeds.');
    } else if (!isCompared) {
      say('The replay was interrupted, so it was not compared with the recorded run.');
    } else if (isSame && stopAtNs !== undefined) {
      say(
        `The recorded run was stopped at ${(stopAtNs / 1e9).toFixed(1)} s of the simulation, by Ctrl-C or a campaign's limit, so the replay stopped there too. Their system calls match up to the last full second.`,
      );
    } else if (isSame) {
      say(
        `The replay is identical to the recorded run: all ${again.facts?.calls} system calls match. So do the messages, written files, logs and client operations.`,
      );
    } else {
      say('The replay differs from the recorded run.');
      for (const line of await explainDifference(before, directory)) say(line);
    }
    say(`Report: ${reportLink(directory, hasReport(directory))}`);
    if (run.verdict.conclusion === 'interrupted' && !interruption.signal.aborted) return exitCodes.unknown;
    const code = exitCodeOf(run.verdict.conclusion, interruption.by());
    return isSame || interruption.signal.aborted ? code : worstExitCode([code, exitCodes.unknown]);
  } finally {
    interruption.release();
  }
}

/** The seed alone could choose other faults there, since they depend on what the nodes do. */
async function planWithFaultsOf(recorded: string, config: SavedConfig, plan: TestPlan): Promise<TestPlan> {
  if ((config.faults ?? plan.summary.scenario) !== undefined || plan.faults.length === 0) return plan;
  const { history, plan: summary } = await readSavedRun(recorded);
  // The plan adds the opening lap again, but a list of calls has no first failover.
  const timeLimitMs = dueEndMs(summary, config, history) - (summary.addedWarmUpMs ?? 0);
  const longer = timeLimitMs > summary.timeLimitMs && { timeLimitMs };
  const repeated = withFaultCalls(config, invokedFaultCalls(history));
  return (await planConfig({ ...repeated, ...longer, out: plan.directory })).plan;
}

/** States only what is known: the inputs that changed, what disturbed either run, and where the two part. */
async function explainDifference(before: string, after: string): Promise<readonly string[]> {
  const [old, now] = await Promise.all([readSimulationFacts(before), readSimulationFacts(after)]);
  if (old === undefined || now === undefined)
    return [`The ${old === undefined ? 'recorded run' : 'replay'} was cut short.`];
  const changed = await changedInputs(before, after);
  const changes = changed.length === 0 ? [] : [`Changed since it was recorded: ${changed.join('; ')}.`];
  // The traces of two models are not comparable.
  if (old.model !== now.model) return changes;
  const advice = isolationAdvice(now);
  const causes = [
    ...changes,
    ...disturbancesOf('recorded run', old),
    ...disturbancesOf('replay', now),
    ...(advice === undefined ? [] : [`${advice}.`]),
  ];
  return [
    ...(causes.length === 0 ? ['None of the recorded inputs has changed.'] : causes),
    `First difference: ${await firstDifference(before, after)}`,
    ...(hasSavedCalls(before) ? [`Traces: ${savedCallsFile(before)} and ${savedCallsFile(after)}`] : []),
  ];
}

function disturbancesOf(name: string, facts: SimulationFacts): readonly string[] {
  return [
    facts.loopOn !== undefined &&
      `In the ${name}, a loop on ${facts.loopOn} was interrupted after 10 s of real time.`,
    facts.signaled && `The ${name} was stopped by Ctrl-C, a signal or a CPU limit.`,
    !facts.fixedAddresses && `The ${name} had random memory addresses.`,
  ].filter((line) => line !== false);
}
