// Turns the recorded calls of each action and property into one item of the checklist.

import type { Checker, CheckResult, DeadlineExcuse, NamedViolation } from '../checker.ts';
import { type ChecklistItem, notShown } from '../checklist.ts';
import type { History } from '../history/history.ts';
import type { Op } from '../history/operation.ts';
import { plural } from '../plural.ts';
import {
  completionsByStep,
  type Decision,
  decideAtEnd,
  decideBeforeQuietTime,
  finalPhases,
  lastErrorOf,
} from './decide-step.ts';
import {
  type ActionsChecker,
  actions,
  awaitUnfinishedCall,
  type Failure,
  failureText,
  goalOf,
  hasPassed,
  type LateFailure,
  resultOf,
  type Step,
  stepSignature,
  stepText,
} from './steps.ts';

/** The check's `details` have one for each step. */
export type StepReport = Step & {
  readonly status: ChecklistItem['status'];
  readonly passed: number;
  readonly failed: number;
  /** Calls that ended with an error or a timeout. */
  readonly incomplete: number;
  /** The failure that decided the status, and the index of its completion. */
  readonly failure?: Failure & { readonly index: number };
  readonly lastError?: string;
  /** What a test program printed in that failure, or else in a call that passed. */
  readonly output?: string;
};

/** The steps in `excused` are decided as they stood before the quiet time. `late` has the excuses for single deadlines, by step. */
export function actionsChecker(
  spec: ActionsChecker,
  excused: readonly Step[] = [],
  late: ReadonlyMap<string, DeadlineExcuse> = new Map(),
): Checker {
  return {
    name: actions,
    check: async (history, _budget, recording) =>
      checkSteps(history, spec, (step) => recording?.deadlineExcuse ?? late.get(step.name), excused),
  };
}

function checkSteps(
  history: History,
  spec: ActionsChecker,
  excuseOf: (step: Step) => DeadlineExcuse | undefined,
  excused: readonly Step[],
): CheckResult {
  const completions = completionsByStep(history);
  const phasesAtEnd = finalPhases(history);
  const wait = completions.get(awaitUnfinishedCall)?.at(-1);
  const late = [...completions.values()].flat().flatMap((call) => resultOf(call).lateFailures ?? []);
  const decided = spec.steps.map((step) => {
    const calls = completions.get(step.name) ?? [];
    const finals = phasesAtEnd.map((phase) => ({ ...spec, excuse: excuseOf(step), ...phase }));
    const isExcused = excused.some(({ name }) => name === step.name);
    const own = (isExcused ? decideBeforeQuietTime : decideAtEnd)(step, calls, finals);
    const decision = withFailedWait(withLateFailure(own, step, late), calls, wait);
    return { ...decision, report: reportOf(step, calls, decision) };
  });
  const checklist = decided.map(({ item }) => item);
  const details = decided.map(({ report }) => report);
  const violations = decided
    .filter(({ item }) => item.status === 'violated')
    .map(
      ({ report, item, failedCall }) =>
        ({
          name: stepSignature(report),
          sentence: item.detail,
          time: failedCall?.time ?? 0,
        }) satisfies NamedViolation,
    )
    .sort((a, b) => a.time - b.time);
  const lacks = decided.flatMap((each) => each.lacks ?? []);
  if (violations.length > 0) {
    const summary = violations.map(({ sentence }) => sentence).join('; ');
    return { validity: 'invalid', summary, violations, lacks, checklist, details };
  }
  const open = checklist.filter(({ status }) => status !== 'met');
  if (open.length === 0) {
    const caveat = decided.flatMap(({ silent }) => silent?.sentence ?? []).join('; ');
    const summary = validSummary(details);
    const claim = 'passed its assertions';
    return { validity: 'valid', summary, claim, ...(caveat !== '' && { caveat }), checklist, details };
  }
  return {
    validity: 'unknown',
    summary: open.map(({ detail }) => detail).join('; '),
    lacks,
    checklist,
    details,
  };
}

/** If the wait for unfinished functions did not complete, any of them may have been about to fail. */
function withFailedWait(decision: Decision, calls: readonly Op[], wait: Op | undefined): Decision {
  const { item } = decision;
  if (wait === undefined || wait.type === 'ok' || item.status !== 'met') return decision;
  if (!calls.some(({ error }) => error?.code === 'timeout')) return decision;
  return {
    item: notShown(item, `the run could not wait for the calls of "${item.name}" that had timed out`),
  };
}

/** A call that timed out has lost its connection, so its failed assertion is not a proof. It is not a pass either. */
function withLateFailure(decision: Decision, step: Step, late: readonly LateFailure[]): Decision {
  const failure = late.find((each) => each.step === step.name)?.failure;
  if (failure === undefined || step.kind === 'eventually' || decision.item.status !== 'met') return decision;
  const detail = `${stepText(step)} failed after its call had timed out: ${failureText(failure)}; raise --op-timeout, or stop when the signal aborts`;
  return { item: notShown(goalOf(step), detail, 'stall') };
}

function reportOf(step: Step, calls: readonly Op[], { item, failedCall }: Decision): StepReport {
  const answered = calls.filter(({ type }) => type === 'ok');
  const passed = answered.filter(hasPassed);
  const shown = failedCall ?? passed[0];
  const { failure, output } = shown === undefined ? {} : resultOf(shown);
  const lastError = lastErrorOf(calls);
  return {
    ...step,
    status: item.status,
    passed: passed.length,
    failed: answered.length - passed.length,
    incomplete: calls.length - answered.length,
    ...(failure && failedCall && { failure: { ...failure, index: failedCall.index } }),
    ...(lastError !== undefined && { lastError }),
    ...(output !== undefined && { output }),
  };
}

function validSummary(reports: readonly StepReport[]): string {
  const sum = (some: readonly StepReport[], count: 'passed' | 'incomplete'): number =>
    some.reduce((total, report) => total + report[count], 0);
  const properties = reports.filter(({ kind }) => kind !== 'action');
  const acted = plural(sum(reports, 'passed') - sum(properties, 'passed'), 'action');
  const held =
    properties.length === 0
      ? 'no assertion failed'
      : `${properties.length} ${properties.length === 1 ? 'property' : 'properties'} held in ${plural(sum(properties, 'passed'), 'check')}`;
  const errors = sum(reports, 'incomplete');
  return `${held}, and ${acted} succeeded${errors === 0 ? '' : `; ${plural(errors, 'call')} failed or timed out`}`;
}
