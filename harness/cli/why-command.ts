// `faultline why RUN`: minimizes the faults and operations behind a violation, describes them in one sentence, and shows the
// code involved (for a simulated store) or how often they reproduce it.

import { join } from 'node:path';
import { plural } from '../../checkers/plural.ts';
import { evidenceLines, exceptionLines, guessText } from '../../reports/model/cause/evidence-lines.ts';
import { citedActionLines } from '../../reports/model/violation/cited-actions.ts';
import { violationSections } from '../../reports/model/violation/describe-violation.ts';
import { reportLink } from '../../reports/text/report-link.ts';
import { safeLine, shortened, singleLine } from '../../reports/text/safe-text.ts';
import { exceptionsOf } from '../campaigns/evidence/log-evidence.ts';
import { trialFileOf } from '../campaigns/fuzz/corpus.ts';
import { showCauseInSeries } from '../campaigns/gate/show-cause.ts';
import { trustedConfig } from '../campaigns/replay/trusted-config.ts';
import { signatureOf } from '../campaigns/runner/attempt.ts';
import { type FocusedRun, focused, mainViolation, signaturesIn } from '../campaigns/runner/main-violation.ts';
import { readCheckedRun } from '../campaigns/runner/read-checked-run.ts';
import { storyOf } from '../campaigns/runner/run-violation.ts';
import { changedInputs } from '../campaigns/simulation/changed-inputs.ts';
import { otherArchitecture } from '../campaigns/simulation/other-architecture.ts';
import { bisectRun } from '../campaigns/why/exact/bisect-run.ts';
import { explainRun, type MinimalRun } from '../campaigns/why/exact/explain-run.ts';
import { violationSentence } from '../campaigns/why/finding-of-run.ts';
import { explainInexactRun } from '../campaigns/why/inexact/explain-inexact-run.ts';
import { prepareRepeat } from '../campaigns/why/inexact/retry.ts';
import { linkCause, type OriginalRun } from '../campaigns/why/link-cause.ts';
import { endingAtViolation } from '../campaigns/why/rerun-config.ts';
import { Rerunner } from '../campaigns/why/rerunner.ts';
import { type Answer, addEvidence } from '../campaigns/why/save-cause.ts';
import { minimizedResult, type WhyResult } from '../campaigns/why/why-result.ts';
import { traitsOf } from '../core/environment-traits.ts';
import { EnvironmentError, UsageError } from '../core/errors.ts';
import { exitCodeOf } from '../core/exit-codes.ts';
import { shellWords } from '../core/process/shell-words.ts';
import { timeoutSignal } from '../core/time/run-time.ts';
import { withoutSchedule } from '../plan/config/saved-config.ts';
import { testOfRun } from '../plan/config/test-of-run.ts';
import { durationMs } from '../plan/flags/duration.ts';
import { integerInRange } from '../plan/flags/flag-values.ts';
import { defaults } from '../plan/flags/test-options.ts';
import { planConfig } from '../plan/plan-config.ts';
import type { Evidence } from '../run-directory/explanation.ts';
import type { TestRun } from '../run-directory/finished-run.ts';
import { hasReport, locationOf } from '../run-directory/result-location.ts';
import { createSeriesDirectory } from '../run-directory/series-directory.ts';
import { confirmFaults } from '../terminal/confirm-faults.ts';
import { onInterrupt } from '../terminal/interrupt.ts';
import { print, printJson, printProse, printToStderr } from '../terminal/runnable-commands.ts';
import { StatusLine } from '../terminal/status-line.ts';
import { outputWidth } from '../terminal/terminal.ts';
import { chosenRun } from './arguments/chosen-run.ts';
import { enterProject } from './arguments/results-directory.ts';
import { type WhyArguments, whySyntax } from './arguments/run-arguments.ts';
import { cleanUp } from './clean-command.ts';
import { requireSimulatorFor } from './container/simulate-somewhere.ts';

const maxChoiceLength = 160;
const maxReserveMs = 30_000;

type Arguments = Pick<WhyArguments, 'run' | 'out' | 'time-budget' | 'repeat' | 'system' | 'yes'> &
  Partial<Pick<WhyArguments, 'signature' | 'bisect' | 'json'>>;

export async function whyCommand(args: Arguments): Promise<number> {
  if (args.json) printToStderr();
  const result = await minimize(enterProject(args));
  if (args.json) printJson(`${JSON.stringify(result, undefined, 2)}\n`);
  return exitCodeOf(result.verdict);
}

async function minimize(args: Arguments): Promise<WhyResult> {
  const timeoutMs = durationMs('time-budget', args['time-budget']);
  const calledAt = performance.now();
  const counted = integerInRange('repeat', args.repeat, 1, 1000);
  const path = await chosenRun(args);
  const trial = trialFileOf(path);
  const unsupported = (['bisect', 'signature'] as const).find((flag) => args[flag]);
  if (trial !== undefined && unsupported !== undefined)
    throw new UsageError(
      `--${unsupported}: ${path} is a trial of the built-in register, which is minimized to a trace; remove --${unsupported}`,
    );
  if (trial !== undefined)
    return (await import('./shrink-command.ts')).shrinkTrial({ trial, 'time-budget': args['time-budget'] });
  const run = await readInvalidRun(path, args.signature);
  const config = endingAtViolation(await trustedConfig(path, testOfRun(path, run.plan), args.system), run);
  const { plan } = await planConfig(config);
  await requireSimulatorFor(config);
  const isExact = traitsOf(run.plan.environment).isDeterministic;
  if (args.bisect && !isExact)
    throw new UsageError(`--bisect: ${path} ran in real time; it needs a run with --env sim`);
  await cleanUp(args.out ?? defaults.out, plan.environment);
  const { nodes } = run.plan;
  const faults = run.plan.faults.map(({ name }) => name);
  // The time that the user takes to confirm does not count.
  const spentMs = performance.now() - calledAt;
  await confirmFaults({ environment: plan.environment, nodes, faults, isAgreed: args.yes });

  const directory = await createSeriesDirectory(args.out ?? defaults.out, 'why', new Date());
  const status = new StatusLine();
  using interruption = onInterrupt(status.print, () => {}, 'canceling the current run');
  const begun = performance.now() - spentMs;
  const { search: signal, evidence, deadline } = timeBudget(begun, timeoutMs, interruption.signal);
  const clock = (): string => `${((performance.now() - begun) / 1000).toFixed(0).padStart(4)} s`;
  const onStep = (text: string): void => status.print(`${clock()}  ${text}`);
  status.print(
    `Minimizing the violation for up to ${args['time-budget']} (Ctrl-C keeps the best result so far), in ${directory}`,
  );
  for (const line of choiceLines(run)) status.print(safeLine(line));
  await using rerunner = new Rerunner({ directory, plan, signal, deadline });
  if (isExact) {
    if (counted !== whySyntax.flags.repeat.default)
      status.print('--repeat has no effect on a run that replays exactly');
    const whyInexact = await otherArchitecture(path);
    if (whyInexact !== undefined)
      status.print(
        `The run cannot be replayed exactly: ${singleLine(whyInexact)}. Its faults are injected again.`,
      );
    const options = { config, plan, rerunner, onStep, keepsWorkload: args.bisect === true };
    const explained = await explainRun(run, options);
    if (explained.outcome === 'explained') {
      await printMinimalRun(explained, run, signal, evidence);
      await showOnOriginalPage({ directory: path, run }, explained.directory);
      if (args.bisect) printParagraph(await bisectRun(explained, options));
      return minimizedResult(explained.sentence, explained.directory);
    }
    if (explained.outcome === 'canceled') return notReplayed(run, path, interruption.by() !== undefined);
    if (explained.outcome === 'error')
      throw new EnvironmentError(`the run cannot be repeated: ${explained.reason}`);
    const changed = explained.directory === undefined ? [] : await changedInputs(path, explained.directory);
    const reason = changed.length === 0 ? '' : ` (changed: ${singleLine(changed.join(', '))})`;
    onStep(`the exact run: no such violation${reason}; trying other seeds`);
  }
  const options = { config: withoutSchedule(config), rerunner, repeat: counted, signal, onStep };
  const answer = await explainInexactRun(run, options);
  if (answer === undefined)
    return {
      ...notSeenAgain(run, rerunner.finishedRuns, interruption.by() !== undefined),
      ...locationOf(path),
    };
  printParagraph(answer.sentence);
  if (answer.faultNeed !== undefined) printParagraph(answer.faultNeed);
  if (!answer.isConfirmed)
    printParagraph(`${stopText(interruption.signal.aborted)} before these steps could be confirmed.`);
  await printEvidence(answer, evidence);
  printCommands(answer.directory, await prepareRepeat(answer.smallest, join(directory, 'smallest')));
  await showOnOriginalPage({ directory: path, run }, answer.directory);
  return minimizedResult(answer.sentence, answer.directory);
}

/** Stopping a run, collecting the evidence and writing the reports take time too, so the search and the evidence end before the budget does. */
function timeBudget(begun: number, timeoutMs: number, interruption: AbortSignal) {
  const reserveMs = Math.min(timeoutMs / 4, maxReserveMs);
  const endingAt = (ms: number): AbortSignal =>
    AbortSignal.any([interruption, timeoutSignal(Math.max(0, Math.floor(ms - performance.now())))]);
  const deadline = begun + timeoutMs - reserveMs;
  return { deadline, search: endingAt(deadline), evidence: endingAt(deadline + reserveMs / 2) };
}

async function readInvalidRun(path: string, signature: string | undefined): Promise<FocusedRun> {
  const run = await readCheckedRun(path);
  if (run.verdict.conclusion !== 'violation')
    throw new UsageError(
      `${path}: has no violation to minimize: ${singleLine([run.verdict.sentence, ...(run.verdict.advice ?? [])].join('; '))}`,
    );
  return focused(run, signature);
}

/** Says which violation is minimized, if the run has several. */
function choiceLines(run: FocusedRun): readonly string[] {
  const chosen = mainViolation(run);
  const others = signaturesIn(run).filter((signature) => signature !== signatureOf(chosen ?? {}));
  if (chosen === undefined || others.length === 0) return [];
  return [
    `This run has several violations. Following: ${shortened(singleLine(chosen.sentence), maxChoiceLength)}`,
    'To follow another one, add:',
    ...others.map((other) => `  ${shellWords(['--signature', other])}`),
  ];
}

/** Until a rerun is smaller, the best result is the run itself. */
function notReplayed(run: TestRun, directory: string, isInterrupted: boolean): WhyResult {
  const sentence = violationSentence(run, false);
  printParagraph(sentence);
  printParagraph(`${stopText(isInterrupted)} before a smaller run was found, so this is the original run.`);
  printExceptions(exceptionsOf(run, false));
  printCommands(directory, ['replay', directory]);
  return { verdict: 'violation', sentence, ...locationOf(directory) };
}

function stopText(isInterrupted: boolean): string {
  return isInterrupted ? 'Interrupted' : "The search's share of the time budget ran out";
}

function notSeenAgain(run: TestRun, runs: number, isInterrupted: boolean): WhyResult {
  const once = violationSentence(run, false);
  if (isInterrupted) {
    print(`Interrupted before the violation was reproduced. It was seen once: ${once}`);
    return { verdict: 'interrupted', sentence: once };
  }
  print(`${once}; seen once, and not reproduced in ${plural(runs, 'run')}`);
  printExceptions(exceptionsOf(run, false));
  print('A longer --time-budget allows more runs. "faultline explain" shows what was recorded.');
  return { verdict: 'unknown', sentence: once };
}

async function printMinimalRun(
  minimal: MinimalRun,
  original: FocusedRun,
  search: AbortSignal,
  evidence: AbortSignal,
): Promise<void> {
  printParagraph(minimal.sentence);
  printParagraph(`${minimal.faultNeed} ${minimal.reduction}`);
  if (storyOf(minimal.violation) !== storyOf(mainViolation(original) ?? {}))
    printParagraph(
      `The smaller run has other operations, and may have another cause. In the original one: ${violationSentence(original, false)}`,
    );
  if (search.aborted) printParagraph('The search ended early, so this is the best result so far.');
  await printEvidence(minimal, evidence);
  printCommands(minimal.directory, ['replay', minimal.directory]);
}

async function printEvidence(answer: Answer, signal: AbortSignal): Promise<void> {
  const evidence = await addEvidence(answer, signal);
  printExceptions(evidence.exceptions);
  const cited = citedActionLines(answer.run, signatureOf(answer.violation ?? {}));
  if (cited.length > 0) print(['', ...cited.map(singleLine)].join('\n'));
  const [guess] = guessesOf(answer, evidence);
  if (guess !== undefined) printParagraph(guessText(guess));
  const lines = evidenceLines(evidence, answer.directory, outputWidth());
  if (lines.length > 0) print(lines.join('\n'));
}

function printExceptions(exceptions: Evidence['exceptions'] = []): void {
  if (exceptions.length > 0) print(exceptionLines({ exceptions }, outputWidth()).join('\n'));
}

/** The guesses of the minimized run's report. */
function guessesOf({ run, violation, sentence, directory }: Answer, evidence: Evidence): readonly string[] {
  const explanation = { format: 1, sentence, directory, ...evidence } as const;
  const explained = { ...run, watched: { leaders: [], logs: [], ...run.watched, explanation } };
  const sections = violation?.counterexample && violationSections(violation.counterexample, explained);
  return sections?.find(({ name }) => name === 'causes')?.lines ?? [];
}

/** The original run may be read-only, such as an artifact from CI. */
async function showOnOriginalPage(original: OriginalRun, minimized: string): Promise<void> {
  try {
    await linkCause(original, minimized);
    await showCauseInSeries(original.directory);
  } catch (error) {
    const text = `The cause could not be added to the report in ${original.directory}: ${(error as Error).message}`;
    process.stderr.write(`${singleLine(text)}\n`);
  }
}

function printParagraph(text: string): void {
  printProse(`\n${safeLine(text)}`);
}

/** `command` repeats the result. */
function printCommands(directory: string, command: readonly string[]): void {
  print(
    [
      '',
      `Report:  ${reportLink(directory, hasReport(directory))}`,
      `Repeat:  ${shellWords(['faultline', ...command])}`,
      `Next:    ${shellWords(['faultline', 'keep', directory])}`,
    ].join('\n'),
  );
}
