// `faultline keep`: saves a violation as a small file in the user's repository, which the gate reruns as a
// regression test.

import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, relative } from 'node:path';
import { plural } from '../../checkers/plural.ts';
import { durationText } from '../../checkers/time-text.ts';
import { safeLine } from '../../reports/text/safe-text.ts';
import { trialFileOf } from '../campaigns/fuzz/corpus.ts';
import { findingsDirectory, newFindingPath } from '../campaigns/gate/findings/findings-directory.ts';
import { maxTries, passChanceText, type Reproduction, triesFor } from '../campaigns/gate/findings/tries.ts';
import { bestForm } from '../campaigns/keep/choose-form.ts';
import { type FindingForm, scheduleForm, trialForm } from '../campaigns/keep/finding-form.ts';
import {
  defaultName,
  findMinimizedRun,
  isMinimized,
  readFindingToKeep,
  readTrialToKeep,
} from '../campaigns/keep/finding-to-keep.ts';
import { type MeasuredForm, type Measurement, measureForms } from '../campaigns/keep/measure-forms.ts';
import { copiedForm, derivedForms } from '../campaigns/keep/scenario/scenario-forms.ts';
import { reproducesKinds } from '../campaigns/runner/attempt.ts';
import { UsageError } from '../core/errors.ts';
import { exitCodeOf, exitCodes } from '../core/exit-codes.ts';
import { nanosPerSecond } from '../core/time/clock.ts';
import { timeoutSignal } from '../core/time/run-time.ts';
import { durationMs } from '../plan/flags/duration.ts';
import { integerInRange } from '../plan/flags/flag-values.ts';
import { defaults } from '../plan/flags/test-options.ts';
import { linkOriginalRun } from '../run-directory/parent-page.ts';
import { createSeriesDirectory } from '../run-directory/series-directory.ts';
import { onInterrupt } from '../terminal/interrupt.ts';
import { printProse } from '../terminal/runnable-commands.ts';
import { StatusLine } from '../terminal/status-line.ts';
import { chosenRun } from './arguments/chosen-run.ts';
import { enterProject } from './arguments/results-directory.ts';
import type { KeepArguments } from './arguments/run-arguments.ts';
import { requireSimulatorFor } from './container/simulate-somewhere.ts';

/** The most runs that measure how often one form reproduces, unless `--tries` is given. */
const maxMeasuredRuns = 100;
/** Canceling a run takes time too, so the measurement ends before the budget does. */
const maxReserveMs = 15_000;

interface Candidates extends Pick<Measurement, 'tries' | 'isFailure'> {
  readonly forms: readonly FindingForm[];
  /** Whether `why` would give a smaller test. */
  readonly canShrink: boolean;
}

export async function keepCommand(given: KeepArguments): Promise<number> {
  const args = enterProject(given);
  const budgetMs = durationMs('time-budget', args['time-budget']);
  const timeout = timeoutSignal(budgetMs - Math.min(budgetMs / 4, maxReserveMs));
  const tries = args.tries === undefined ? undefined : integerInRange('tries', args.tries, 1, maxTries);
  const findings = findingsDirectory(process.cwd());
  const project = dirname(findings);
  const original = await chosenRun(args);
  const run = (await findMinimizedRun(original, args)) ?? original;
  if (run !== original) process.stderr.write(`Minimized run: ${safeLine(run)}\n`);
  const stem = newFindingPath(findings, args.name ?? (await defaultName(run, args)));
  const { forms, canShrink, ...candidates } = await candidatesOf(run, project, args, tries);

  let best: MeasuredForm | undefined;
  const saveBest = (): void => {
    if (best === undefined) return;
    const reproduced = { failures: best.failures, runs: best.runs };
    mkdirSync(findings, { recursive: true });
    const path = `${stem}${best.form.extension}`;
    writeFileSync(path, best.form.fileText({ tries: tries ?? triesFor(reproduced), reproduced }, path));
  };
  using status = new StatusLine();
  using interruption = onInterrupt(status.print, saveBest, 'canceling the current run');
  const directory = await createSeriesDirectory(args.out ?? defaults.out, 'keep', new Date());
  linkOriginalRun(directory, original);
  const measured = await measureForms(forms, {
    ...candidates,
    project,
    directory,
    signal: AbortSignal.any([interruption.signal, timeout]),
    onRun(soFar) {
      best = bestForm(soFar);
      status.show(`measuring how often the bug shows: ${countText(best ?? totalOf(soFar))}`);
    },
  });
  status.clear();
  if (best === undefined) return reportNotKept(measured, interruption.by());
  saveBest();
  printProse(`Kept as ${relative(process.cwd(), stem)}${best.form.extension}: ${countText(best)}.`);
  if (trialFileOf(run) === undefined) printCost(best, tries ?? triesFor(best));
  else printProse('"faultline gate" replays it first, and is invalid as long as it reproduces.');
  if (canShrink)
    printProse('This run was not minimized. For a smaller test, run "faultline why" before you keep it.');
  return exitCodes.valid;
}

async function candidatesOf(
  run: string,
  project: string,
  args: KeepArguments,
  tries: number | undefined,
): Promise<Candidates> {
  const trial = trialFileOf(run);
  if (trial === undefined) {
    const kept = await readFindingToKeep(run, project, args);
    const { config, finding } = kept;
    await requireSimulatorFor(config);
    return {
      forms:
        kept.run.plan.scenario === undefined
          ? [...derivedForms(kept), scheduleForm(finding)]
          : [copiedForm(kept)],
      canShrink: kept.run.plan.scenario === undefined && !isMinimized(run),
      // The run's own seed is known to fail, so counting it would overstate the rate.
      tries: { seed: finding.seed + 1, tries: tries ?? maxMeasuredRuns },
      isFailure: (attempt) => reproducesKinds(attempt, finding.kinds),
    };
  }
  if (tries !== undefined)
    throw new UsageError(
      '--tries: a trial of the built-in register replays exactly, so the gate runs it once',
    );
  if (args.signature !== undefined)
    throw new UsageError('--signature: a trial of the built-in register is kept whole; remove --signature');
  return {
    forms: [trialForm(await readTrialToKeep(trial))],
    canShrink: false,
    tries: { tries: 1 },
    isFailure: ({ conclusion }) => conclusion === 'violation',
  };
}

function totalOf(forms: readonly MeasuredForm[]): Reproduction {
  return { failures: 0, runs: forms.reduce((sum, { runs }) => sum + runs, 0) };
}

function countText({ failures, runs }: Reproduction): string {
  return `reproduced in ${failures} of ${plural(runs, 'run')}`;
}

function reportNotKept(forms: readonly MeasuredForm[], interruptedBy: NodeJS.Signals | undefined): number {
  const runs = plural(totalOf(forms).runs, 'run');
  if (interruptedBy !== undefined) {
    printProse(`Not kept: interrupted after ${runs}, before the violation was reproduced.`);
    return exitCodeOf('interrupted', interruptedBy);
  }
  const problem = forms.find(({ isDerived }) => !isDerived)?.problem;
  if (problem !== undefined) {
    printProse(`Not kept: the test could not run: ${safeLine(problem)}`);
    return exitCodes.harnessFailure;
  }
  if (totalOf(forms).runs === 0) {
    printProse('Not kept: the time ran out before a run had finished. Raise --time-budget.');
    return exitCodes.unknown;
  }
  if (forms.some(({ failures }) => failures > 0)) {
    printProse(
      `Not kept: in ${runs}, the violation showed only in scenarios that could not finish their steps, and so might never pass. Minimize it first with "faultline why", or raise --time-budget.`,
    );
    return exitCodes.unknown;
  }
  printProse(
    `Not kept: the violation was not reproduced in ${runs}, so a regression test would not catch it. Minimize it first with "faultline why", or raise --time-budget or --tries.`,
  );
  return exitCodes.unknown;
}

function printCost(kept: MeasuredForm, tries: number): void {
  const cost = durationText(Math.ceil((tries * kept.totalMs) / kept.runs / 1_000) * nanosPerSecond);
  printProse(
    `"faultline gate" runs it first; ${passChanceText(kept, tries)}. Once it is fixed, these runs take about ${cost}${tries > 1 ? '; a smaller "tries" in the file shortens that' : ''}.`,
  );
}
