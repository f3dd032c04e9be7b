// Runs a fuzz campaign into its directory, for `faultline fuzz` and for a gate.

import { textsAt } from '../../../checkers/remark.ts';
import { type UncheckedItem, unchecked } from '../../../checkers/unchecked-item.ts';
import { omissionRemarks } from '../../../reports/model/verdict/unchecked-items.ts';
import { safeLine } from '../../../reports/text/safe-text.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { UsageError } from '../../core/errors.ts';
import { noteViolation } from '../../core/process/exit-guard.ts';
import { neverValidWarning } from '../../plan/never-valid.ts';
import type { StatusLine } from '../../terminal/status-line.ts';
import { acceptanceOf, isAbout, today } from '../runner/expected-violations.ts';
import type { ExpectedViolation } from '../runner/policy.ts';
import { type Campaign, trialCounts } from './campaign.ts';
import { CampaignClock, type Standing } from './campaign-clock.ts';
import { writeFinishedCampaign } from './campaign-directory.ts';
import { describeCampaign } from './campaign-identity.ts';
import { CampaignNews } from './campaign-news.ts';
import { CampaignProgress } from './campaign-progress.ts';
import { CampaignRecorder } from './campaign-recorder.ts';
import { fuzz } from './fuzz-loop.ts';
import { type FuzzOptions, flagNeedingSystem } from './fuzz-options.ts';
import { type FuzzPlan, fuzzPlan } from './fuzz-plan.ts';
import type { FuzzTarget, ObserveTrial } from './fuzz-target.ts';
import { missedOpening, noRandomTrials } from './missed-opening.ts';
import { whyCampaignNeverValid } from './never-valid.ts';
import { namedFaults } from './reports/campaign-facts.ts';
import type { CampaignPlan, TrialLine } from './trial-line.ts';
import { trialName } from './trial-name.ts';

/** A campaign whose options are valid, and that has not started. */
export interface PreparedCampaign extends AsyncDisposable {
  readonly plan: FuzzPlan;
  readonly target: FuzzTarget;
  readonly described: CampaignPlan;
  readonly expected: readonly ExpectedViolation[];
}

export interface CampaignRun {
  readonly signal: AbortSignal;
  readonly status: StatusLine;
  /** Replaces the plan's time limit if it is shorter. */
  readonly maxMs?: number;
  /** A gate's campaign may take much longer than its time to get its trials. */
  readonly isInGate?: boolean;
  /** Faults, and workloads as `workload=NAME`, that the campaign must reach even if its opening would use up the time. */
  readonly required?: readonly string[];
  readonly onTrial?: (line: TrialLine) => void;
}

/** Throws UsageError. */
export async function prepareCampaign(
  options: FuzzOptions,
  expected: readonly ExpectedViolation[],
): Promise<PreparedCampaign> {
  const plan = fuzzPlan(options);
  const target = await targetOf(options, plan, expected);
  const described = describeCampaign(options, plan, target);
  return { plan, target, described, expected, [Symbol.asyncDispose]: () => target[Symbol.asyncDispose]() };
}

async function targetOf(
  options: FuzzOptions,
  plan: FuzzPlan,
  expected: readonly ExpectedViolation[],
): Promise<FuzzTarget> {
  const { system = 'register' } = options;
  if (options.baseImage !== undefined && traitsOf(plan.environment).runsLocally)
    throw new UsageError('--base-image needs --env docker');
  if (options.system !== undefined || !traitsOf(plan.environment).isDeterministic) {
    const { storeTarget } = await import('./store/store-target.ts');
    return storeTarget({ ...options, system, environment: plan.environment }, plan, expected);
  }
  const misplaced = flagNeedingSystem(options);
  if (misplaced !== undefined)
    throw new UsageError(`--${misplaced} needs --system to apply to a fuzz campaign`);
  return (await import('./register/register-target.ts')).registerTarget(plan);
}

/** An error in the adapter ends the campaign, and is its `usageError`. */
export async function runCampaign(
  prepared: PreparedCampaign,
  directory: string,
  { signal, status, maxMs = Infinity, onTrial, required = [], isInGate = false }: CampaignRun,
): Promise<Campaign> {
  const { plan, target, described } = prepared;
  using recorder = new CampaignRecorder(directory, described, target);
  // The result and its report say what matters of these lines, so a terminal need not keep them.
  const say = (text: string): void => status.show(text);
  const announce = isInGate ? say : status.print;
  announce(`Fuzzing ${safeLine(target.system)} (${plan.environment}); results in ${directory}`);
  say(spaceText(target));
  const gaps = textsAt('warning', omissionRemarks(target.omissions ?? [], 'valid'));
  for (const note of [...target.notes, ...gaps]) announce(note);
  const news = new CampaignNews(status.print, say);
  using progress = new CampaignProgress(status, () => ({ ...recorder.result(), findings: news.findings }));
  const observe: ObserveTrial = (trial) => ({
    ...progress.running.add(trialName(trial)),
    onOverdue: () => say(`${trialName(trial)} has yet to finish its recovery, so it gets more time`),
    onChecked(line) {
      const marked = withAcceptance(line, prepared);
      news.announce(marked);
      if (news.findings > 0) noteViolation();
      recorder.notice(marked);
    },
  });
  // A second Ctrl-C exits at once.
  const writeAtExit = (): void => recorder.writeSoFar(signal.aborted ? 'interrupted' : undefined);
  process.on('exit', writeAtExit);
  const finish = async (ended: Campaign['ended']): Promise<Campaign> => {
    const campaign = recorder.writeEnded(ended);
    process.off('exit', writeAtExit);
    await writeFinishedCampaign(directory, campaign);
    return campaign;
  };
  try {
    const begunMs = performance.now();
    const source = await target.start(signal, say, observe);
    recorder.timing = source.timing;
    for (const reason of whyCampaignNeverValid(plan, described, source))
      status.print(neverValidWarning('campaign', reason));
    if (source.corpus.length > 0) say(`starting with the corpus: ${source.corpus.length} in ${plan.corpus}`);
    const measuringMs = performance.now() - begunMs;
    const clock = new CampaignClock({
      timeLimitMs: plan.timeLimitMs,
      budgetMs: maxMs,
      measuringMs,
      isInGate,
      finishesOpening: plan.finishesOpening,
    });
    const standing = (): Standing =>
      standingOf(recorder.result('finished'), required, performance.now() - begunMs);
    using overtime = watchTime(clock, standing, progress.explain);
    const limited = { ...plan, timeLimitMs: clock.limitMs - measuringMs };
    let hasRandomTrial = false;
    const ended = await fuzz({ ...source, unopened: [...(source.unopened ?? []), ...required] }, limited, {
      signal,
      observe,
      needsMore: overtime.needsMore,
      deadline: overtime.deadline,
      finishesOpening: () => clock.finishesOpening(performance.now() - begunMs),
      onTimeUp({ seed, finished, waiting }) {
        if (seed !== undefined) recorder.omissions.push(...lostSeeds(plan, seed, maxMs));
        if (!hasRandomTrial && finished.length > 0) recorder.omissions.push(noRandomTrials);
        recorder.missedOpening = missedOpening(finished, waiting, performance.now() - begunMs);
      },
      onDeferred: (trial) =>
        say(
          `${trialName(trial)} has stalled, and needs more time to show whether the store recovers, so it will run again`,
        ),
      withAcceptance: (line) => withAcceptance(line, prepared),
      onInterrupted: (trial) => recorder.keepInterrupted(trial),
      async record(trial, ran, isFromCorpus) {
        using _ = progress.running.add(trialName(ran), () => 'writing its reports');
        const { line, fresh } = await recorder.record(trial, ran, isFromCorpus);
        hasRandomTrial ||= !isFromCorpus && line.opening === undefined;
        onTrial?.(line);
        news.confirm(line, fresh);
        // The verdict is about to say it.
        const isExpected = line.finding?.kind === 'harness' ? source.didNotStart : source.isNeverValid?.();
        if (isExpected !== true) news.explain(line);
        overtime.announce();
      },
    });
    return await finish(ended);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    recorder.usageError = error.message;
    return await finish('failure');
  } finally {
    process.off('exit', writeAtExit);
    status.clear();
  }
}

function standingOf(campaign: Campaign, required: readonly string[], elapsedMs: number): Standing {
  const { faults = {}, workloads = {} } = campaign.exercised;
  const isExercised = (name: string): boolean =>
    (faults[name] ?? workloads[name.replace(/^workload=/, '')] ?? 0) > 0;
  const { conclusion } = campaign.verdict;
  const isUnknown = conclusion === 'unknown' || (conclusion === 'valid' && !required.every(isExercised));
  return { ...trialCounts(campaign), elapsedMs, isUnknown };
}

/** Says once why the campaign takes longer than its time. */
function watchTime(clock: CampaignClock, standing: () => Standing, say: (text: string) => void) {
  const stop = new AbortController();
  const timer = setInterval(() => clock.mustStop(standing()) && stop.abort(), 1_000).unref();
  let [isExtended, hasSaid] = [false, false];
  return {
    deadline: stop.signal,
    needsMore(this: void): boolean {
      isExtended = !stop.signal.aborted && clock.whyLonger(standing()) !== undefined;
      return isExtended;
    },
    /** Call this once a trial has been counted. */
    announce(): void {
      const why = isExtended && !hasSaid ? clock.whyLonger(standing()) : undefined;
      if (why === undefined) return;
      hasSaid = true;
      say(why);
    },
    [Symbol.dispose]: () => clearInterval(timer),
  };
}

/** The seeds that were asked for, and that the campaign did not get to. */
function lostSeeds(
  { lastSeed, timeLimitMs }: FuzzPlan,
  seed: number,
  maxMs: number,
): readonly UncheckedItem[] {
  if (lastSeed === Infinity) return [];
  const why = maxMs < timeLimitMs ? '--budget ended the campaign' : "the campaign's time was up";
  return [unchecked({ level: 'warning', name: `fuzzing the seeds ${seed}..${lastSeed}`, why })];
}

function spaceText(target: FuzzTarget): string {
  const { workloads = [], faults = [] } = target.space;
  return `workloads: ${workloads.join(', ')}; faults: ${namedFaults(faults, target).join(', ') || 'none'}`;
}

function withAcceptance(line: TrialLine, { expected, described }: PreparedCampaign): TrialLine {
  const { violations, workload = '', faults = [], unusedFaults = [], settings = [] } = line;
  if (violations === undefined) return line;
  const known = expected.filter((entry) =>
    isAbout(entry, { ...described, workload, faults, unusedFaults, settings }),
  );
  return {
    ...line,
    violations: violations.map((violation) => {
      const { isAccepted, note, entries } = acceptanceOf({ violations: [violation] }, known, today());
      if (note === undefined || entries !== undefined) return violation;
      return { ...violation, ...(isAccepted ? { accepted: note } : { expired: note }) };
    }),
  };
}
