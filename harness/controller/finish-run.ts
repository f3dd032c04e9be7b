// Gives a checked run its verdict and its notes, and stores them.

import type { CheckResult } from '../../checkers/checker.ts';
import { countInvocations } from '../../checkers/history/operation-kinds.ts';
import type { HarnessMeasures } from '../api/run.ts';
import { traitsOf } from '../core/environment-traits.ts';
import { shellWords } from '../core/process/shell-words.ts';
import { maskTexts } from '../core/secrets/known-secrets.ts';
import type { TestRun } from '../run-directory/finished-run.ts';
import { raftEvidenceOf } from '../run-directory/raft/raft-evidence.ts';
import { conclude, type Verdict } from '../verdict/conclude.ts';
import { overload, overloadNote, stallNote } from './state/overload-note.ts';
import { RunState } from './state/run-state.ts';
import type { TestPlan } from './state/test-plan.ts';

/** A stage that failed sooner than this did not time out, so the machine's load is not the cause. */
const minSlowStageMs = 3_000;

export function finishRun(
  plan: TestPlan,
  state: RunState,
  result: CheckResult,
  measures: HarnessMeasures | undefined,
): TestRun {
  const { summary, checkTimeoutMs: timeMs, checkMemoryBytes: memoryBytes } = plan;
  const {
    directory: { path },
    problems,
    stages,
  } = state;
  const history = state.history();
  const interrupted = state.signal.aborted;
  const partial = state.end.isCutShort || measures === undefined;
  const recordedNotes = state.close(!partial);
  const endedEarly = maskTexts(state.failFast?.found());
  const verdict = conclude({
    result,
    problems,
    interrupted,
    partial,
    ...(endedEarly !== undefined && { endedEarly }),
    operations: countInvocations(history),
    plan: summary,
    ...(path !== undefined && {
      repetition: { command: shellWords(['faultline', 'check', path]), timeMs, memoryBytes },
    }),
  });
  const notes = maskTexts([
    ...recordedNotes,
    ...(traitsOf(summary.environment).hasVirtualTime ? [] : causesOfSlowness(verdict, state, measures)),
    ...blockedNotes(verdict, state),
    ...variableNotes(plan, state),
  ]);
  const ended = {
    verdict,
    stages,
    problems,
    ...(notes.length > 0 && { notes }),
    ...(measures && { measures }),
  };
  state.file.write({
    ...state.facts,
    completed: !partial,
    // Why it ended early, for later checks.
    ...(interrupted && { interrupted }),
    ...(endedEarly !== undefined && { endedEarly }),
    ...ended,
  });
  const { messageCounts, heldAtEnd } = state.facts;
  return {
    plan: summary,
    history,
    result,
    ...ended,
    ...(messageCounts && { messageCounts }),
    ...(heldAtEnd && { heldAtEnd }),
    ...raftEvidenceOf(state.seen.raftFindings, state.recordings.raftRecording),
    ...state.file.origin,
  };
}

/** Suggests a stall or overload as the cause of a slow run. Load cannot affect virtual time. */
function causesOfSlowness(
  { conclusion }: Verdict,
  { stages, failedStage, problems }: RunState,
  measures: HarnessMeasures | undefined,
): readonly string[] {
  const failed = stages.find(({ stage }) => stage === failedStage);
  const wasSlow =
    conclusion === 'unknown' || (problems.length > 0 && (failed?.ms ?? Infinity) >= minSlowStageMs);
  if (!wasSlow) return [];
  const notes = [stallNote(measures?.eventLoopLagMs.max), overloadNote(overload(), problems)];
  return notes.filter((note) => note !== undefined);
}

/** Many stores try to reach some host and work without it, so this is said only if the store failed to start or to serve. */
function blockedNotes({ conclusion }: Verdict, state: RunState): readonly string[] {
  const hasFailed = conclusion === 'violation' ? state.crashes.length > 0 : conclusion !== 'valid';
  if (state.blockedNodes.length === 0 || !hasFailed) return [];
  return [
    `${state.blockedNodes.join(', ')} tried to reach a host outside the run, and nodes have no route out; if the store needs that host, add egress: true to the adapter`,
  ];
}

/** A store that lacks a variable may fail with any message, so this is said after every failed start. */
function variableNotes({ summary, system }: TestPlan, { problems }: RunState): readonly string[] {
  const hasFailed = problems.some(({ isFailedStart }) => isFailedStart);
  if (!hasFailed || system.isBuiltIn || !traitsOf(summary.environment).runsLocally) return [];
  const remedy =
    summary.config !== undefined && 'bin' in summary.config
      ? 'give --bin a script that sets it and starts the binary'
      : "mention its name in the adapter's file, as in the comment `// Needs LICENSE_KEY`";
  return [`nodes do not inherit your shell's variables; if the store needs one, ${remedy}`];
}
