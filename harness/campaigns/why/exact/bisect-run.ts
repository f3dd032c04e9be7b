// `faultline why --bisect`: finds the point of no return of a minimal run, and adds it to the run's report.

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { momentText } from '../../../../checkers/time-text.ts';
import { pointOfNoReturnText, shownPeriod } from '../../../../reports/model/cause/point-of-no-return.ts';
import { nanosPerMs } from '../../../core/time/clock.ts';
import { pointOfNoReturnFile, type Reruns } from '../../../run-directory/point-of-no-return.ts';
import { reproduces } from '../../runner/attempt.ts';
import { violationsIn } from '../../runner/run-violation.ts';
import { defaultJobs } from '../../runner/test-runner.ts';
import { hasSavedCalls } from '../../simulation/saved-calls.ts';
import { outcomeText } from '../execute-rerun.ts';
import { writeReportsOf } from '../save-cause.ts';
import { configOf, pinnedConfig } from '../schedule.ts';
import type { MinimalRun } from './explain-run.ts';
import { sampleReruns } from './sample-reruns.ts';
import type { SearchOptions } from './search-exact-run.ts';
import { windowEvents } from './window-events.ts';

/** The cost of the bisection, in trials. */
const maxTrials = 40;
/** Errors in a row after which no more reruns are sampled. */
const maxErrors = 3;

/** Resolves to the result in words. */
export async function bisectRun(minimal: MinimalRun, options: SearchOptions): Promise<string> {
  const { directory, run } = minimal;
  const reruns = await findPointOfNoReturn(minimal, options);
  await options.rerunner.discardAllBut(directory);
  if (reruns.samples.length > 0) {
    const period = shownPeriod(reruns);
    const events =
      period === undefined ? { events: [], omittedEvents: 0 } : await windowEvents(directory, run, period);
    const saved = { format: 1, ...reruns, isTraced: hasSavedCalls(directory), ...events };
    await writeFile(join(directory, pointOfNoReturnFile), `${JSON.stringify(saved)}\n`);
    await writeReportsOf(minimal);
  }
  return pointOfNoReturnText(reruns);
}

function findPointOfNoReturn(
  { schedule, run: { history }, violation, fromMs }: MinimalRun,
  { config, plan, rerunner, onStep }: SearchOptions,
): Promise<Reruns> {
  const culpritMs = violation.counterexample && history.time(violation.counterexample.culprit) / nanosPerMs;
  const pinned = pinnedConfig(config, plan);
  const budget = rerunner.trials + maxTrials;
  let errors = 0;
  return sampleReruns({
    schedule,
    provenMs: violation.atMs ?? history.time(history.length - 1) / nanosPerMs,
    hintsMs: [fromMs, culpritMs].filter((ms) => ms !== undefined),
    jobs: defaultJobs(plan.environment.name),
    runsLeft: () => (errors >= maxErrors || plan.script?.replaces === 'run' ? 0 : rerunner.runsLeft(budget)),
    async fails(varied) {
      const rerun = await rerunner.run(configOf(pinned, varied));
      errors = rerun.outcome === 'error' ? errors + 1 : 0;
      if (rerun.outcome === 'error') onStep(outcomeText(rerun));
      if (rerun.outcome !== 'violation') return rerun.outcome === 'no violation' ? false : undefined;
      await rerunner.discard(rerun.directory);
      return violationsIn(rerun.run).some((found) => reproduces(violation, found));
    },
    onSample: ({ atMs, runs, failures }, omitsLaterFaults) =>
      onStep(
        `new seed${omitsLaterFaults ? ' and no new faults' : ''} from ${momentText(atMs * nanosPerMs)}: ${failures} of ${runs} fail`,
      ),
  });
}
