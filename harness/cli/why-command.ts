// `faultline why RUN`: minimizes the faults and operations behind a violation, and answers on one screen with the
// steps that remain and their possible cause.

import { join } from 'node:path';
import { plural } from '../../checkers/plural.ts';
import {
  evidenceParagraphs,
  exceptionParagraphs,
  type Paragraph,
} from '../../reports/model/cause/evidence-lines.ts';
import { renderAnswer, type WhyAnswer } from '../../reports/model/cause/why-screen.ts';
import { citedActionLines } from '../../reports/model/violation/cited-actions.ts';
import { violationSections } from '../../reports/model/violation/describe-violation.ts';
import { reportLink } from '../../reports/text/report-link.ts';
import { safeLine, singleLine } from '../../reports/text/safe-text.ts';
import { trialFileOf } from '../campaigns/fuzz/corpus.ts';
import { showCauseInSeries } from '../campaigns/gate/show-cause.ts';
import { signatureOf } from '../campaigns/runner/attempt.ts';
import { type FocusedRun, focused, mainViolation, signaturesIn } from '../campaigns/runner/main-violation.ts';
import { readCheckedRun } from '../campaigns/runner/read-checked-run.ts';
import { storyOf } from '../campaigns/runner/run-violation.ts';
import { changedInputs } from '../campaigns/simulation/changed-inputs.ts';
import { otherArchitecture } from '../campaigns/simulation/other-architecture.ts';
import { exceptionsOf } from '../campaigns/why/evidence/log-evidence.ts';
import { bisectRun } from '../campaigns/why/exact/bisect-run.ts';
import { explainRun, type MinimalRun } from '../campaigns/why/exact/explain-run.ts';
import type { NotReproduced, SearchOptions } from '../campaigns/why/exact/search-exact-run.ts';
import { violationSentence, violationSteps } from '../campaigns/why/finding-of-run.ts';
import { explainInexactRun } from '../campaigns/why/inexact/explain-inexact-run.ts';
import { failureRateText } from '../campaigns/why/inexact/failure-rate.ts';
import { prepareRepeat } from '../campaigns/why/inexact/retry.ts';
import { linkCause, type OriginalRun } from '../campaigns/why/link-cause.ts';
import { trustedConfig } from '../campaigns/why/replay/trusted-config.ts';
import { endingAtViolation, forOtherSeeds } from '../campaigns/why/rerun-config.ts';
import { Rerunner } from '../campaigns/why/rerunner.ts';
import { type Answer, addEvidence } from '../campaigns/why/save-cause.ts';
import { minimizedResult, type WhyResult } from '../campaigns/why/why-result.ts';
import { traitsOf } from '../core/environment-traits.ts';
import { EnvironmentError, UsageError } from '../core/errors.ts';
import { exitCodeOf } from '../core/exit-codes.ts';
import { shellWords } from '../core/process/shell-words.ts';
import { timeoutSignal } from '../core/time/run-time.ts';
import { testOfRun } from '../plan/config/test-of-run.ts';
import { durationMs } from '../plan/flags/duration.ts';
import { integerInRange } from '../plan/flags/flag-values.ts';
import { defaults } from '../plan/flags/test-options.ts';
import { planConfig } from '../plan/plan-config.ts';
import type { Evidence } from '../run-directory/explanation.ts';
import { linkOriginalRun } from '../run-directory/parent-page.ts';
import { hasReport, locationOf } from '../run-directory/result-location.ts';
import { createSeriesDirectory } from '../run-directory/series-directory.ts';
import { confirmFaults } from '../terminal/confirm-faults.ts';
import { onInterrupt } from '../terminal/interrupt.ts';
import { print, printJson, printToStderr } from '../terminal/runnable-commands.ts';
import { StatusLine } from '../terminal/status-line.ts';
import { outputWidth } from '../terminal/terminal.ts';
import { chosenRun } from './arguments/chosen-run.ts';
import { suggestKeep } from './arguments/keep-suggestion.ts';
import { enterProject } from './arguments/results-directory.ts';
import type { WhyArguments } from './arguments/run-arguments.ts';
import { cleanUp } from './clean-command.ts';
import { requireSimulatorFor } from './container/simulate-somewhere.ts';

const maxReserveMs = 30_000;

type Arguments = Pick<WhyArguments, 'run' | 'out' | 'time-budget' | 'repeat' | 'system' | 'yes'> &
  Partial<Pick<WhyArguments, 'signature' | 'bisect' | 'json'>>;

/** The run that `why` was asked about, and what it needs to answer. */
interface Question extends OriginalRun {
  readonly run: FocusedRun;
  readonly status: StatusLine;
  readonly suggestNext: (directory: string, signature?: string) => Promise<string>;
}

interface ShownRun extends MinimalRun {
  readonly shown: readonly Paragraph[];
  readonly hasEndedEarly: boolean;
}

export async function whyCommand(args: Arguments): Promise<number> {
  if (args.json) printToStderr();
  const result = await minimize(args);
  if (args.json) printJson(`${JSON.stringify(result, undefined, 2)}\n`);
  return exitCodeOf(result.verdict);
}

async function minimize(given: Arguments): Promise<WhyResult> {
  const args = enterProject(given);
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
    return (await import('../campaigns/why/shrink-trial.ts')).shrinkTrial(trial, timeoutMs);
  const run = await readInvalidRun(path, args.signature);
  const config = endingAtViolation(await trustedConfig(path, testOfRun(path, run.plan), args.system), run);
  const { plan } = await planConfig(config);
  await requireSimulatorFor(config);
  const isExact = traitsOf(run.plan.environment).isDeterministic;
  if (args.bisect && !isExact)
    throw new UsageError(`--bisect: ${path} ran in real time; it needs a run with --env sim`);
  if (args.bisect && run.plan.scenario !== undefined)
    throw new UsageError(`--bisect: ${path} is a scenario, whose steps cannot be varied; remove --bisect`);
  await cleanUp(args.out ?? defaults.out, plan.environment);
  const { nodes } = run.plan;
  const faults = run.plan.faults.map(({ name }) => name);
  // The time that the user takes to confirm does not count.
  const spentMs = performance.now() - calledAt;
  await confirmFaults({ environment: plan.environment, nodes, faults, isAgreed: args.yes });

  const directory = await createSeriesDirectory(args.out ?? defaults.out, 'why', new Date());
  linkOriginalRun(directory, path);
  using status = new StatusLine();
  using interruption = onInterrupt(status.print, () => {}, 'canceling the current run');
  const begun = performance.now() - spentMs;
  const { search: signal, evidence, deadline } = timeBudget(begun, timeoutMs, interruption.signal);
  const clock = (): string => `${((performance.now() - begun) / 1000).toFixed(0).padStart(4)} s`;
  const onStep = (text: string): void => status.show(`${clock()}  ${text}`);
  const question: Question = {
    directory: path,
    run,
    status,
    suggestNext: (kept, signature) =>
      suggestKeep(kept, args.out, { out: given.out, system: given.system, signature }),
  };
  for (const line of choiceLines(run)) status.print(safeLine(line));
  status.show(
    `Minimizing the violation for up to ${args['time-budget']} (Ctrl-C keeps the best result so far)`,
  );
  await using rerunner = new Rerunner({ directory, plan, signal, deadline });
  if (isExact) {
    const whyInexact = await otherArchitecture(path);
    if (whyInexact !== undefined)
      status.print(
        `The run cannot be replayed exactly: ${singleLine(whyInexact)}. Its faults are injected again.`,
      );
    const isWarm = run.mayNotRepeat !== true;
    const options = { config, plan, rerunner, onStep, keepsWorkload: args.bisect === true, isWarm };
    const explained = await explainWithEvidence(run, options, { search: signal, evidence });
    if (explained.outcome === 'explained') {
      const { shown, hasEndedEarly } = explained;
      const notes = minimalRunNotes(explained, run, hasEndedEarly);
      if (args.bisect) notes.push(await bisectRun(explained, options));
      await printMinimized(question, explained.directory, { ...explained.cause, notes, evidence: shown });
      return minimizedResult(explained.sentence, explained.directory);
    }
    if (explained.outcome === 'canceled') return notReplayed(question, interruption.by() !== undefined);
    if (explained.outcome === 'error')
      throw new EnvironmentError(`the run cannot be repeated: ${explained.reason}`);
    const changed = explained.directory === undefined ? [] : await changedInputs(path, explained.directory);
    const reason = changed.length === 0 ? '' : ` (changed: ${singleLine(changed.join(', '))})`;
    status.print(`The exact run no longer has the violation${reason}, so other seeds are tried.`);
  }
  const fallbacks = args.signature === undefined ? otherSignatures(run) : [];
  const options = {
    config: forOtherSeeds(config, run),
    rerunner,
    repeat: counted,
    fallbacks,
    signal,
    onStep,
  };
  const answer = await explainInexactRun(run, options);
  if (answer === undefined)
    return notSeenAgain(question, rerunner.finishedRuns, directory, interruption.by() !== undefined);
  const rate =
    answer.count.runs > 0
      ? failureRateText(answer.count)
      : `${stopText(interruption.signal.aborted)} before these steps could be confirmed.`;
  const notes = [fallbackNote(run, answer.fallback), rate, answer.faultNeed ?? []].flat();
  const shown = await collectParagraphs(answer, evidence);
  const repeat = isExact ? undefined : await prepareRepeat(answer.smallest, join(directory, 'smallest'));
  await printMinimized(question, answer.directory, { ...answer.cause, notes, evidence: shown }, repeat);
  return minimizedResult(answer.sentence, answer.directory);
}

/** The evidence takes one core, so the result is confirmed meanwhile. */
async function explainWithEvidence(
  run: FocusedRun,
  options: SearchOptions,
  signals: Readonly<Record<'search' | 'evidence', AbortSignal>>,
): Promise<ShownRun | NotReproduced> {
  const { rerunner, onStep } = options;
  const explained = await explainRun(run, options);
  if (explained.outcome !== 'explained') return explained;
  const hasEndedEarly = signals.search.aborted;
  const [shown, isConfirmed] = await Promise.all([
    collectParagraphs(explained, signals.evidence),
    rerunner.repeatsCold(explained.directory, signals.evidence),
  ]);
  if (isConfirmed) return { ...explained, shown, hasEndedEarly };
  onStep('a rerun differed with a new controller, so the search starts again without reusing one');
  await rerunner.reset();
  return explainWithEvidence(run, { ...options, isWarm: false }, signals);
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

function otherSignatures(run: FocusedRun): readonly string[] {
  return signaturesIn(run).filter((signature) => signature !== signatureOf(mainViolation(run) ?? {}));
}

function fallbackNote(run: FocusedRun, fallback: string | undefined): readonly string[] {
  if (fallback === undefined) return [];
  const wanted = signatureOf(mainViolation(run) ?? {});
  return [singleLine(`No rerun repeated "${wanted}", so these steps lead to the run's "${fallback}".`)];
}

/** Says which violation is minimized, if the run has several. */
function choiceLines(run: FocusedRun): readonly string[] {
  const chosen = mainViolation(run);
  const others = otherSignatures(run);
  if (chosen === undefined || others.length === 0) return [];
  return [
    `Following ${singleLine(signatureOf(chosen))}. To follow another violation of this run, add:`,
    ...others.map((other) => `  ${shellWords(['--signature', other])}`),
  ];
}

/** Until a rerun is smaller, the best result is the run itself. */
async function notReplayed(question: Question, isInterrupted: boolean): Promise<WhyResult> {
  const { run, directory, suggestNext } = question;
  // Without it, `keep` would take the violation that an earlier `why` has minimized.
  const signature = signaturesIn(run).length > 1 ? signatureOf(mainViolation(run) ?? {}) : undefined;
  const note = `${stopText(isInterrupted)} before a smaller run was found.`;
  printOriginal(question, note, [`Next:    ${await suggestNext(directory, signature)}`]);
  return { verdict: 'violation', sentence: violationSentence(run, false), ...locationOf(directory) };
}

function stopText(isInterrupted: boolean): string {
  return isInterrupted ? 'Interrupted' : "The search's share of the time budget ran out";
}

function notSeenAgain(
  question: Question,
  runs: number,
  rerunDirectory: string,
  isInterrupted: boolean,
): WhyResult {
  const { run, directory } = question;
  const note = isInterrupted
    ? 'Interrupted before the violation was reproduced.'
    : `The violation was seen once, and not reproduced in ${plural(runs, 'run')}. A longer --time-budget allows more runs.`;
  printOriginal(question, note, [`Reruns:  ${singleLine(rerunDirectory)}`]);
  const verdict = isInterrupted ? 'interrupted' : 'unknown';
  return { verdict, sentence: violationSentence(run, false), ...locationOf(directory) };
}

function minimalRunNotes(minimal: MinimalRun, original: FocusedRun, hasEndedEarly: boolean): string[] {
  const isOwn = storyOf(minimal.violation) === storyOf(mainViolation(original) ?? {});
  return [
    minimal.reduction,
    minimal.faultNeed ?? [],
    isOwn ? [] : 'The original run failed with other operations, and may have another cause.',
    hasEndedEarly ? 'The search ended early, so this is the best result so far.' : [],
  ].flat();
}

async function collectParagraphs(answer: Answer, signal: AbortSignal): Promise<readonly Paragraph[]> {
  const evidence = await addEvidence(answer, signal);
  const [text, ...items] = citedActionLines(answer.run, signatureOf(answer.violation ?? {})).map(singleLine);
  const [guess] = guessesOf(answer, evidence);
  return [...(text === undefined ? [] : [{ text, items }]), ...evidenceParagraphs(evidence, guess)];
}

/** The guesses of the minimized run's report. */
function guessesOf({ run, violation, sentence, directory }: Answer, evidence: Evidence): readonly string[] {
  const explanation = { format: 1, sentence, directory, ...evidence } as const;
  const explained = { ...run, watched: { leaders: [], logs: [], ...run.watched, explanation } };
  const sections = violation?.counterexample && violationSections(violation.counterexample, explained);
  return sections?.find(({ name }) => name === 'causes')?.lines ?? [];
}

/** Resolves to false if that failed. The original run may be read-only, such as an artifact from CI. */
async function showOnOriginalPage(question: Question, minimized: string): Promise<boolean> {
  try {
    await linkCause(question, minimized);
    await showCauseInSeries(question.directory);
    return true;
  } catch (error) {
    question.status.print(
      `The cause could not be added to the report in ${question.directory}: ${(error as Error).message}`,
    );
    return false;
  }
}

/** `repeat` has the arguments that repeat a run which cannot be replayed. */
async function printMinimized(
  question: Question,
  directory: string,
  answer: Omit<WhyAnswer, 'heading' | 'footer'>,
  repeat?: readonly string[],
): Promise<void> {
  // `keep` follows the link from the original run.
  const isLinked = await showOnOriginalPage(question, directory);
  const footer = [
    reportLine(directory),
    ...(repeat === undefined ? [] : [`Repeat:  ${shellWords(['faultline', ...repeat])}`]),
    `Next:    ${await question.suggestNext(isLinked ? question.directory : directory)}`,
  ];
  printAnswer(question.status, { ...answer, heading: 'The smallest failing run:', footer });
}

function printOriginal({ run, directory, status }: Question, note: string, next: readonly string[]): void {
  printAnswer(status, {
    heading: 'The original run:',
    ...violationSteps(run, false),
    notes: [note],
    evidence: exceptionParagraphs({ exceptions: exceptionsOf(run, false) }),
    footer: [reportLine(directory), ...next],
  });
}

function printAnswer(status: StatusLine, answer: WhyAnswer): void {
  status.clear();
  print(`\n${renderAnswer(answer, outputWidth())}`);
}

function reportLine(directory: string): string {
  return `Report:  ${reportLink(directory, hasReport(directory))}`;
}
