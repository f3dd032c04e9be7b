// Decides from its recorded calls whether one action or property was met.

import type { DeadlineExcuse, UnknownReason } from '../checker.ts';
import { type ChecklistItem, met, notShown, violated } from '../checklist.ts';
import { phases } from '../faults/fault-spans.ts';
import { isFinalTimeout } from '../faults/final-timeout.ts';
import type { History } from '../history/history.ts';
import type { Op } from '../history/operation.ts';
import { list } from '../linearizability/explain/describe-operation.ts';
import { plural } from '../plural.ts';
import { pushTo } from '../push-to.ts';
import { durationText, momentText } from '../time-text.ts';
import {
  type Failure,
  failureText,
  goalOf,
  hasPassed,
  isRecheckMark,
  resultOf,
  type Step,
  stepText,
} from './steps.ts';

export interface Decision {
  readonly item: ChecklistItem;
  readonly failedCall?: Op;
  readonly lacks?: UnknownReason;
  /** For a pass: the nodes that never answered, and a sentence that says so. */
  readonly silent?: { readonly nodes: readonly string[]; readonly sentence: string };
}

export interface FinalPhase {
  readonly excuse: DeadlineExcuse | undefined;
  /** Infinity if the run did not get that far. */
  readonly index: number;
  readonly time: number;
  readonly hasTimedOut: boolean;
  /** Where the next check of all properties begins; Infinity if there is none. */
  readonly endIndex: number;
}

/** A failure shows the state at the deadline only if it is one of this many last tries. */
const lastTries = 3;
/** A shorter wait may be ordinary lag. */
const minStallNanos = 5e9;

export function completionsByStep(history: History): ReadonlyMap<string, readonly Op[]> {
  const completions = new Map<string, Op[]>();
  for (const op of history)
    if (op.process !== 'nemesis' && op.type !== 'invoke') pushTo(completions, op.f, op);
  return completions;
}

/** The check of all properties after the last heal, and the one after the quiet time if the run has it. */
export function finalPhases(history: History): readonly Omit<FinalPhase, 'excuse'>[] {
  const { index: first = Infinity, time = 0 } = phases(history).find(({ name }) => name === 'final') ?? {};
  const later = [...history].filter(({ index }) => index > first);
  const starts = [first, ...later.filter(isRecheckMark).map(({ index }) => index)];
  return starts.map((index, i) => {
    const endIndex = starts[i + 1] ?? Infinity;
    const hasTimedOut = later.some(
      (op) => op.index > index && op.index < endIndex && isFinalTimeout(history, op.index),
    );
    return { index, endIndex, time, hasTimedOut };
  });
}

export function decideBeforeQuietTime(
  step: Step,
  calls: readonly Op[],
  finals: readonly FinalPhase[],
): Decision {
  const first = finals[0] as FinalPhase;
  const earlier = calls.filter(({ index }) => index < first.endIndex);
  return decideInTurn(step, earlier, [first]);
}

export function decideAtEnd(step: Step, calls: readonly Op[], finals: readonly FinalPhase[]): Decision {
  const decision = decideInTurn(step, calls, finals);
  const { item } = decision;
  if (item.status !== 'violated' || decideBeforeQuietTime(step, calls, finals).item.status !== 'met')
    return decision;
  return {
    ...decision,
    item: violated(
      item,
      `${item.detail}, although it had ${step.kind === 'action' ? 'passed' : 'held'} before the quiet time; if records expire by design, use a --quiet-time that they outlast`,
    ),
  };
}

/** An `eventually` property must hold in each of these phases. The other steps are decided once, at the very end. */
function decideInTurn(step: Step, calls: readonly Op[], finals: readonly FinalPhase[]): Decision {
  const isEventual = step.kind === 'eventually';
  const decisions = (isEventual ? finals : finals.slice(-1)).map((final) => {
    const own = isEventual
      ? calls.filter(({ index }) => index > final.index && index < final.endIndex)
      : calls;
    return withStall(decide(step, own, final), own, final);
  });
  return (
    decisions.find(({ item }) => item.status !== 'met') ??
    decisions.find(({ silent }) => silent !== undefined) ??
    (decisions[0] as Decision)
  );
}

/** A property that the run waited for in vain is a stall, so that a campaign's other trials cannot make up for it. */
function withStall(decision: Decision, calls: readonly Op[], final: FinalPhase): Decision {
  const last = calls.findLast(({ index }) => index > final.index);
  if (decision.item.status !== 'not-shown' || last === undefined || final.excuse?.isStall === false)
    return decision;
  const hasWaited = final.hasTimedOut || last.time - final.time >= minStallNanos;
  return hasWaited ? { ...decision, item: { ...decision.item, obstacle: 'stall' } } : decision;
}

function decide(step: Step, calls: readonly Op[], final: FinalPhase): Decision {
  if (step.kind === 'eventually') return decideEventually(step, calls, final);
  const goal = goalOf(step);
  const failedCall = calls.find((call) => resultOf(call).failure !== undefined);
  if (failedCall !== undefined)
    return { item: violated(goal, failureSentence(step, failedCall)), failedCall };
  const passed = calls.filter(hasPassed);
  if (passed.length === 0)
    return incomplete(step, step.kind === 'action' ? 'never succeeded' : 'never completed', calls);
  const count = passed.length;
  if (step.kind === 'action')
    return { item: met(goal, `succeeded ${plural(count, 'time')}`, { count, unit: 'served-operations' }) };
  const atEnd = calls.filter(({ index }) => index > final.index);
  if (!atEnd.some(hasPassed)) return incomplete(step, 'did not complete at the end of the run', atEnd);
  return { item: met(goal, `held in ${plural(count, 'check')}`, { count, unit: 'checks' }) };
}

/** The worst outcome among the nodes that answered. The others may be standbys, so a pass only names them. */
function decideEventually(step: Step, calls: readonly Op[], final: FinalPhase): Decision {
  const byNode = new Map<string | undefined, Op[]>();
  for (const call of calls) pushTo(byNode, call.node, call);
  const hasAnswer = (its: readonly Op[]): boolean => its.some(({ type }) => type === 'ok');
  const decisions = [...byNode]
    .filter(([, its]) => hasAnswer(its))
    .map(([node, its]) => decideOnNode(step, its, final, byNode.size > 1 ? ` on ${node}` : ''));
  const [worst] = ['violated', 'not-shown'].flatMap((status) =>
    decisions.filter(({ item }) => item.status === status),
  );
  const decision = worst ?? decisions.at(-1) ?? incomplete(step, 'never completed', calls);
  const silent = [...byNode].filter(([node, its]) => node !== undefined && !hasAnswer(its));
  if (decision.item.status !== 'met' || silent.length === 0) return decision;
  const nodes = silent.map(([node]) => String(node)).sort();
  const errors = silent.flatMap(([, its]) => its);
  const sentence = incomplete(step, `was not checked on ${list(nodes)}`, errors).item.detail;
  return {
    item: { ...decision.item, detail: `${decision.item.detail}; ${sentence}` },
    silent: { nodes, sentence },
  };
}

function decideOnNode(step: Step, calls: readonly Op[], final: FinalPhase, where: string): Decision {
  const goal = goalOf(step);
  const when = ({ time }: Op): string => `${durationText(time - final.time)} after the last action`;
  const passed = calls.find(hasPassed);
  if (passed !== undefined) return { item: met(goal, `held ${when(passed)}`, { count: 1, unit: 'checks' }) };
  if (!final.hasTimedOut)
    return {
      item: notShown(goal, `the run ended before ${stepText(step)} held${where} or reached its deadline`),
    };
  const failedCall = calls.slice(-lastTries).findLast(({ type }) => type === 'ok');
  if (failedCall === undefined) return incomplete(step, `did not complete${where} at its deadline`, calls);
  const sentence = `${stepText(step)}${where} still failed ${when(failedCall)}: ${reasonOf(failedCall)}`;
  if (final.excuse === undefined) return { item: violated(goal, sentence), failedCall };
  return {
    item: notShown(goal, `${sentence} (not a violation, because ${final.excuse.reason})`),
    failedCall,
    lacks: { of: 'deadline', subject: stepText(step), sentence },
  };
}

function incomplete(step: Step, what: string, calls: readonly Op[]): Decision {
  const error = lastErrorOf(calls)?.split('\n')[0];
  const detail = `${stepText(step)} ${what}${error === undefined ? '' : ` (last error: ${error})`}`;
  return { item: notShown(goalOf(step), detail), ...(error !== undefined && { lacks: { of: 'success' } }) };
}

export function failureSentence(step: Step, call: Op): string {
  return `${stepText(step)} failed at ${momentText(call.time, 1)}: ${reasonOf(call)}`;
}

function reasonOf(call: Op): string {
  return failureText(resultOf(call).failure as Failure);
}

/** Prefers an error of the step itself to a failure to connect. */
export function lastErrorOf(calls: readonly Op[]): string | undefined {
  const errors = calls.flatMap(({ error }) => error ?? []);
  const last = errors.findLast(({ code }) => code !== 'no-client') ?? errors.at(-1);
  return last?.message ?? last?.code;
}
