// One trial of a store: runs its test in a temporary directory, and turns the run into the trial's line.

import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { conclusionOf, openDetails } from '../../../../checkers/checklist.ts';
import { faultCalls } from '../../../../checkers/faults/fault-spans.ts';
import { rarePlacesIn } from '../../../../checkers/faults/rare-places.ts';
import { writeReports } from '../../../check/write-reports.ts';
import { defined } from '../../../core/defined.ts';
import { traitsOf } from '../../../core/environment-traits.ts';
import { EnvironmentError } from '../../../core/errors.ts';
import { planConfig } from '../../../plan/plan-config.ts';
import { isCoverage } from '../../../run/assertions/assertions.ts';
import type { HarnessProblem, TestRun } from '../../../run/finished-run.ts';
import { readSavedAssertions, readSavedRun, type SavedRun } from '../../../run/run-directory/read-run.ts';
import { makeRunDirectory, openRunDirectory } from '../../../run/run-directory/run-directory.ts';
import { countInvocations } from '../../../run/run-state.ts';
import type { TestPlan } from '../../../run/test-plan.ts';
import {
  hasSignature,
  onePerSignature,
  signatureOf,
  testedImage,
  type Violation,
  violationsOf,
} from '../../runner/attempt.ts';
import { settingsOf } from '../../runner/expected-violations.ts';
import { copyRun } from '../campaign-directory.ts';
import type { FunctionCoverage } from '../coverage/function-coverage.ts';
import type { FinishedTrial } from '../fuzz-target.ts';
import { ownItems } from '../trial-checklist.ts';
import { missingVerdictOf, type TrialLine } from '../trial-line.ts';
import { type CheckedTrial, checkTrial } from './check-trial.ts';
import type { TrialConfig } from './search-space.ts';
import { trialChecklist, unusedFaultsOf } from './trial-coverage.ts';

/** Runs the tests of trials, in the simulator or in worker processes. */
export interface TrialExecutor extends AsyncDisposable {
  /** Writes below `scratch`. Throws UsageError for an error in the adapter, and EnvironmentError if the test left no run. */
  run(config: TrialConfig, plan: TestPlan, scratch: string, signal: AbortSignal): Promise<Execution>;
}

/** The executor stopped the test before it had recorded anything. */
export class TrialStopped extends EnvironmentError {}

export interface Execution extends Pick<TrialLine, 'digest' | 'simulatedMs' | 'events'> {
  /** The run directory. */
  readonly directory: string;
  readonly isValid: boolean;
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
  readonly stopped?: string;
  /** It ran in a controller that serves many runs. After a rerun that differed, the executor no longer uses one. */
  readonly sharesController?: boolean;
  /** Reruns a test with these new violations. Resolves to whether the rerun was identical, or to undefined if there was none. */
  readonly repeat?: (signatures: readonly string[]) => Promise<boolean | undefined>;
}

export interface StoreTrial
  extends FinishedTrial,
    Pick<Execution, 'diskCalls' | 'checkpoints' | 'programs' | 'sharesController'> {
  /** Why the trial is a harness failure, if it left a run. */
  readonly problem?: HarnessProblem;
  /** It has a violation that its config does not continue after. */
  readonly hasNewViolation?: boolean;
  /** Absent if the trial left no run. */
  readonly readRun?: () => Promise<SavedRun>;
}

const maxRarePlaces = 5;

/** A finding that only a shared controller gave cannot be replayed, so the same test in a new one takes its place, unless that finds nothing. */
export async function runStoreTrial(
  config: TrialConfig,
  executor: TrialExecutor,
  corpus: string,
  signal: AbortSignal,
): Promise<StoreTrial> {
  const trial = await runOnce(config, executor, corpus, signal);
  if (trial.line.repeats !== false || trial.sharesController !== true) return trial;
  // An error in this run must not hide the violation.
  const again = await runOnce(config, executor, corpus, signal).catch(() => undefined);
  const [kept, dropped] =
    again?.hasNewViolation === true && again.line.repeats !== false ? [again, trial] : [trial, again];
  await dropped?.[Symbol.asyncDispose]();
  return kept;
}

async function runOnce(
  config: TrialConfig,
  executor: TrialExecutor,
  corpus: string,
  signal: AbortSignal,
): Promise<StoreTrial> {
  const { plan } = await planConfig(config);
  const scratch = await mkdtemp(join(tmpdir(), 'faultline-fuzz-'));
  const removal = { [Symbol.asyncDispose]: () => rm(scratch, { recursive: true, force: true }) };
  const drawn = {
    seed: config.seed,
    workload: plan.summary.workload,
    faults: plan.faults,
    ...settingsOf(plan),
  };
  try {
    const execution = await executor.run(config, plan, scratch, signal);
    const { directory, digest, simulatedMs, events, functions, diskCalls, programs, sharesController } =
      execution;
    const line = {
      ...drawn,
      digest,
      simulatedMs,
      events,
      isUnknown: false,
      ...(await coverageOf(directory)),
      ...defined({ image: await imageOf(directory) }),
    };
    const observed = {
      ...defined({ functions, diskCalls, checkpoints: execution.checkpoints, programs, sharesController }),
      readRun: () => readSavedRun(directory),
    };
    const check = () => checkTrial(directory, plan, execution.cpuLeftMs ?? Infinity, signal);
    const saveChecked = async (to: string, { inCopy }: CheckedTrial): Promise<void> => {
      await copyRun(directory, to);
      await writeReports(await inCopy(to), openRunDirectory(to), () => {});
    };
    if (execution.isValid)
      return {
        line: { ...line, ...(await validOutcome(directory)) },
        saveRun: async (to) => saveChecked(to, await check()),
        ...observed,
        ...removal,
      };
    const checked = await check();
    const { run } = checked;
    const newSignatures = violationsOf(run.result)
      .filter((each) => !isKnown(each, config))
      .map(signatureOf);
    const saveRun = (to: string): Promise<void> => saveChecked(to, checked);
    const addToCorpus = async (): Promise<string> => {
      const to = makeRunDirectory(corpus, plan.summary.name, new Date());
      await saveRun(to);
      return to;
    };
    return {
      line: { ...line, ...(await outcomeOf(run, execution, newSignatures)) },
      hasNewViolation: newSignatures.length > 0,
      ...(run.verdict.conclusion === 'harness-failure' && defined({ problem: run.problems[0] })),
      saveRun,
      addToCorpus,
      ...observed,
      ...removal,
    };
  } catch (error) {
    await removal[Symbol.asyncDispose]();
    if (!(error instanceof EnvironmentError)) throw error;
    const outcome =
      error instanceof TrialStopped
        ? { isUnknown: true, note: error.message }
        : { isUnknown: false, finding: { kind: 'harness', summary: error.message } as const };
    return { line: { ...drawn, digest: '', simulatedMs: 0, events: 0, ...outcome }, ...removal };
  }
}

/** A valid run is not checked again. */
async function validOutcome(directory: string): Promise<Partial<TrialLine>> {
  const run = await readSavedRun(directory);
  return { ...defined({ checklist: run.checklist, excused: run.excused }), ...unusedFaultsIn(run) };
}

function unusedFaultsIn(run: Pick<TestRun, 'plan' | 'history'>): Pick<TrialLine, 'unusedFaults'> {
  const unusedFaults = unusedFaultsOf(run);
  return unusedFaults.length > 0 ? { unusedFaults } : {};
}

async function outcomeOf(
  run: TestRun,
  { stopped, repeat }: Execution,
  newSignatures: readonly string[],
): Promise<Partial<TrialLine>> {
  const { sentence } = run.verdict;
  const checklist = trialChecklist(run, stopped);
  const shown = { checklist, ...defined({ excused: run.verdict.excused }), ...unusedFaultsIn(run) };
  const conclusion = conclusionOf(ownItems(checklist));
  if (conclusion === 'valid') return shown;
  if (conclusion === 'harness-failure')
    return { ...shown, finding: { kind: 'harness', summary: sentence }, ...missingVerdictOf(run) };
  if (conclusion !== 'violation')
    return {
      ...shown,
      isUnknown: true,
      ...(stopped === undefined ? missingVerdictOf(run) : { note: openDetails(checklist)[0] ?? stopped }),
    };
  const violations = onePerSignature(violationsOf(run.result));
  const repeats = await repeat?.(newSignatures);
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
  return continueAfter.some((name) => name === violation.shape || hasSignature(violation, name));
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
