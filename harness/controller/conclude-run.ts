// Checks what a run has recorded, with a control run if the verdict needs one.

import { type Budget, budget, withMaxPolls } from '../../checkers/checker.ts';
import type { HarnessMeasures } from '../api/run.ts';
import { simulatesInProcess } from '../core/environment-traits.ts';
import { adds } from '../facts/additions.ts';
import type { TestRun } from '../run-directory/finished-run.ts';
import { checkRun, faultProblems, judgedRun, type RunRecord, raftFindingsOf } from '../verdict/check-run.ts';
import { type ControlRunner, makeControlRun, needsControl } from './control-run.ts';
import { finishRun } from './finish-run.ts';
import { hiddenReadProblems } from './state/client-bugs.ts';
import type { RunState } from './state/run-state.ts';
import type { TestPlan } from './state/test-plan.ts';
import { withoutTimings } from './without-timings.ts';

/** Beside one for each op. A search polls its budget every few milliseconds. */
const simulatedCheckPolls = 1_000;
/** After Ctrl-C the user is waiting. */
const interruptedCheckMs = 30_000;

/** The operations have reached their end, or an error has ended the run. */
export interface RecordingEnd {
  readonly measures?: HarnessMeasures;
  readonly error?: unknown;
}

export async function concludeRun(
  plan: TestPlan,
  state: RunState,
  { measures, error }: RecordingEnd,
  runControl: ControlRunner,
): Promise<TestRun> {
  const { summary, environment } = plan;
  const history = state.history();
  try {
    for (const broken of (await plan.findBrokenChecks?.(history, error)) ?? []) state.addBrokenCheck(broken);
  } catch (cause) {
    state.problem('check', cause);
  }
  for (const problem of faultProblems(history)) state.problems.push(problem);
  state.problems.push(...hiddenReadProblems(history, summary));

  const checks = gatherChecks(plan, state, measures === undefined || state.end.isCutShort);
  const timeMs = Math.min(state.signal.aborted ? interruptedCheckMs : Infinity, plan.checkTimeoutMs);
  const newBudget = (): Budget => budget({ timeMs, memoryBytes: plan.checkMemoryBytes });
  // A simulated controller's clock stands still while it computes. What it leaves undecided is checked outside the simulation, and
  // its control run starts from there too.
  const isSimulated = environment.simulatesController === true;
  const limit = isSimulated ? withMaxPolls(simulatedCheckPolls + history.length, newBudget()) : newBudget();
  let checked = await state.stage('check', () => checkRun(history, checks, limit));
  if (needsControl(checked.excused) && !isSimulated && adds(summary, 'control-run') && !state.end.isCutOff) {
    const control = await state.stage('control run', () => makeControlRun(plan, state, runControl));
    state.seen.control = control;
    checked = await checkRun(history, { ...checks, control }, newBudget());
  }
  const result = simulatesInProcess(environment) ? withoutTimings(checked) : checked;
  return finishRun(plan, state, result, measures);
}

/** All that the verdict depends on, besides the history. */
function gatherChecks(plan: TestPlan, state: RunState, isPartial: boolean): RunRecord {
  const { raftRecording, statusLines, leaderLines = [] } = state.recordings;
  const run = () => judgedRun(plan.summary, state.history(), state.facts, isPartial);
  const raftFindings = raftRecording && raftFindingsOf(raftRecording, run(), statusLines);
  if (raftFindings !== undefined) state.seen.raftFindings = raftFindings;
  return {
    plan: { ...plan.summary, required: plan.workload.required },
    ...state.facts,
    statusLines,
    leaderLines,
    checker: plan.checker,
    knownViolations: plan.continueAfter,
    isPartial,
    // In-memory runs are fuzz trials, and the fuzzer reruns failing ones many times.
    verdictOnly: state.directory.path === undefined || plan.environment.simulatesController === true,
  };
}
