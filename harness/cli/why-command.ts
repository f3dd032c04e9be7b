// `faultline why RUN`: minimizes the faults and operations behind a violation, describes them in one sentence, and reports
// how often they reproduce it.

import { plural } from '../../checkers/plural.ts';
import { safeLine, singleLine } from '../../reports/text/safe-text.ts';
import { wrappedText } from '../../reports/text/wrap-text.ts';
import { trialFileOf } from '../campaigns/fuzz/corpus.ts';
import { trustedConfig } from '../campaigns/replay/trusted-config.ts';
import { type Cause, findCause } from '../campaigns/why/find-cause.ts';
import { kindsOfRun, violationSentence } from '../campaigns/why/finding-of-run.ts';
import { readCheckedRun } from '../campaigns/why/read-checked-run.ts';
import { saveCause } from '../campaigns/why/save-cause.ts';
import { TrialRuns } from '../campaigns/why/trial-runs.ts';
import { traitsOf } from '../core/environment-traits.ts';
import { UsageError } from '../core/errors.ts';
import { shellWords } from '../core/process/shell-words.ts';
import { timeoutSignal } from '../core/time/run-time.ts';
import { withoutSchedule } from '../plan/config/saved-config.ts';
import { testOfRun } from '../plan/config/test-of-run.ts';
import { durationMs } from '../plan/flags/duration.ts';
import { integerInRange } from '../plan/flags/flag-values.ts';
import { defaults } from '../plan/flags/test-options.ts';
import { planConfig } from '../plan/plan-config.ts';
import { exitCodes } from '../run/exit-codes.ts';
import type { TestRun } from '../run/finished-run.ts';
import { createSeriesDirectory } from '../run/run-directory/series-directory.ts';
import { confirmFaults } from '../terminal/confirm-faults.ts';
import { onInterrupt } from '../terminal/interrupt.ts';
import { print } from '../terminal/runnable-commands.ts';
import { StatusLine } from '../terminal/status-line.ts';
import { outputWidth } from '../terminal/terminal.ts';
import { chosenRun } from './arguments/chosen-run.ts';
import type { WhyArguments } from './arguments/run-arguments.ts';
import { cleanUp } from './clean-command.ts';

/** The maximum number of runs of a variant to reproduce the violation. */
const tries = 3;

export async function whyCommand(
  args: Pick<WhyArguments, 'run' | 'out' | 'time-budget' | 'repeat' | 'system' | 'yes'>,
): Promise<number> {
  const timeoutMs = durationMs('time-budget', args['time-budget']);
  const counted = integerInRange('repeat', args.repeat, 1, 1000);
  const path = await chosenRun(args);
  const trial = trialFileOf(path);
  if (trial !== undefined)
    return (await import('./shrink-command.ts')).shrinkCommand({ trial, 'time-budget': args['time-budget'] });
  const run = await readCheckedRun(path);
  if (run.verdict.conclusion !== 'violation')
    throw new UsageError(`${path}: has no violation to minimize: ${singleLine(run.verdict.sentence)}`);
  const config = await trustedConfig(path, testOfRun(path, run.plan), args.system);
  const { plan } = await planConfig(config);
  await cleanUp(args.out ?? defaults.out, plan.environment);
  const { nodes } = run.plan;
  const faults = run.plan.faults.map(({ name }) => name);
  await confirmFaults({ environment: plan.environment, nodes, faults, isAgreed: args.yes });

  const directory = await createSeriesDirectory(args.out ?? defaults.out, 'why', new Date());
  const status = new StatusLine();
  using interruption = onInterrupt(status.print, () => {}, 'canceling the current run');
  const signal = AbortSignal.any([interruption.signal, timeoutSignal(timeoutMs)]);
  const begun = performance.now();
  const clock = (): string => `${((performance.now() - begun) / 1000).toFixed(0).padStart(4)} s`;
  await using trials = new TrialRuns({
    directory,
    config: withoutSchedule(config),
    plan: run.plan,
    kinds: kindsOfRun(run),
    signal,
  });
  status.print(`Reproducing the violation with fewer faults, in ${directory}`);
  const cause = await findCause(run, trials, {
    directory: path,
    tries,
    counted,
    isExact: traitsOf(run.plan.environment).isDeterministic,
    signal,
    readRun: readCheckedRun,
    onStep: (text) => status.print(`${clock()}  ${text}`),
  });
  if (cause === undefined) return notSeenAgain(run, trials.runs, interruption.by() !== undefined);
  await printCause(cause, trials, signal, traitsOf(run.plan.environment).isDeterministic);
  return exitCodes.violation;
}

function notSeenAgain(run: TestRun, runs: number, isInterrupted: boolean): number {
  const once = violationSentence(run, false);
  if (isInterrupted) {
    print(`Interrupted before the violation was reproduced. It was seen once: ${once}`);
    return exitCodes.interrupted;
  }
  print(`${once}; seen once, and not reproduced in ${plural(runs, 'run')}`);
  print('A longer --time-budget allows more runs. "faultline explain" shows what was recorded.');
  return exitCodes.unknown;
}

async function printCause(
  cause: Cause,
  trials: TrialRuns,
  signal: AbortSignal,
  isExact: boolean,
): Promise<void> {
  const { shown, smallest, tries: all } = cause;
  const { sentence, messages } = await saveCause(cause, trials.configOf(cause.workloadVariant), signal);
  // In the simulator, a different command line produces a different run, so suggest a replay.
  const command = isExact
    ? ['replay', shown.directory]
    : [...(await trials.commandOf(smallest, 'smallest')), '--seed', String(shown.seed)];
  print(
    [
      '',
      wrappedText(safeLine(sentence), outputWidth()),
      ...(all === 0 ? ['The time budget ran out before these steps could be confirmed.'] : []),
      ...(messages.length === 0 ? [] : ['', 'Messages between the nodes during these steps:']),
      ...messages.map((line) => `  ${line}`),
      '',
      `Report:  ${shown.directory}/report.html`,
      `Repeat:  ${shellWords(['faultline', ...command])}`,
      `Keep:    ${shellWords(['faultline', 'keep', shown.directory, '--name', 'NAME'])}`,
    ].join('\n'),
  );
}
