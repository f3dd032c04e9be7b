// What a control run has shown. An exit disturbs a system as a fault does, so nothing that follows one shows how it does without faults.

import { doubtsOf, waitsOf } from '../../../../checkers/actions/doubts.ts';
import type { ActionsChecker } from '../../../../checkers/actions/steps.ts';
import type { Op } from '../../../../checkers/history/operation.ts';
import { defined } from '../../../core/defined.ts';
import { nanosPerMs } from '../../../core/time/clock.ts';
import type { Control, ControlSample } from '../../../facts/recorded-facts.ts';
import { servedTallyOf, sinceFirstAnswers, tallyOf } from '../../../facts/tally.ts';
import { lostSignature } from '../../laps/lost-services.ts';
import { comparedCalls } from '../../laps/pending.ts';
import { countedCallsOf, type ReadCall } from '../../laps/read-laps.ts';
import { mediansOf } from '../../laps/slowdowns.ts';
import { errorKind, isRefusal } from '../../record/call-errors.ts';
import { callsBetween, type Ended } from '../../record/ended-calls.ts';
import type { JudgedRun } from '../../record/judged-run.ts';
import { crashesOf } from '../crashes/crashes.ts';
import { failuresAtEnd } from '../recovery/end-failures.ts';
import type { Failure } from '../recovery/failure.ts';

export function controlOf(run: JudgedRun): Control {
  const { plan, timeline } = run;
  const spec = plan.checker?.checker === 'actions' ? plan.checker : undefined;
  const waits = spec && { waits: waitsOf(timeline.history, spec) };
  const calls = callsBetween(timeline.history, plan, 0, Infinity);
  const failures = failuresOf(run, calls, spec);
  const exitAt = Math.min(timeline.firstServerExitAt, ...crashesOf(run).map(({ at = Infinity }) => at));
  const [closing, late] = [splitAtExit(run, calls, false, exitAt), splitAtExit(run, calls, true, exitAt)];
  const undisturbed = {
    calls: { closing: servedTallyOf(closing.before), late: servedTallyOf(late.before) },
    slowMs: slowestMedians([closing.before, late.before]),
  };
  if (exitAt === Infinity) return { ...failures, ...undisturbed, ...waits };

  const afterExit = {
    ...failures,
    calls: defined({
      closing: closing.after && tallyOf(closing.after),
      late: late.after && tallyOf(late.after),
    }),
    slowMs: slowestMedians([closing.after ?? [], late.after ?? []]),
  };
  return { failures: [], errorShares: {}, ...undisturbed, afterExit, ...waits };
}

/** Leaves out a failure that begins right at an exit, since that shows that a restart causes it. */
function failuresOf(
  run: JudgedRun,
  calls: readonly Ended[],
  spec: ActionsChecker | undefined,
): Pick<ControlSample, 'failures' | 'errorShares'> {
  const { all, lost } = failuresAtEnd(run);
  // An action may be refused in several ways, such as one for each item that has sold out, and any of them may come last.
  const refusals = calls
    .filter((op) => isRefusal(op) && lost.some(({ f, refusal }) => f === op.f && refusal !== undefined))
    .map((op) => ({ signature: lostSignature({ f: op.f, refusal: errorKind(op) }), error: errorKind(op) }));
  const failures: readonly Pick<Failure, 'signature' | 'error'>[] = [
    ...(spec ? doubtsOf(run.timeline.history, spec) : []).filter(({ kind }) => kind !== 'deadline'),
    ...all.filter(({ kind, rise }) => (kind === 'errors' || kind === 'outage') && rise === undefined),
    ...refusals,
  ];
  const errorsBySignature = new Map(failures.map(({ signature, error }) => [signature, error]));
  const stale = all.flatMap(({ signature, kind, share }) => (kind === 'stale' ? [[signature, share]] : []));
  return {
    failures: [...errorsBySignature]
      .filter(([, error]) => error === undefined || !beginsAtExit(error, calls, run.exits))
      .map(([signature]) => signature),
    errorShares: Object.fromEntries(stale),
  };
}

interface SplitCalls {
  /** The laps after the recovery timeout, or all calls before an exit that came sooner. */
  readonly before: readonly ReadCall[];
  /** Those laps, if an exit came sooner. */
  readonly after?: readonly ReadCall[];
}

function splitAtExit(run: JudgedRun, calls: readonly Ended[], isLate: boolean, exitAt: number): SplitCalls {
  const { plan, timeline } = run;
  const lap = timeline.lastLaps.find((each) => each.isLate === isLate);
  const laps = lap === undefined ? [] : comparedCalls(timeline.sampleStart(lap), lap, run).recent;
  if (lap !== undefined && timeline.history.time(lap.to) < exitAt) return { before: laps };
  // The later calls only help to tell the kinds of errors apart.
  const beforeExit = countedCallsOf(calls, plan, timeline).filter(({ op }) => op.time < exitAt);
  return { before: sinceFirstAnswers(beforeExit), after: laps };
}

/** By function, its highest median in any of the samples. */
function slowestMedians(samples: readonly (readonly ReadCall[])[]): Record<string, number> {
  const medians = samples.flatMap((calls) => [...mediansOf(calls).values()]);
  // Of several medians for one function, the last stays.
  return Object.fromEntries(medians.toSorted((a, b) => a.ms - b.ms).map(({ f, ms }) => [f, ms]));
}

/** Whether a node exited between the first call with this kind of error and the success before it. An exit may be noticed a second late. */
export function beginsAtExit(
  error: string,
  calls: readonly Op[],
  exits: readonly { at?: number }[],
): boolean {
  const first = calls.find((op) => op.error !== undefined && errorKind(op) === error);
  if (first === undefined) return false;
  const { time: to, node, f } = first;
  const last = calls.findLast((op) => op.type === 'ok' && op.node === node && op.f === f && op.time < to);
  return exits.some(({ at = -1 }) => (last?.time ?? 0) <= at && at <= to + 1_000 * nanosPerMs);
}
