// `faultline replay` of a simulated store: the same run again, compared call by call.

import { mkdtemp, realpath, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeReports } from '../../check/write-reports.ts';
import { readSimulationFacts, type SimulationFacts } from '../../environments/simulator/launch.ts';
import { exitCodeOf, exitCodes, worstExitCode } from '../../run/exit-codes.ts';
import { openRunDirectory } from '../../run/run-directory/run-directory.ts';
import type { TestPlan } from '../../run/test-plan.ts';
import { onInterrupt } from '../../terminal/interrupt.ts';
import { StatusLine } from '../../terminal/status-line.ts';
import { containerAdvice } from './container-advice.ts';
import { changedInputs } from './input-files.ts';
import { firstDifference } from './saved-calls.ts';
import { checkSimulation, simulateStore } from './simulate-store.ts';

export async function replayStore(recorded: string, plan: TestPlan): Promise<number> {
  // The new run takes over the link `latest`.
  const before = await realpath(recorded);
  const facts = await readSimulationFacts(before);
  const status = new StatusLine();
  const say = (text: string): void => void process.stdout.write(`${text}\n`);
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
      directory: facts?.directory ?? process.cwd(),
      signal: interruption.signal,
      onLine: (text) => status.show(text),
    });
    status.clear();
    const { folder: directory } = again;
    if (directory === undefined) return again.exitCode;
    const run = await checkSimulation(directory, plan);
    await writeReports(run, openRunDirectory(directory), (text) => process.stderr.write(`${text}\n`));
    const isSame = facts !== undefined && facts.hash === again.facts?.hash;
    say(run.verdict.sentence);
    say(
      isSame
        ? `The replay is identical to the recorded run: all ${facts.calls} system calls match.`
        : 'The replay differs from the recorded run.',
    );
    const changed = isSame ? [] : await changedInputs(before, directory);
    if (changed.length > 0) say(`Changed since it was recorded: ${changed.join(', ')}`);
    if (!isSame)
      say(
        `First difference: ${(await firstDifference(before, trace)) ?? secondOfDifference(facts, again.facts)}`,
      );
    const advice =
      isSame || changed.length > 0 || again.facts === undefined ? undefined : containerAdvice(again.facts);
    if (advice !== undefined) say(`${advice}.`);
    say(`Report: ${directory}/report.html`);
    const code = exitCodeOf(run.verdict.conclusion, interruption.by());
    return isSame ? code : worstExitCode([code, exitCodes.unknown]);
  } finally {
    interruption.release();
    await rm(place, { recursive: true, force: true });
  }
}

/** Runs without saved calls have a hash for each second. */
function secondOfDifference(before?: SimulationFacts, after?: SimulationFacts): string {
  if (before === undefined || after === undefined) return 'one of the two runs was cut short';
  const at = before.checkpoints.findIndex(({ hash }, i) => hash !== after.checkpoints[i]?.hash);
  // If all are equal, the difference comes after the last one.
  const from = before.checkpoints.slice(0, at < 0 ? undefined : at).at(-1)?.ms ?? 0;
  return `after ${(from / 1000).toFixed(1)} simulated seconds`;
}
