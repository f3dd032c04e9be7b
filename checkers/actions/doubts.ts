// Finds the steps that went wrong only at the end of a run, and how long each property was waited for. A control run may explain them.

import { faultCalls } from '../faults/fault-spans.ts';
import { isFinalTimeout } from '../faults/final-timeout.ts';
import { awaitLeaderCall } from '../faults/liveness.ts';
import type { History } from '../history/history.ts';
import type { Op } from '../history/operation.ts';
import {
  completionsByStep,
  decideAtEnd,
  decideBeforeQuietTime,
  type FinalPhase,
  finalPhases,
} from './decide-step.ts';
import { type ActionsChecker, hasPassed, resultOf, type Step, stepText } from './steps.ts';

/** A step that went wrong only at the end of a run. */
export interface Doubt {
  readonly step: Step;
  /**
   * `deadline`: it did not hold in time after the last heal. `relapse`: it was met before the quiet time, and no longer completes.
   * `silence`: a node that serves actions never answered it.
   */
  readonly kind: 'deadline' | 'relapse' | 'silence';
  /** For a deadline. */
  readonly wait?: Wait;
  /** For the other kinds: its last error is one that the adapter declares as definite. */
  readonly isRefused?: boolean;
  /** Equal in two runs for the same doubt. */
  readonly signature: string;
  readonly sentence: string;
}

/** How long an `eventually` property was tried after the last heal, and the longest part of that in which its failure stayed the same. */
export type Wait = { readonly totalMs: number; readonly unchangedMs: number };

export function doubtsOf(history: History, spec: ActionsChecker): readonly Doubt[] {
  const finals = finalPhases(history).map((phase) => ({ ...spec, excuse: undefined, ...phase }));
  const completions = completionsByStep(history);
  const healedAt = faultCalls(history).find(({ f }) => f === awaitLeaderCall)?.completion ?? Infinity;
  const served = spec.steps
    .flatMap(({ kind, name }) => (kind === 'action' && completions.get(name)) || [])
    .filter((call) => call.index > healedAt && hasPassed(call));
  return spec.steps.flatMap((step): Doubt | readonly Doubt[] => {
    const calls = completions.get(step.name) ?? [];
    const { item, failedCall, silent } = decideAtEnd(step, calls, finals);
    const isRefused = calls.findLast(({ error }) => error !== undefined)?.error?.code === 'refused';
    if (silent !== undefined && served.some(({ node = '' }) => silent.nodes.includes(node)))
      return {
        step,
        kind: 'silence',
        isRefused,
        signature: `${stepText(step)} was not checked on a node`,
        sentence: silent.sentence,
      };
    const { status } = decideBeforeQuietTime(step, calls, finals).item;
    if (status === 'violated' && step.kind === 'eventually')
      return {
        step,
        kind: 'deadline',
        signature: step.name,
        sentence: item.detail,
        wait: waitUntilTimeout(history, calls, finals[0] as FinalPhase),
      };
    // A failed assertion leaves no doubt.
    if (item.status !== 'not-shown' || status !== 'met' || failedCall !== undefined) return [];
    const signature = `${stepText(step)} did not complete after the quiet time`;
    return { step, kind: 'relapse', isRefused, signature, sentence: item.detail };
  });
}

/** By name, the `eventually` properties that held after the last heal. */
export function waitsOf(history: History, spec: ActionsChecker): Record<string, Wait> {
  const finals = finalPhases(history).map((phase) => ({ ...spec, excuse: undefined, ...phase }));
  const completions = completionsByStep(history);
  const waits = spec.steps.flatMap((step) => {
    const calls = completions.get(step.name) ?? [];
    const hasHeld =
      step.kind === 'eventually' && decideBeforeQuietTime(step, calls, finals).item.status === 'met';
    return hasHeld ? [[step.name, waitOf(calls, finals[0] as FinalPhase)] as const] : [];
  });
  return Object.fromEntries(waits);
}

/** The property could still have held at any time between its last check and the timeout. */
function waitUntilTimeout(history: History, calls: readonly Op[], phase: FinalPhase): Wait {
  const wait = waitOf(calls, phase);
  for (let index = phase.index; index < Math.min(phase.endIndex, history.length); index++)
    if (isFinalTimeout(history, index))
      return { ...wait, totalMs: Math.round((history.time(index) - phase.time) / 1e6) };
  return wait;
}

function waitOf(calls: readonly Op[], { index, endIndex, time }: FinalPhase): Wait {
  const firstSeenAt = new Map<string, number>();
  let [totalNanos, unchangedNanos] = [0, 0];
  for (const call of calls.filter((op) => op.type === 'ok' && op.index > index && op.index < endIndex)) {
    const { failure, received, output } = resultOf(call);
    const answer = JSON.stringify([call.node, failure, received, output]);
    if (!firstSeenAt.has(answer)) firstSeenAt.set(answer, call.time);
    totalNanos = call.time - time;
    unchangedNanos = Math.max(unchangedNanos, call.time - (firstSeenAt.get(answer) ?? 0));
  }
  return { totalMs: Math.round(totalNanos / 1e6), unchangedMs: Math.round(unchangedNanos / 1e6) };
}
