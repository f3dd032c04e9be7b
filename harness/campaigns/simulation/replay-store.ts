// `faultline replay` of a simulated store: the same run again, compared call by call. A run from another architecture is rerun by its faults.

import { mkdtemp, realpath, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { singleLine } from '../../../reports/text/safe-text.ts';
import { writeReports } from '../../check/write-reports.ts';
import { isolationAdvice } from '../../environments/simulator/isolation-advice.ts';
import { readSimulationFacts, type SimulationFacts } from '../../environments/simulator/launch.ts';
import type { SavedConfig } from '../../plan/config/saved-config.ts';
import { invokedFaultCalls, withFaultCalls } from '../../plan/faults/variations.ts';
import { planConfig } from '../../plan/plan-config.ts';
import { exitCodeOf, exitCodes, worstExitCode } from '../../run/exit-codes.ts';
import { readSavedRun } from '../../run/run-directory/read-run.ts';
import { openRunDirectory } from '../../run/run-directory/run-directory.ts';
import type { TestPlan } from '../../run/test-plan.ts';
import { onInterrupt } from '../../terminal/interrupt.ts';
import { StatusLine } from '../../terminal/status-line.ts';
import { changedInputs } from './changed-inputs.ts';
import { otherArchitecture } from './other-architecture.ts';
import { firstDifference } from './saved-calls.ts';
import { checkSimulation, simulateStore } from './simulate-store.ts';
import { changedImages } from './store-images.ts';

/** `given` is the plan of `config`, the run's test. */
export async function replayStore(recorded: string, given: TestPlan, config: SavedConfig): Promise<number> {
  // The new run takes over the link `latest`.
  const before = await realpath(recorded);
  const facts = await readSimulationFacts(before);
  const whyInexact = await otherArchitecture(before);
  const plan = whyInexact === undefined ? given : await planWithFaultsOf(before, config, given);
  const status = new StatusLine();
  const say = (text: string): void => void process.stdout.write(`${singleLine(text)}\n`);
  const interruption = onInterrupt(
    (text) => status.print(text),
    () => {},
    'stopping the simulation',
  );
  const place = await mkdtemp(join(tmpdir(), 'faultline-replay-'));
  const trace = join(place, 'calls.txt');
  try {
    const again = await simulateStore({
      trace,
      out: plan.directory,
      plan: plan.summary,
      directory: process.cwd(),
      signal: interruption.signal,
      onLine: (text) => status.show(text),
    });
    status.clear();
    const { folder: directory } = again;
    if (directory === undefined) return again.exitCode;
    const run = await checkSimulation(directory, plan);
    await writeReports(run, openRunDirectory(directory), (text) => process.stderr.write(`${text}\n`));
    const isSame = whyInexact === undefined && facts !== undefined && facts.hash === again.facts?.hash;
    say(run.verdict.sentence);
    if (whyInexact !== undefined) {
      say(
        `This is not an exact replay: ${whyInexact}. The run's faults were injected again, at their recorded times.`,
      );
      if (run.verdict.conclusion !== 'violation')
        say('If it had a violation, "faultline why" tries these faults with more seeds.');
    } else if (isSame) {
      say(`The replay is identical to the recorded run: all ${facts.calls} system calls match.`);
    } else {
      say('The replay differs from the recorded run.');
      for (const line of await explainDifference(before, directory, trace)) say(line);
    }
    say(`Report: ${directory}/report.html`);
    const code = exitCodeOf(run.verdict.conclusion, interruption.by());
    return isSame ? code : worstExitCode([code, exitCodes.unknown]);
  } finally {
    interruption.release();
    await rm(place, { recursive: true, force: true });
  }
}

/** The seed alone could choose other faults there, since they depend on what the nodes do. */
async function planWithFaultsOf(recorded: string, config: SavedConfig, plan: TestPlan): Promise<TestPlan> {
  if (config.faults !== undefined || plan.faults.length === 0) return plan;
  const calls = invokedFaultCalls((await readSavedRun(recorded)).history);
  return (await planConfig({ ...withFaultCalls(config, calls), out: plan.directory })).plan;
}

/** Names the inputs that changed. Only if none did, the first system call that differs is the best clue. */
async function explainDifference(before: string, after: string, trace: string): Promise<readonly string[]> {
  const [old, now] = await Promise.all([readSimulationFacts(before), readSimulationFacts(after)]);
  if (old === undefined || now === undefined) return ['One of the two runs was cut short.'];
  const changed = [...(await changedInputs(before, after)), ...changedImages(old.images, now.images)];
  const advice = isolationAdvice(now);
  const lines = changed.length === 0 ? [] : [`Changed since it was recorded: ${changed.join('; ')}.`];
  if (old.model !== now.model) return lines;
  if (advice !== undefined) lines.push(`${advice}.`);
  if (!old.repeatable) lines.push('The recorded run was interrupted, or had random memory addresses.');
  const call = lines.length === 0 ? await firstDifference(before, trace) : undefined;
  return [
    ...(lines.length === 0
      ? ['No recorded input has changed, so a node or the adapter may read another file.']
      : lines),
    `First difference: ${call ?? secondOfDifference(old, now)}`,
  ];
}

function secondOfDifference(before: SimulationFacts, after: SimulationFacts): string {
  const at = before.checkpoints.findIndex(({ hash }, i) => hash !== after.checkpoints[i]?.hash);
  // If all are equal, the difference comes after the last one.
  const from = before.checkpoints.slice(0, at < 0 ? undefined : at).at(-1)?.ms ?? 0;
  return `after ${(from / 1000).toFixed(1)} simulated seconds`;
}
