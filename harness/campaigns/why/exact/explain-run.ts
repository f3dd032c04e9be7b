// `faultline why` for a deterministic run: replays it, minimizes it, finds its point of no return, and saves the result.

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { faultSpans } from '../../../../checkers/faults/fault-spans.ts';
import { plural } from '../../../../checkers/plural.ts';
import { causeSentence, faultsSentence } from '../../../../reports/model/cause-sentence.ts';
import { pointOfNoReturnText, shownPeriod } from '../../../../reports/model/point-of-no-return.ts';
import { shortened, singleLine } from '../../../../reports/text/safe-text.ts';
import { momentText } from '../../../../reports/text/time-text.ts';
import { defined } from '../../../core/defined.ts';
import { rememberStart } from '../../../core/started-here.ts';
import { nanosPerMs } from '../../../core/time/clock.ts';
import { parseSavedConfig, type SavedConfig, withoutSchedule } from '../../../plan/config/saved-config.ts';
import { identityOf } from '../../../plan/config/test-of-run.ts';
import type { KeptFinding } from '../../../plan/faults/saved-finding.ts';
import type { TestRun } from '../../../run/finished-run.ts';
import { pointOfNoReturnFile, type Reruns } from '../../../run/observers/point-of-no-return.ts';
import { countInvocations } from '../../../run/run-state.ts';
import type { TestPlan } from '../../../run/test-plan.ts';
import { reproduces, type ViolationName } from '../../runner/attempt.ts';
import { defaultJobs } from '../../runner/test-runner.ts';
import { faultsOfViolation, findingOfRun } from '../finding-of-run.ts';
import { savedMessages } from '../messages-of-run.ts';
import { writeCause } from '../save-cause.ts';
import { traceRun } from '../trace-run.ts';
import { type Failure, minimizeRun, type Stage } from './minimize-run.ts';
import { type Rerun, Rerunner, type RerunnerOptions } from './rerunner.ts';
import { sampleReruns } from './sample-reruns.ts';
import { configOf, pinnedConfig, type Schedule, scheduleOf } from './schedule.ts';
import { bystandersOf, firstOfKind, type RunViolation, violationsIn } from './violation.ts';
import { windowEvents } from './window-events.ts';

/** The CPU time, in trials, that may have been used when each stage ends. One more run saves the trace. */
const maxTrials: Readonly<Record<Stage | 'window', number>> = { cut: 6, faults: 13, load: 17, window: 39 };
/** Errors in a row after which no more reruns are sampled. */
const maxErrors = 3;

export interface ExplainOptions extends RerunnerOptions {
  /** The run's test, with its seed. */
  readonly config: SavedConfig;
  readonly onStep: (text: string) => void;
}

export interface MinimalRun {
  readonly directory: string;
  readonly sentence: string;
  /** Paragraphs on what was removed, at what cost, and on the point of no return. */
  readonly details: readonly string[];
  readonly messages: readonly string[];
}

export type Explanation =
  | (MinimalRun & { readonly outcome: 'explained' })
  /** The first rerun lacked the violation, or did not finish. */
  | Exclude<Rerun, { outcome: 'violation' }>;

interface FailingRun extends Failure {
  readonly directory: string;
  readonly run: TestRun;
  readonly violation: RunViolation;
}

export async function explainRun(original: TestRun, options: ExplainOptions): Promise<Explanation> {
  const { config, plan, onStep } = options;
  await using rerunner = new Rerunner(options);
  const kind = violationsIn(original)[0] ?? {};
  const replay = await rerunner.run(config);
  if (replay.outcome !== 'violation') return replay;
  const first = failureOf(replay, kind, scheduleOf(replay.run, config, plan));
  if (first === undefined) return { outcome: 'no violation', directory: replay.directory };
  onStep('the exact run: reproduced');

  const pinned = pinnedConfig(config, plan);
  const { smallest, withFullLoad } = await minimizeRun(first, {
    // Scripted operations have no schedule to vary.
    hasBudget: (stage) => plan.script === undefined && rerunner.runsLeft(maxTrials[stage]) >= 1,
    async attempt(schedule, step) {
      const rerun = await rerunner.run(configOf(pinned, schedule));
      const failure = failureOf(rerun, kind, schedule);
      if (rerun.outcome !== 'canceled') onStep(`${step}: ${failure ? 'still fails' : outcomeText(rerun)}`);
      return failure;
    },
  });
  const sentence = sentenceOf(smallest);
  onStep(`so far: ${sentence}`);
  const reruns = await findPointOfNoReturn(smallest, pinned, rerunner, options);
  await rerunner.discardAllBut(smallest.directory);

  const { directory, run, violation } = smallest;
  rememberStart(['plan', identityOf(parseSavedConfig(run.plan.config))]);
  const isTraced = await traceRun(directory, options.signal);
  const period = shownPeriod(reruns);
  const events =
    period === undefined ? { events: [], omittedEvents: 0 } : await windowEvents(directory, run, period);
  if (reruns.samples.length > 0)
    await writeFile(
      join(directory, pointOfNoReturnFile),
      `${JSON.stringify({ format: 1, ...reruns, isTraced, ...events })}\n`,
    );
  const { counterexample } = violation;
  const messages = counterexample === undefined ? [] : await savedMessages(directory, run, counterexample);
  const finding = findingOf(withFullLoad.run, config, plan);
  await writeCause(directory, run, { sentence, messages }, { ...finding, violation: sentence });
  const runs = plural(rerunner.runs + Number(isTraced), 'rerun');
  const cost = `${runs} took ${Math.round(rerunner.trials)} times the CPU time of the original`;
  const details = [`${reductionText(first.run, run)}. ${cost}.`, pointOfNoReturnText(reruns)];
  if (plan.environment.simulatesController && !isTraced && !options.signal.aborted)
    details.push('A replay of the result differed from it, so this store is not fully deterministic.');
  if (options.signal.aborted)
    details.push('The search was stopped early, so this is the best result so far.');
  return { outcome: 'explained', directory, sentence, details, messages };
}

/** The finding for `keep`, whose tries have other seeds. */
function findingOf(run: TestRun, config: SavedConfig, original: TestPlan): KeptFinding {
  const recording = faultsOfViolation(run);
  // Recorded faults count from the end of the warm-up, so its length is a part of their timing.
  const warmUpMs = Math.floor(parseSavedConfig(run.plan.config).warmUpMs ?? original.warmUpMs);
  // Without faults, only its length gives a try the chance to fail.
  const minLengthMs = recording.calls.length === 0 ? original.summary.timeLimitMs - warmUpMs : 0;
  const lengthMs = Math.max(recording.lengthMs, minLengthMs);
  return findingOfRun(run, { ...recording, lengthMs }, { ...withoutSchedule(config), warmUpMs });
}

function failureOf(rerun: Rerun, kind: ViolationName, schedule: Schedule): FailingRun | undefined {
  if (rerun.outcome !== 'violation') return undefined;
  const { directory, run } = rerun;
  const violation = firstOfKind(run, kind);
  if (violation === undefined) return undefined;
  const { atMs, counterexample } = violation;
  const times = defined({ atMs, fromMs: counterexample && counterexample.from / nanosPerMs });
  return { directory, run, violation, schedule, bystanders: bystandersOf(run, violation), ...times };
}

function outcomeText(rerun: Rerun): string {
  if (rerun.outcome === 'error') return shortened(singleLine(rerun.reason), 160);
  return rerun.outcome === 'violation' ? 'only another kind of violation' : 'no violation';
}

function sentenceOf({ run, violation: { counterexample, sentence, atMs = Infinity } }: FailingRun): string {
  return singleLine(
    counterexample === undefined
      ? faultsSentence(run, atMs * nanosPerMs, sentence)
      : causeSentence(run, counterexample, 0),
  );
}

function findPointOfNoReturn(
  { schedule, run: { history }, violation, fromMs }: FailingRun,
  pinned: SavedConfig,
  rerunner: Rerunner,
  { plan, onStep }: ExplainOptions,
): Promise<Reruns> {
  const culpritMs = violation.counterexample && history.time(violation.counterexample.culprit) / nanosPerMs;
  let errors = 0;
  return sampleReruns({
    schedule,
    provenMs: violation.atMs ?? history.time(history.length - 1) / nanosPerMs,
    hintsMs: [fromMs, culpritMs].filter((ms) => ms !== undefined),
    jobs: defaultJobs(plan.environment.name),
    runsLeft: () => (errors >= maxErrors || plan.script ? 0 : rerunner.runsLeft(maxTrials.window)),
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

/** `Reduced from 9 faults and 640 operations to 1 fault and 12 operations`. Names only what has decreased. */
function reductionText(before: TestRun, after: TestRun): string {
  const countFaults = ({ history, plan }: TestRun): number => faultSpans(history, plan.faults).length;
  const reduced = [
    { noun: 'fault', from: countFaults(before), to: countFaults(after) },
    { noun: 'operation', from: countInvocations(before.history), to: countInvocations(after.history) },
  ].filter(({ from, to }) => to < from);
  const text = (side: 'from' | 'to'): string =>
    reduced.map((each) => plural(each[side], each.noun)).join(' and ');
  return reduced.length === 0
    ? 'No smaller failing run was found'
    : `Reduced from ${text('from')} to ${text('to')}`;
}
