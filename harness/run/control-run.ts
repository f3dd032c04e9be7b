// A control run is the same test without faults. It shows which failures at the end of a run its load and its length explain.

import { join } from 'node:path';
import { doubtsOf, waitsOf } from '../../checkers/actions/doubts.ts';
import type { ExcusedEvent } from '../../checkers/excused-event.ts';
import type { Op } from '../../checkers/history/operation.ts';
import { copyDirectory } from '../core/copy-directory.ts';
import { nanosPerMs } from '../core/time/clock.ts';
import { errorKind, isRefusal } from './liveness/call-errors.ts';
import { callsBetween } from './liveness/ended-calls.ts';
import { lastingSlowdowns } from './liveness/slowdowns.ts';
import { lostSignature, UsualErrors } from './liveness/usual-errors.ts';
import { readSavedRun, type SavedRun } from './run-directory/read-run.ts';
import type { TestPlan } from './test-plan.ts';
import { judgedRun } from './verdict/check-run.ts';
import { withoutControl } from './verdict/end-excuses.ts';
import type { JudgedRun } from './verdict/excuse.ts';
import { slowLap } from './verdict/listed-excuses.ts';
import type { Control } from './verdict/recorded-facts.ts';
import { failuresAtEnd } from './verdict/recovery.ts';

/** What a control run that did not reach its end has shown. */
export const unfinishedControl: Control = { failures: [], errorShares: {}, isPartial: true };

export function needsControl(excused: readonly ExcusedEvent[] = []): boolean {
  return excused.some(({ excuse }) => excuse === withoutControl.id || excuse === slowLap.id);
}

/** Faults make a run longer, so the control gets the run's actual times. Its records and sessions are then at least as old. */
export function controlTiming({ timeline }: JudgedRun) {
  const startMs = (phase: string): number => Math.ceil(timeline.timeOf(phase) / nanosPerMs);
  const [warmUpMs, recoveryMs, recheckMs] = [startMs('main'), startMs('recovery'), startMs('recheck')];
  return {
    warmUpMs,
    timeLimitMs: Math.max(warmUpMs + 1, recoveryMs),
    ...(recheckMs < Infinity && { quietTimeMs: recheckMs - recoveryMs }),
  };
}

/** Reads the control run in `directory`. One with a violation of its own is copied into the directory of the run that it is for. */
export async function takeControl(directory: string, ofRun: string | undefined): Promise<Control> {
  const saved = await readSavedRun(directory);
  const { violation } = saved;
  if (violation === undefined) return controlOf(saved);
  if (ofRun !== undefined) await copyDirectory(directory, join(ofRun, 'control'));
  return { ...controlOf(saved), violation };
}

function controlOf(saved: SavedRun): Control {
  const { plan, history, exits } = saved;
  if (saved.partial) return unfinishedControl;
  const run = judgedRun(plan, history, saved, false);
  const spec = plan.checker?.checker === 'actions' ? plan.checker : undefined;
  const calls = callsBetween(history, plan, 0, Infinity);
  const { all, lost } = failuresAtEnd(run);
  // An action may be refused in several ways, such as one for each item that has sold out, and any of them may come last.
  const refusals = calls
    .filter((op) => isRefusal(op) && lost.some(({ f, refusal }) => f === op.f && refusal !== undefined))
    .map((op) => lostSignature({ f: op.f, refusal: errorKind(op) }));
  const failures = [
    ...(spec ? doubtsOf(history, spec) : []),
    ...all.filter(({ kind, signature }) => kind !== 'outage' || !beginsAtExit(signature, calls, exits)),
  ];
  const stale = all.flatMap(({ signature, kind, share }) => (kind === 'stale' ? [[signature, share]] : []));
  const signatures = failures.flatMap(({ kind, signature }) => (kind === 'stale' ? [] : signature));
  const slow = lastingSlowdowns(history).map(({ f, ms }) => [f, ms] as const);
  return {
    failures: [...new Set([...signatures, ...refusals])],
    errorShares: { ...new UsualErrors(calls).shares, ...Object.fromEntries(stale) },
    ...(slow.length > 0 && { slowMs: Object.fromEntries(slow) }),
    ...(spec && { waits: waitsOf(history, spec) }),
  };
}

/** Whether a node exited between the first call with the outage's error and the success before it. An exit may be noticed a second late. */
export function beginsAtExit(
  signature: string,
  calls: readonly Op[],
  exits: readonly { at?: number }[],
): boolean {
  const first = calls.find((op) => op.error !== undefined && signature.endsWith(errorKind(op)));
  const { time: to = Infinity, node, f } = first ?? {};
  const last = calls.findLast((op) => op.type === 'ok' && op.node === node && op.f === f && op.time < to);
  return exits.some(({ at = -1 }) => (last?.time ?? 0) <= at && at <= to + 1_000 * nanosPerMs);
}

/** The plan of the control run for a run that is not simulated. */
export function controlPlan(plan: TestPlan, run: JudgedRun, directory: string): TestPlan {
  const { schedule: _, faultCalls: __, summary, workload, ...rest } = plan;
  const { warmUpMs, timeLimitMs, quietTimeMs = 0 } = controlTiming(run);
  const { recheck } = workload;
  const additions = (summary.additions ?? []).filter((name) => name !== 'control-run' && name !== 'failover');
  return {
    ...rest,
    summary: { ...summary, additions, timeLimitMs, addedWarmUpMs: 0, faults: [], targets: [] },
    workload: { ...workload, ...(recheck && { recheck: { ...recheck, quietTimeMs } }) },
    faults: [],
    warmUpMs,
    directory,
    keep: false,
    failFast: false,
    // Its error rates are compared with the closing lap's, which gets all calls.
    avoidRefusals: false,
  };
}
