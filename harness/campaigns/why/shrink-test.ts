// `faultline test … --faults RUN --shrink`: only the stage of `faultline why` that removes faults, with this command's flags
// rather than the run's. Real clusters answer differently each time, so each schedule gets several tries.

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { plural } from '../../../checkers/plural.ts';
import { shadedSpans, spanText } from '../../../reports/model/faults/fault-history.ts';
import { firstClauseOf } from '../../../reports/model/verdict/sentence-parts.ts';
import { reportLink } from '../../../reports/text/report-link.ts';
import { writeReports } from '../../check/write-reports.ts';
import { exitCodeOf, exitCodes } from '../../core/exit-codes.ts';
import { shellWords } from '../../core/process/shell-words.ts';
import { parseSavedConfig, without } from '../../plan/config/saved-config.ts';
import type { FaultRecording } from '../../plan/faults/fault-recording.ts';
import { integerInRange } from '../../plan/flags/flag-values.ts';
import type { TestArguments } from '../../plan/flags/test-options.ts';
import type { PlannedTest } from '../../plan/plan-config.ts';
import { hasReport } from '../../run-directory/result-location.ts';
import { openRunDirectory } from '../../run-directory/run-directory.ts';
import { createSeriesDirectory } from '../../run-directory/series-directory.ts';
import { onInterrupt } from '../../terminal/interrupt.ts';
import { print } from '../../terminal/runnable-commands.ts';
import { StatusLine } from '../../terminal/status-line.ts';
import { namesWrongResult } from '../../verdict/signatures.ts';
import { attemptOf, outcomeOf, reproducesKinds } from '../runner/attempt.ts';
import { countFaults, faultCountText } from './fault-count.ts';
import {
  defaultTries,
  describeMisses,
  type FailingVariant,
  prepareRepeat,
  type RetryOptions,
  retry,
} from './inexact/retry.ts';
import { removeFaults } from './minimize-run.ts';
import { Rerunner } from './rerunner.ts';
import { type Schedule, toRecording, toSchedule } from './schedule.ts';

export async function shrinkTest(args: TestArguments, planned: PlannedTest): Promise<number> {
  const { plan } = planned;
  const tries = integerInRange('repeat', args.repeat ?? defaultTries, 1, 1000);
  const all = planned.recording as FaultRecording;
  const directory = await createSeriesDirectory(args.out, 'thin', new Date());
  const status = new StatusLine();
  const whole = toSchedule(all);
  const count = plural(countFaults(whole.injections), 'fault');
  status.print(`${count}, up to ${plural(tries, 'run')} per schedule, in ${directory}`);
  using interruption = onInterrupt(status.print, () => {}, 'stopping the current run');
  const { signal } = interruption;
  const kinds = await kindsIn(args.faults ?? '');
  // Only the wrong results count if there are any, so another kind must not end a rerun before them.
  const failFast = kinds.every(namesWrongResult) || !kinds.some(namesWrongResult);
  await using rerunner = new Rerunner({ directory, plan, signal, deadline: Infinity });
  // With the seed of a simulated store's run, the plan has that run's calls in place of `faults`.
  const unscheduled = without(
    parseSavedConfig(plan.summary.config),
    'faults',
    'faultCalls',
    'nemesis',
    'timeLimitMs',
  );
  const config = without(unscheduled, 'seed', 'failFast');
  const options: RetryOptions = {
    rerunner,
    plan: plan.summary,
    hasViolation: (run) => reproducesKinds(outcomeOf(run), kinds),
  };
  let hadError = false;
  const attempt = async (schedule: Schedule, step: string): Promise<FailingVariant | undefined> => {
    const recording = toRecording(schedule, all);
    const variant = {
      schedule,
      recording,
      config: { ...config, faults: await rerunner.saveVariant(recording) },
    };
    const { failure, runs, misses } = await retry(variant, { tries, enough: 1, failFast }, options);
    hadError ||= misses.some(({ outcome }) => outcome === 'error');
    const outcome = failure ? `reproduced: ${firstClauseOf(failure.run.verdict)}` : describeMisses(misses);
    status.print(`${step}: ${outcome} (${plural(runs, 'run')})`);
    return failure;
  };
  const first = await attempt(whole, faultCountText(whole.injections));
  if (first === undefined) {
    print(
      `The violation did not reproduce in ${plural(rerunner.finishedRuns, 'run')}; allow more runs with --repeat`,
    );
    if (signal.aborted) return exitCodeOf('interrupted', interruption.by());
    return hadError ? exitCodes.harnessFailure : exitCodes.unknown;
  }
  const smallest = await removeFaults(first, { attempt, isExact: false, hasBudget: () => !signal.aborted });
  // The rerun of a simulated store writes no reports.
  if (!hasReport(smallest.directory))
    await writeReports(smallest.run, openRunDirectory(smallest.directory), status.print);
  printResult(smallest, count, await prepareRepeat(smallest, directory));
  return exitCodes.violation;
}

/** `count` is the original number of faults, in words. `command` repeats the result. */
function printResult(
  { schedule, run, directory }: FailingVariant,
  count: string,
  command: readonly string[],
): void {
  const left = schedule.injections;
  const share = countFaults(left) === 0 ? faultCountText(left) : `${countFaults(left)} of ${count}`;
  print(
    [
      left.length === 0
        ? 'The violation reproduced without faults'
        : `The violation reproduced with ${share}:`,
      ...shadedSpans(run.history, run.plan.faults).map((span) => `  ${spanText(span)}`),
      run.verdict.sentence,
      `Report:  ${reportLink(directory, hasReport(directory))}`,
      `Repeat:  ${shellWords(['faultline', ...command])}`,
    ].join('\n'),
  );
}

/**
 * The kinds of violation in the run that `--faults` names. A schedule file has none, so assume wrong results, the most
 * common kind.
 */
async function kindsIn(directory: string): Promise<readonly string[]> {
  const results = await readFile(join(directory, 'results.json'), 'utf8').catch(() => undefined);
  const violations = results === undefined ? [] : attemptOf(results, directory, 0).violations;
  return violations.length === 0 ? ['other'] : violations.map(({ shape = 'other' }) => shape);
}
