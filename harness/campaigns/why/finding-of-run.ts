// Builds a finding to save from an invalid run.

import { actions } from '../../../checkers/actions/steps.ts';
import { phases } from '../../../checkers/faults/fault-spans.ts';
import type { History } from '../../../checkers/history/history.ts';
import {
  type CauseSteps,
  causeSteps,
  joinSteps,
  stepsOfFaults,
} from '../../../reports/model/cause/cause-sentence.ts';
import { wrongResultAt } from '../../../reports/model/cause/operation-steps.ts';
import { singleLine } from '../../../reports/text/safe-text.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import type { SavedConfig } from '../../plan/config/saved-config.ts';
import { type FaultRecording, faultRecording } from '../../plan/faults/fault-recording.ts';
import { aimedAtRoles } from '../../plan/faults/fault-roles.ts';
import { findingFormat, type KeptFinding } from '../../plan/faults/saved-finding.ts';
import { recordedUntil } from '../../plan/faults/shorter-recording.ts';
import { toCommand } from '../../plan/flags/config-command.ts';
import type { TestRun } from '../../run-directory/finished-run.ts';
import { namesWrongResult } from '../../verdict/names.ts';
import { isWrongResult, outcomeOf, reproducesKinds, signatureOf, violationsOf } from '../runner/attempt.ts';
import { today } from '../runner/expected-violations.ts';
import { type FocusedRun, mainViolation } from '../runner/main-violation.ts';
import { isSameKind, type RunViolation, violationsIn } from '../runner/run-violation.ts';
import type { Span } from './schedule.ts';

/** Enough tries to reproduce the violation for as long as the bug exists. */
export const defaultTries = 20;

/** How long a new leader may go unobserved on a busy machine. */
const maxDelayNanos = 1e9;

/** `config`: the test without its faults and seed. */
export function findingOfRun(
  run: FocusedRun,
  recording: FaultRecording,
  config: SavedConfig,
  isShrunk = false,
): KeptFinding {
  const { nodes, faults, lengthMs, calls } = recording;
  return {
    format: findingFormat,
    violation: violationSentence(run, isShrunk),
    kinds: kindsOfRun(run),
    failedOn: today(),
    test: toCommand(config),
    seed: run.plan.seed,
    tries: defaultTries,
    nodes: [...nodes],
    faults: [...faults],
    lengthMs: Math.round(lengthMs),
    calls: calls.map(({ atMs, tookMs, ...call }) => ({
      atMs: Math.round(atMs),
      tookMs: Math.round(tookMs),
      ...call,
    })),
  };
}

export function violationSentence(run: FocusedRun, isShrunk: boolean): string {
  return singleLine(joinSteps(violationSteps(run, isShrunk)));
}

/** The steps to reproduce the violation. `isShrunk`: the run contains only the faults that the violation needs. */
export function violationSteps(run: FocusedRun, isShrunk: boolean): CauseSteps {
  const violation = mainViolation(run);
  if (violation !== undefined && isShrunk) return minimalSteps(run, violation);
  const { counterexample, sentence = run.verdict.sentence } = violation ?? {};
  if (counterexample !== undefined) return causeSteps(run, counterexample);
  return { steps: [], outcome: singleLine(run.focus === undefined ? run.verdict.sentence : sentence) };
}

/** For a minimized run: all its faults up to the violation, the violation's operations, and the violation. */
export function minimalSteps(
  run: TestRun,
  { counterexample, sentence, atMs = Infinity }: RunViolation,
): CauseSteps {
  return counterexample === undefined
    ? stepsOfFaults(run, atMs * nanosPerMs, singleLine(sentence))
    : causeSteps(run, counterexample, 0);
}

/** The kinds of its violations, as a gate names them. Each action and property is a kind of its own. */
export function kindsOfRun(run: FocusedRun): string[] {
  const { focus } = run;
  // A kind such as `crashes` would also match the run's other crashes.
  if (focus !== undefined && !isWrongResult(focus))
    return [namesWrongResult(signatureOf(focus)) ? (focus.shape ?? 'other') : signatureOf(focus)];
  const violations = violationsOf(run.result);
  return [
    ...new Set(
      violations.map((each) => (each.shape === actions ? signatureOf(each) : (each.shape ?? 'other'))),
    ),
  ];
}

/** Whether a rerun with other randomness has the same kind of violation as the run. */
export function hasViolationOf(run: FocusedRun, rerun: TestRun): boolean {
  const wanted = mainViolation(run);
  if (wanted === undefined || !isWrongResult(wanted))
    return reproducesKinds(outcomeOf(rerun), kindsOfRun(run));
  // A rerun ends at its first wrong result, which may be too early to tell that the write is lost.
  return violationsIn(rerun).some((each) => isSameKind(wanted, each) || isSameKind(each, wanted));
}

/** Relative to the start of the fault phase. */
export function spanOfViolation(run: FocusedRun): Span {
  const { history } = run;
  const { shape, atMs, counterexample } = mainViolation(run) ?? {};
  const main = mainPhase(history);
  const end = shape === actions && atMs !== undefined ? atMs * 1e6 : history.time(history.length - 1);
  const from = counterexample?.from ?? main;
  const to = counterexample === undefined ? Math.max(main, end) : wrongResultAt(history, counterexample);
  return { fromMs: (from - main) / 1e6, toMs: (to - main) / 1e6 };
}

function mainPhase(history: History): number {
  return phases(history).find(({ name }) => name === 'main')?.time ?? 0;
}

/** The faults up to the violation. Where the leader is known, they target roles instead of node names. */
export function faultsOfViolation(run: FocusedRun): FaultRecording {
  const { plan, history, watched } = run;
  const main = mainPhase(history);
  const claims = (watched?.leaders ?? []).filter(({ node }) => node !== undefined);
  const leadersAt = (ms: number): readonly string[] => {
    const at = main + ms * 1e6;
    const leading = new Set<string>();
    for (const { time, node = '', term } of claims) {
      if (time > at) continue;
      leading.delete(node);
      if (term !== undefined) leading.add(node);
    }
    if (leading.size > 0) return [...leading];
    const next = claims.find(
      ({ time, term }) => term !== undefined && time > at && time <= at + maxDelayNanos,
    );
    return next?.node === undefined ? [] : [next.node];
  };
  const recording = aimedAtRoles(faultRecording(plan, history), leadersAt, plan.roles);
  return recordedUntil(recording, spanOfViolation(run).toMs);
}
