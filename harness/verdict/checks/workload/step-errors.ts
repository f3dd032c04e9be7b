// Checks what actions and properties left open: errors that are not failed assertions, and functions that never ended.

import {
  assertedOutageCode,
  goalOf,
  hasPassed,
  isRecheckMark,
  isUnrecognized,
  listedOutageCode,
  resultOf,
  type Step,
  stepText,
} from '../../../../checkers/actions/steps.ts';
import { type CountedItem, notShown } from '../../../../checkers/checklist.ts';
import type { ExcusedEvent } from '../../../../checkers/excused-event.ts';
import { faultSpans } from '../../../../checkers/faults/fault-spans.ts';
import type { Op } from '../../../../checkers/history/operation.ts';
import { kindOfError } from '../../../core/error-kind.ts';
import type { OpenCall } from '../../excuses/excuse.ts';
import { excuseOpenCall } from '../../excuses/excuses.ts';
import { minHealthyActions } from '../../excuses/open-call-excuses.ts';
import { pendingAtEnd } from '../../laps/pending.ts';
import { excusedEvent, type Outcome, withItems, withOpenItems } from '../../outcomes/outcome.ts';
import { errorKind, errorOf } from '../../record/call-errors.ts';
import type { JudgedRun } from '../../record/judged-run.ts';

const maxMessageLength = 200;
const outageCodes = ['store-error', assertedOutageCode, listedOutageCode, 'timeout', 'no-client'];

interface SeenCall extends OpenCall {
  readonly signature: string;
  readonly sentence: string;
  /** What to do if nothing excuses it. */
  readonly advice?: string;
}

/** Adds them to the outcome of the workload `actions`. One without an excuse leaves its step not shown. */
export function withOpenCalls(outcome: Outcome, steps: readonly Step[], run: JudgedRun): Outcome {
  const ops = [...run.timeline.history];
  const excused: ExcusedEvent[] = [];
  const open = new Map<string, CountedItem>();
  const metSteps = steps.filter((step) =>
    outcome.items.some((item) => item.status === 'met' && item.name === step.name),
  );
  const errors = [...outageErrors(ops, metSteps, run), ...unrecognizedErrors(ops, steps, run)];
  for (const call of [...errors, ...unfinishedCalls(ops, steps)]) {
    const { step, signature, sentence, advice = '' } = call;
    const ruling = excuseOpenCall(call, run);
    excused.push(...excusedEvent(signature, sentence, ruling));
    // As a stall, it is not made up for by a campaign's other trials.
    if (ruling === undefined && !open.has(step.name))
      open.set(step.name, notShown(goalOf(step), `${sentence}${advice}`, 'stall'));
  }
  return withOpenItems(withItems(outcome, excused), [...open.values()]);
}

/** Outages under faults are what a run expects, so only the others are events. */
function outageErrors(ops: readonly Op[], steps: readonly Step[], run: JudgedRun): readonly SeenCall[] {
  const disturbanceOf = disturbances(ops, steps, run, 1);
  // A service that a node has lost is reported by itself.
  const losses = run.timeline.lastLaps.flatMap((lap) => pendingAtEnd(lap, run).lost);
  const lost = losses.flatMap(({ example, others = [] }) => [example, ...others]);
  const isLost = (op: Op): boolean =>
    lost.some((call) => call.node === op.node && call.f === op.f && errorKind(call) === errorKind(op));
  const firstFaultAt = Math.min(...faultSpans(run.timeline.history, run.plan.faults).map(({ from }) => from));
  // A cluster that is still forming may serve one step before another. A step that never passes on a node has no such excuse.
  const firstPasses = new Map(
    ops
      .filter(hasPassed)
      .toReversed()
      .map(({ f, node, index }) => [`${node} ${f}`, index]),
  );
  const isForbidden = ({ error, time, node, f, index }: Op): boolean =>
    error?.code === assertedOutageCode &&
    time < firstFaultAt &&
    (firstPasses.get(`${node} ${f}`) ?? -Infinity) < run.timeline.history.partner(index);
  const errors = ops.filter((op) => outageCodes.includes(op.error?.code ?? '') && !isLost(op));
  return steps.flatMap((step) =>
    errors
      .filter((op) => op.f === step.name && disturbanceOf(op) === undefined)
      .map((op) => (isForbidden(op) ? failedAssertion(step, op) : outage(step, op))),
  );
}

function outage(step: Step, op: Op): SeenCall {
  return {
    step,
    ending: 'outage',
    signature: `${stepText(step)}: ${errorKind(op)}`,
    sentence: `${stepText(step)} failed while no fault was active: ${errorOf(op)}`,
  };
}

/** The test forbids this reply, and no fault has caused it. A cluster that is still forming may have, so it proves no violation. */
function failedAssertion(step: Step, op: Op): SeenCall {
  return {
    step,
    // Such a property may fail until it holds.
    ending: step.kind === 'eventually' ? 'outage' : 'error',
    signature: `${stepText(step)}: ${errorKind(op)}`,
    sentence: `${stepText(step)} failed an assertion before any fault: ${messageOf(op, step)}`,
    advice:
      '; to make that a violation, assert a condition such as status < 500, and to allow it, throw an error before the assertion',
  };
}

function unrecognizedErrors(ops: readonly Op[], steps: readonly Step[], run: JudgedRun): readonly SeenCall[] {
  const errors = ops.filter(isUnrecognized);
  if (errors.length === 0) return [];
  const disturbanceOf = disturbances(ops, steps, run, minHealthyActions);
  const lastPasses = new Map(ops.filter(hasPassed).map(({ f, node, index }) => [`${node} ${f}`, index]));
  return steps.flatMap((step) =>
    errors
      .filter(({ f }) => f === step.name)
      .map((op) => {
        const message = messageOf(op, step);
        return {
          step,
          ending: 'error',
          disturbance: disturbanceOf(op),
          passedLater: (lastPasses.get(`${op.node} ${op.f}`) ?? -1) > op.index,
          signature: `${stepText(step)}: ${kindOfError(message, run.plan.nodes)}`,
          sentence: `${stepText(step)} ended with an unrecognized error: ${message}`,
          advice: step.isCommand
            ? " (while the system was healthy); if that is a violation, add it to the program's violation"
            : '; use an assertion if that is a violation, or add it to outageErrors if it is an outage',
        };
      }),
  );
}

/** A test program's output follows the first line. */
function messageOf({ error }: Op, { isCommand }: Step): string {
  const [text = ''] = isCommand ? (error?.message?.split('\n') ?? []) : [error?.message];
  return text.replaceAll(/\s+/g, ' ').trim().slice(0, maxMessageLength);
}

/** Returns a function that names what the node of a call had not yet recovered from. A property may use any node, so all faults count. */
function disturbances(
  ops: readonly Op[],
  steps: readonly Step[],
  { plan, exits, timeline: { history } }: JudgedRun,
  minSuccesses: number,
): (completion: Op) => string | undefined {
  const spans = [
    { name: 'the start', from: -Infinity, to: -Infinity },
    ...faultSpans(history, plan.faults).map(({ fault, from, to }) => ({ name: fault, from, to })),
    ...exits.flatMap(({ at }) => (at === undefined ? [] : { name: 'an exit', from: at, to: at })),
    ...ops.filter(isRecheckMark).map(({ time }) => ({ name: 'the quiet time', from: time, to: time })),
  ].sort((a, b) => a.from - b.from);
  const names = new Set(steps.flatMap(({ name, kind }) => (kind === 'action' ? name : [])));
  // A refusal may be a correct reply, or come from a node that does not serve.
  const calls = ops.filter(
    ({ f, type, error }) => names.has(f) && type !== 'invoke' && error?.code !== 'refused',
  );
  const invokedAt = ({ index }: Op): number => history.time(history.partner(index));
  const recoveries = new Map<string, number>();
  const recoveredAt = (node: string | undefined, since: number): number => {
    let successes = 0;
    const isHealthy = (call: Op): boolean => {
      if (call.node === node && invokedAt(call) >= since) successes = call.type === 'ok' ? successes + 1 : 0;
      return successes === minSuccesses;
    };
    return recoveries.getOrInsertComputed(`${node} ${since}`, () => calls.find(isHealthy)?.time ?? Infinity);
  };
  return (op) =>
    spans.findLast(({ from, to }) => from <= op.time && invokedAt(op) < recoveredAt(op.node, to))?.name;
}

function unfinishedCalls(ops: readonly Op[], steps: readonly Step[]): readonly SeenCall[] {
  // The wait for unfinished functions is the last call of a run.
  const last = ops.findLast(({ process }) => process !== 'nemesis');
  const { unfinished = [] } = last === undefined ? {} : resultOf(last);
  return steps.flatMap((step) =>
    unfinished
      .filter((each) => each.step === step.name)
      .map(({ isActive }) => ({
        step,
        ending: isActive ? 'running' : 'hanging',
        signature: `${stepText(step)} never ended`,
        sentence: `${stepText(step)} had timed out, and was still running at the end of the run`,
        advice: '; raise --final-timeout, or stop when the signal aborts',
      })),
  );
}
