// One trial of a store: runs its test in a temporary directory, and turns the run into the trial's line.

import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { conclusionOf, countsAgainstStore, openDetails } from '../../../../checkers/checklist.ts';
import { extentOf } from '../../../../checkers/coverage/extent.ts';
import { faultCalls } from '../../../../checkers/faults/fault-spans.ts';
import { rarePlacesIn } from '../../../../checkers/faults/rare-places.ts';
import { countInvocations } from '../../../../checkers/history/operation-kinds.ts';
import { isRoutine } from '../../../../reports/model/verdict/excused-events.ts';
import type { HarnessProblem } from '../../../api/run.ts';
import { writeReports } from '../../../check/write-reports.ts';
import type { TestPlan } from '../../../controller/state/test-plan.ts';
import { defined } from '../../../core/defined.ts';
import { traitsOf } from '../../../core/environment-traits.ts';
import { EnvironmentError } from '../../../core/errors.ts';
import { isCoverage } from '../../../facts/assertions.ts';
import { planConfig } from '../../../plan/plan-config.ts';
import type { TestRun } from '../../../run-directory/finished-run.ts';
import { readLeaders } from '../../../run-directory/leaders-file.ts';
import { readSavedAssertions, readSavedRun, type SavedRun } from '../../../run-directory/read-run.ts';
import { makeRunDirectory, openRunDirectory } from '../../../run-directory/run-directory.ts';
import { readStatusLines } from '../../../run-directory/status-file.ts';
import { checkLabel } from '../../../terminal/run-status.ts';
import {
  isNamedIn,
  onePerSignature,
  sharedItems,
  signatureOf,
  testedImage,
  type Violation,
  violationsOf,
} from '../../runner/attempt.ts';
import { settingsOf } from '../../runner/expected-violations.ts';
import { copyRun } from '../campaign-directory.ts';
import type { FunctionCoverage } from '../coverage/function-coverage.ts';
import type { FinishedTrial, TrialControl } from '../fuzz-target.ts';
import { missingVerdict, ownItems } from '../trial-checklist.ts';
import { missingVerdictOf, type TrialLine } from '../trial-line.ts';
import { type CheckedTrial, checkTrial } from './check-trial.ts';
import type { WatchedRun } from './measure-election.ts';
import { longStallMs } from './overdue.ts';
import type { TrialConfig } from './search-space.ts';
import { isStalledAt, trialChecklist, unusedFaultsOf } from './trial-coverage.ts';
import { type Stop, timeWasUp } from './trial-stop.ts';
import { whyUnreadable } from './unreadable-store.ts';

/** Runs the tests of trials, in the simulator or in worker processes. */
export interface TrialExecutor extends AsyncDisposable {
  /** Writes below `scratch`. Throws UsageError for an error in the adapter, and EnvironmentError if the test left no run. */
  run(config: TrialConfig, plan: TestPlan, scratch: string, control: TrialControl): Promise<Execution>;
}

/** The executor stopped the test before it had recorded anything. */
export class TrialStopped extends EnvironmentError {
  readonly stop: Stop;

  constructor(stop: Stop) {
    super(stop.reason);
    this.stop = stop;
  }
}

export interface Execution extends Pick<TrialLine, 'digest' | 'simulatedMs' | 'events'> {
  /** The run directory. */
  readonly directory: string;
  readonly isValid: boolean;
  /** The run's own check has found a violation. */
  readonly isInvalid?: boolean;
  readonly functions?: FunctionCoverage;
  /** What its CPU limit leaves for the check. Absent if there is no limit. */
  readonly cpuLeftMs?: number;
  /** By node, how many calls changed its disk. Only the simulator knows. */
  readonly diskCalls?: Readonly<Record<string, number>>;
  /** The commands and binaries of this machine that the nodes ran. Only the simulator knows, and only if it did not stop the test. */
  readonly programs?: readonly string[];
  /** How many system calls the nodes had made by each second. Only the simulator knows. */
  readonly checkpoints?: readonly { readonly ms: number; readonly calls: number }[];
  /** Why the executor stopped the test. */
  readonly stopped?: Stop;
  /** Compares a run that is not valid with a rerun, if it has one or if one of these new violations needs one. */
  readonly repeat?: (signatures: readonly string[]) => Promise<Repetition>;
}

export interface Repetition {
  /** Whether the rerun was identical; absent if there was no complete rerun. */
  readonly repeats?: boolean;
  /** Absent if it was identical. */
  readonly rerun?: Execution;
}

export interface StoreTrial extends FinishedTrial, Pick<Execution, 'diskCalls' | 'checkpoints' | 'programs'> {
  /** The deadline stopped it, and it was not stalled. */
  readonly isOutOfTime?: boolean;
  /** It has no verdict, because a check could not read the store. */
  readonly isUnreadable?: boolean;
  /** Why the trial is a harness failure, if it left a run. */
  readonly problem?: HarnessProblem;
  /** It or a rerun has a violation that its config does not continue after. */
  readonly hasNewViolation?: boolean;
  /** Absent if the trial left no run. */
  readonly readRun?: () => Promise<SavedRun & WatchedRun>;
}

const maxRarePlaces = 5;

interface Context extends TrialControl {
  readonly config: TrialConfig;
  readonly plan: TestPlan;
  readonly corpus: string;
}

export async function runStoreTrial(
  config: TrialConfig,
  executor: TrialExecutor,
  corpus: string,
  control: TrialControl,
): Promise<StoreTrial> {
  const { plan } = await planConfig(config);
  const trial = await runInScratch(executor, { ...control, config, plan, corpus });
  const isKept = trial.hasNewViolation === true || control.signal.aborted;
  return trial.isOutOfTime === true && !isKept ? asCutOff(trial) : trial;
}

/** It shows nothing, and leaves nothing open. What the store did in it is still listed. */
function asCutOff(trial: StoreTrial): StoreTrial {
  const { seed, digest, simulatedMs, events, finding, excused: all = [] } = trial.line;
  if (finding !== undefined || missingVerdict(trial.line) === undefined) return trial;
  const excused = all.filter((event) => !isRoutine(event));
  return {
    line: { seed, digest, simulatedMs, events, isUnknown: true, isCutOff: true, note: timeWasUp, excused },
    [Symbol.asyncDispose]: () => trial[Symbol.asyncDispose](),
  };
}

async function runInScratch(executor: TrialExecutor, context: Context): Promise<StoreTrial> {
  const { config, plan } = context;
  const scratch = await mkdtemp(join(tmpdir(), 'faultline-fuzz-'));
  const removal = { [Symbol.asyncDispose]: () => rm(scratch, { recursive: true, force: true }) };
  try {
    return { ...(await trialOf(await executor.run(config, plan, scratch, context), context)), ...removal };
  } catch (error) {
    await removal[Symbol.asyncDispose]();
    if (!(error instanceof EnvironmentError)) throw error;
    const outcome =
      error instanceof TrialStopped
        ? { isUnknown: true, note: error.message }
        : { isUnknown: false, finding: { kind: 'harness', summary: error.message } as const };
    return {
      line: { ...drawnOf(context), digest: '', simulatedMs: 0, events: 0, ...outcome },
      isOutOfTime: outcome.note === timeWasUp,
      isDeferred: error instanceof TrialStopped && error.stop.isDeferred === true,
      ...removal,
    };
  }
}

function drawnOf({ config: { seed }, plan }: Context) {
  const { workload, nodes } = plan.summary;
  return { seed, workload, nodes: nodes.length, faults: plan.faults, ...settingsOf(plan) };
}

/** A rerun that differs takes the place only of a run that does not count against the store. Otherwise, its violations add a trial. */
async function trialOf(
  execution: Execution,
  context: Context,
): Promise<Omit<StoreTrial, typeof Symbol.asyncDispose>> {
  const { config, plan, corpus, signal, observer } = context;
  const { directory, digest, simulatedMs, events, functions, diskCalls, checkpoints, programs } = execution;
  const line = {
    ...drawnOf(context),
    digest,
    simulatedMs,
    events,
    isUnknown: false,
    ...(await coverageOf(directory)),
    ...defined({ image: await imageOf(directory) }),
  };
  const observed = {
    ...defined({ functions, diskCalls, checkpoints, programs }),
    readRun: async () => ({ ...(await readSavedRun(directory)), leaders: await readLeaders(directory) }),
  };
  const check = () => checkTrial(execution, plan, signal);
  const saveChecked = async (to: string, { inCopy }: CheckedTrial): Promise<void> => {
    await copyRun(directory, to);
    await writeReports(await inCopy(to), openRunDirectory(to), () => {});
  };
  if (execution.isValid) {
    const saved = await readSavedRun(directory);
    return {
      line: { ...line, ...validOutcome(saved) },
      saveRun: async (to) => saveChecked(to, await check()),
      ...observed,
    };
  }
  observer?.onActivity(() => checkLabel);
  const checked = await check();
  const { run } = checked;
  const newSignatures = violationsOf(run.result)
    .filter((each) => !isKnown(each, config))
    .map(signatureOf);
  if (newSignatures.length > 0) observer?.onChecked({ ...line, ...outcomeOf(run, execution, undefined) });
  const saveRun = (to: string): Promise<void> => saveChecked(to, checked);
  const addToCorpus = async (): Promise<string> => {
    const to = makeRunDirectory(corpus, plan.summary.name, new Date());
    await saveRun(to);
    return to;
  };
  const { repeats, rerun } = (await execution.repeat?.(newSignatures)) ?? {};
  const again = rerun && (await trialOf(rerun, context));
  if (again !== undefined && !countsAgainstStore(run.verdict.checklist) && !execution.isInvalid) return again;
  const reruns = again === undefined ? [] : [again, ...(again.reruns ?? [])];
  const { stopped } = execution;
  const hasNewViolation = newSignatures.length > 0 || again?.hasNewViolation === true;
  const cause =
    run.verdict.conclusion === 'unknown' ? whyUnreadable(run, await readStatusLines(directory)) : undefined;
  return {
    line: { ...line, ...outcomeOf(run, execution, repeats), ...defined({ note: cause, cause }) },
    isUnreadable: cause !== undefined,
    isOutOfTime: stopped?.reason === timeWasUp && !isStalledAt(stopped, run),
    isDeferred: !hasNewViolation && stopped?.isDeferred === true,
    ...defined({ stalledMs: longStallMs(run) }),
    reruns: reruns.filter((each) => each.line.finding?.kind === 'violation'),
    hasNewViolation,
    ...(run.verdict.conclusion === 'harness-failure' && defined({ problem: run.problems[0] })),
    saveRun,
    addToCorpus,
    ...observed,
  };
}

/** A valid run is not checked again. */
function validOutcome(run: SavedRun): Partial<TrialLine> {
  return { ...sharedItems(run), ...testedIn(run) };
}

function testedIn(run: Pick<TestRun, 'plan' | 'history'>): Pick<TrialLine, 'extent' | 'unusedFaults'> {
  const unusedFaults = unusedFaultsOf(run);
  return { extent: extentOf(run), ...(unusedFaults.length > 0 && { unusedFaults }) };
}

function outcomeOf(run: TestRun, { stopped }: Execution, repeats: boolean | undefined): Partial<TrialLine> {
  const { sentence } = run.verdict;
  const checklist = trialChecklist(run, stopped);
  const shown = { ...sharedItems({ ...run.verdict, checklist }), ...testedIn(run) };
  const conclusion = conclusionOf(ownItems(checklist));
  if (conclusion === 'valid') return shown;
  if (conclusion === 'harness-failure')
    return { ...shown, finding: { kind: 'harness', summary: sentence }, ...missingVerdictOf(run) };
  if (conclusion !== 'violation')
    return {
      ...shown,
      isUnknown: true,
      ...(stopped === undefined
        ? missingVerdictOf(run)
        : { note: openDetails(checklist)[0] ?? stopped.reason }),
    };
  const violations = onePerSignature(violationsOf(run.result));
  const remark = repeats === undefined ? 'not repeated' : repeats ? 'repeats' : 'the rerun differed';
  const operations = countInvocations(run.history);
  return {
    finding: {
      kind: 'violation',
      summary: `${sentence} [${traitsOf(run.plan.environment).isDeterministic ? remark : 'not deterministic'}]`,
    },
    violations,
    operations,
    ...defined({ repeats, rarePlaces: lastRarePlaces(run) }),
    ...shown,
    ...(operations > 0 && !hasSuccess(run) && { servedNothing: true }),
    ...(operations === 0 &&
      run.result.parts?.['crashes']?.validity === 'invalid' && { crashedAtStartup: true }),
  };
}

function hasSuccess({ history }: TestRun): boolean {
  return [...history].some(({ type, process }) => type === 'ok' && process !== 'nemesis');
}

function lastRarePlaces({ history, heldAtEnd = [] }: TestRun): string[] | undefined {
  const byFault = [...faultCalls(history).map(({ outcome }) => rarePlacesIn(outcome.evidence)), heldAtEnd];
  return byFault.findLast((places) => places.length > 0)?.slice(-maxRarePlaces);
}

function isKnown(violation: Violation, { continueAfter = [] }: TrialConfig): boolean {
  return isNamedIn(continueAfter, violation);
}

async function imageOf(directory: string): Promise<string | undefined> {
  const { versions } = JSON.parse(await readFile(join(directory, 'run.json'), 'utf8')) as Pick<
    TestRun,
    'versions'
  >;
  return testedImage(versions);
}

async function coverageOf(directory: string): Promise<Pick<TrialLine, 'coverage'>> {
  const goals = (await readSavedAssertions(directory)).filter(isCoverage);
  // Covered ones come last, and win over others with the same message.
  const entries = goals
    .toSorted((a, b) => a.passes - b.passes)
    .map(({ message, passes }) => [message, passes > 0]);
  return goals.length === 0 ? {} : { coverage: Object.fromEntries(entries) };
}
