// Runs a test: starts the environment and the system, runs operations under faults, heals the faults, tears everything down
// and checks the history. Failures along the way are recorded as problems, and whatever was recorded is always checked.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { budget, withMaxPolls } from '../../checkers/checker.ts';
import { liveness } from '../../checkers/faults/liveness.ts';
import type { HarnessMeasures } from '../api/run.ts';
import { ImpossibleFaultError, UsageError } from '../core/errors.ts';
import { forbiddenPatterns } from '../core/system-roles.ts';
import { adds } from '../facts/additions.ts';
import type { Control } from '../facts/recorded-facts.ts';
import { logMarks } from '../nemesis/files/log-marks.ts';
import { saveComposeRecord } from '../run-directory/compose-record.ts';
import type { TestRun } from '../run-directory/finished-run.ts';
import { findAllForbiddenLines } from '../run-directory/forbidden-lines.ts';
import { readLeaders } from '../run-directory/leaders-file.ts';
import { makeRunDirectory, RunDirectory, type RunKeeper } from '../run-directory/run-directory.ts';
import { readStatusLines } from '../run-directory/status-file.ts';
import { checkRun, judgedRun } from '../verdict/check-run.ts';
import type { JudgedRun } from '../verdict/excuses/excuse.ts';
import { faultProblems } from '../verdict/fault-problems.ts';
import { hiddenReadProblems } from '../verdict/notes/client-bugs.ts';
import { idleNodesNote } from '../verdict/notes/idle-nodes.ts';
import { leaderNote } from '../verdict/notes/leader-note.ts';
import { raftFindingsOf } from '../verdict/raft/judge-raft.ts';
import { withoutTimings } from '../verdict/without-timings.ts';
import { controlPlan, needsControl, takeControl } from './control-run.ts';
import { recordHistory } from './record-history.ts';
import { withdrawClaim } from './released/withdraw-claims.ts';
import { type KeeperMaker, type RunOptions, RunState } from './state/run-state.ts';
import type { TestPlan } from './state/test-plan.ts';

/** Beside one for each op. A search polls its budget every few milliseconds. */
const SIMULATED_CHECK_POLLS = 1_000;
/** The time limit for checking an interrupted run. */
const INTERRUPTED_CHECK_MS = 30_000;

interface FinishedRun<Keeper extends RunKeeper = RunDirectory> {
  readonly run: TestRun;
  readonly directory: Keeper;
}

/** Is called once the run has its directory. */
type OnOpen = (state: RunState) => void;

/** Throws UsageError for a plan that cannot be run, EnvironmentError when the run directory cannot be made. */
export function runTest(plan: TestPlan, options: RunOptions = {}, onOpen?: OnOpen): Promise<FinishedRun> {
  const { directory, summary, environment } = plan;
  // Keep the name short: node data lives in this directory, and a Unix socket path is limited to 107 bytes.
  const name = environment.simulatesController === true ? 'run' : summary.name;
  return runAndKeep(
    plan,
    options,
    (startedAt, onWriteError) => new RunDirectory(makeRunDirectory(directory, name, startedAt), onWriteError),
    onOpen,
  );
}

/** Like {@link runTest}, but stores the run in whatever `makeKeeper` creates. */
export async function runAndKeep<Keeper extends RunKeeper>(
  plan: TestPlan,
  options: RunOptions,
  makeKeeper: KeeperMaker<Keeper>,
  onOpen?: OnOpen,
): Promise<FinishedRun<Keeper>> {
  const state = new RunState(plan, options, makeKeeper);
  await state.open();
  onOpen?.(state);
  if (state.directory.path !== undefined) saveComposeRecord(state.directory.path, plan.system.compose);
  let measures: HarnessMeasures | undefined;
  let endedBy: unknown;
  try {
    using _ = plan.system.watchOwnSwitches?.((found) => state.warn(withdrawClaim(plan, found)));
    measures = await recordHistory(plan, state);
  } catch (error) {
    const usage = usageErrorOf(error);
    if (usage !== undefined) throw usage;
    endedBy = error;
    const stage =
      error instanceof ImpossibleFaultError ? 'faults' : (state.failedStage ?? state.currentStage);
    // Being interrupted during startup does not count as a failure to start.
    const isStarting = state.failedStage === 'environment up' || state.failedStage === 'system up';
    if (!(state.isCutOff || state.isStoppedByCrash) || !isStarting) state.problem(stage, error);
  } finally {
    state.directory.closeHistory();
  }
  const history = state.history();
  const never = forbiddenPatterns(plan.system, plan.summary.nodes);
  if (never.size > 0 && state.directory.path !== undefined) {
    const { path } = state.directory;
    Object.assign(state.seen, await findAllForbiddenLines(path, never, logMarks(history)));
  }
  try {
    for (const broken of (await plan.findBrokenChecks?.(history, endedBy)) ?? [])
      state.addBrokenCheck(broken);
  } catch (error) {
    state.problem('check', error);
  }
  for (const problem of faultProblems(history)) state.problems.push(problem);
  state.problems.push(...hiddenReadProblems(history, plan.summary));
  const { summary, checkTimeoutMs, checkMemoryBytes: memoryBytes } = plan;
  const leaderLines = state.directory.path === undefined ? [] : await readLeaders(state.directory.path);
  const statusLines =
    state.directory.path === undefined ? undefined : await readStatusLines(state.directory.path);
  const isPartial = measures === undefined || state.ending.aborted;
  const raftFindings =
    state.raftRecording &&
    raftFindingsOf(state.raftRecording, judgedRun(summary, history, state.facts, isPartial), statusLines);
  if (raftFindings !== undefined) state.seen.raftFindings = raftFindings;
  const decision = {
    plan: { ...summary, required: plan.workload.required },
    ...state.facts,
    statusLines,
    leaderLines,
    checker: plan.checker,
    isPartial,
    // In-memory runs are fuzz trials, and the fuzzer reruns failing ones many times.
    verdictOnly: state.directory.path === undefined || plan.environment.simulatesController === true,
  };
  // After Ctrl-C the user is waiting.
  const timeMs = state.signal.aborted ? Math.min(INTERRUPTED_CHECK_MS, checkTimeoutMs) : checkTimeoutMs;
  const timed = budget({ timeMs, memoryBytes });
  // A simulated controller's clock stands still while it computes. What it leaves undecided is checked outside the simulation.
  const limit =
    plan.environment.simulatesController === true
      ? withMaxPolls(SIMULATED_CHECK_POLLS + history.length, timed)
      : timed;
  let checked = await state.stage('check', () => checkRun(history, decision, limit));
  // A simulated store gets its control run from outside the simulation.
  if (
    needsControl(checked.excused) &&
    plan.environment.simulatesController !== true &&
    adds(summary, 'control-run') &&
    !state.isCutOff
  ) {
    const control = await state.stage('control run', () =>
      runControl(plan, state.judgedSoFar(), state.directory.path, options),
    );
    state.seen.control = control;
    checked = await checkRun(history, { ...decision, control }, budget({ timeMs, memoryBytes }));
  }
  const result = plan.environment.epochMs === undefined ? checked : withoutTimings(checked);
  // Longer faults would not help a cluster that did not recover from these.
  const isStalled = result.parts?.[liveness]?.lacks?.some(({ of }) => of === 'recovery') === true;
  const notes =
    result.validity === 'invalid' || isStalled
      ? []
      : [leaderNote(summary, history, leaderLines), idleNodesNote(summary, history)];
  const run = state.finish(
    history,
    result,
    measures,
    notes.filter((note) => note !== undefined),
  );
  return { run, directory: state.directory };
}

async function runControl(
  plan: TestPlan,
  run: JudgedRun,
  ofRun: string | undefined,
  options: RunOptions,
): Promise<Control> {
  const directory = await mkdtemp(join(tmpdir(), 'faultline-control-'));
  try {
    const control = await runTest(controlPlan(plan, run, directory), { ...options, observer: {} });
    return await takeControl(control.directory.path, control.run.result, ofRun);
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}

/** Some errors in a plan surface only when the interpreter asks it for operations, which reports them as a cause. */
function usageErrorOf(error: unknown): UsageError | undefined {
  if (error instanceof UsageError) return error;
  const cause = error instanceof Error ? error.cause : undefined;
  return cause instanceof UsageError ? cause : undefined;
}
