// `faultline test … --faults RUN --shrink`: only the first step of `faultline why`, with this command's flags rather than the
// run's. Real clusters answer differently each time, so each schedule gets several tries.

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { plural } from '../../../checkers/plural.ts';
import { shadedSpans, spanText } from '../../../reports/model/faults/fault-history.ts';
import { firstClauseOf } from '../../../reports/model/verdict/sentence-parts.ts';
import { reportLink } from '../../../reports/text/report-link.ts';
import { shortened } from '../../../reports/text/safe-text.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { exitCodeOf, exitCodes } from '../../core/exit-codes.ts';
import { shellWords } from '../../core/process/shell-words.ts';
import { parseSavedConfig, without } from '../../plan/config/saved-config.ts';
import { type FaultRecording, recordedInjections } from '../../plan/faults/fault-recording.ts';
import { integerInRange } from '../../plan/flags/flag-values.ts';
import type { TestArguments } from '../../plan/flags/test-options.ts';
import type { PlannedTest } from '../../plan/plan-config.ts';
import { readSavedRun } from '../../run-directory/read-run.ts';
import { hasReport } from '../../run-directory/result-location.ts';
import { createSeriesDirectory } from '../../run-directory/series-directory.ts';
import { onInterrupt } from '../../terminal/interrupt.ts';
import { print } from '../../terminal/runnable-commands.ts';
import { StatusLine } from '../../terminal/status-line.ts';
import { namesWrongResult } from '../../verdict/signatures.ts';
import { attemptOf, reproducesKinds } from '../runner/attempt.ts';
import { countFaults, faultCountText } from './fault-count.ts';
import { neededFaults } from './shrink-faults.ts';
import { type Shown, TrialRuns } from './trial-runs.ts';

const DEFAULT_TRIES = 3;

export async function shrinkTest(args: TestArguments, { plan, recording }: PlannedTest): Promise<number> {
  const tries = integerInRange('repeat', args.repeat ?? DEFAULT_TRIES, 1, 1000);
  const all = recording as FaultRecording;
  const directory = await createSeriesDirectory(args.out, 'thin', new Date());
  const status = new StatusLine();
  const count = plural(countFaults(recordedInjections(all)), 'fault');
  status.print(`${count}, up to ${plural(tries, 'run')} per schedule, in ${directory}`);
  using interruption = onInterrupt(status.print, () => {}, 'stopping the current run');
  const { signal } = interruption;
  const kinds = await kindsIn(args.faults ?? '');
  // Only the wrong results count if there are any, so another kind must not end a rerun before them.
  const failFast = kinds.every(namesWrongResult) || !kinds.some(namesWrongResult);
  await using trials = new TrialRuns({
    directory,
    config: without(parseSavedConfig(plan.summary.config), 'seed', 'faults', 'failFast'),
    plan: plan.summary,
    hasViolation: (outcome) => reproducesKinds(outcome, kinds),
    signal,
  });
  let best: { readonly recording: FaultRecording; readonly shown: Shown } | undefined;
  let lastFailure: string | undefined;
  const shows = async (some: FaultRecording, what: string): Promise<boolean> => {
    if (signal.aborted) return false;
    const variant = { recording: some, overrides: {} };
    const { shown, runs, failure } = await trials.run(variant, { tries, enough: 1, failFast });
    lastFailure = failure ?? lastFailure;
    const [first] = shown;
    const outcome =
      first === undefined
        ? shortened(failure ?? 'not reproduced', 120)
        : `reproduced: ${firstClauseOf(first)}`;
    status.print(`${what}: ${outcome} (${plural(runs, 'run')})`);
    if (first !== undefined) best = { recording: some, shown: first };
    return first !== undefined;
  };
  await neededFaults(all, shows);
  if (best === undefined) {
    print(`The violation did not reproduce in ${plural(trials.runs, 'run')}; allow more runs with --repeat`);
    if (signal.aborted) return exitCodeOf('interrupted', interruption.by());
    return lastFailure === undefined ? exitCodes.unknown : exitCodes.harnessFailure;
  }
  const { shown } = best;
  const { history, plan: shownPlan } = await readSavedRun(shown.directory);
  const left = recordedInjections(best.recording);
  const share = countFaults(left) === 0 ? faultCountText(left) : `${countFaults(left)} of ${count}`;
  // In the simulator, a different command line produces a different run, so suggest a replay.
  const command = traitsOf(plan.summary.environment).isDeterministic
    ? ['replay', shown.directory]
    : [
        ...(await trials.commandOf({ recording: best.recording, overrides: {} }, '.')),
        '--seed',
        String(shown.seed),
      ];
  print(
    [
      left.length === 0
        ? 'The violation reproduced without faults'
        : `The violation reproduced with ${share}:`,
      ...shadedSpans(history, shownPlan.faults).map((span) => `  ${spanText(span)}`),
      shown.sentence,
      `Report:  ${reportLink(shown.directory, hasReport(shown.directory))}`,
      `Repeat:  ${shellWords(['faultline', ...command])}`,
    ].join('\n'),
  );
  return exitCodes.violation;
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
