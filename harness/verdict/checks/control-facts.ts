// What a control run has shown. An exit disturbs a system as a fault does, so nothing that follows one shows how it does without faults.

import { doubtsOf, waitsOf } from '../../../checkers/actions/doubts.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import { adds } from '../../facts/additions.ts';
import type { Control } from '../../facts/recorded-facts.ts';
import { type Tally, tallyOfWarmUp } from '../../facts/tally.ts';
import type { JudgedRun } from '../excuses/excuse.ts';
import { errorKind, isRefusal } from '../laps/call-errors.ts';
import { shortfallOf } from '../laps/compare-laps.ts';
import { callsBetween, type Ended } from '../laps/ended-calls.ts';
import { lostSignature } from '../laps/lost-services.ts';
import { controlSampleOf, countedCallsOf } from '../laps/read-laps.ts';
import { crashesOf } from './crashes.ts';
import { failuresAtEnd } from './end-failures.ts';

export function controlOf(run: JudgedRun): Control {
  const { plan, exits, timeline } = run;
  const { history } = timeline;
  const spec = plan.checker?.checker === 'actions' ? plan.checker : undefined;
  const calls = callsBetween(history, plan, 0, Infinity);
  const { all, lost } = failuresAtEnd(run);
  // An action may be refused in several ways, such as one for each item that has sold out, and any of them may come last.
  const refusals = calls
    .filter((op) => isRefusal(op) && lost.some(({ f, refusal }) => f === op.f && refusal !== undefined))
    .map((op) => lostSignature({ f: op.f, refusal: errorKind(op) }));
  const failures = [
    ...(spec ? doubtsOf(history, spec) : []),
    ...all.filter(({ rises }) => rises === undefined),
  ];
  const signatures = failures.flatMap(({ kind, signature }) =>
    ['stale', 'hang', 'deadline'].includes(kind) ? [] : signature,
  );
  const shown = [...new Set([...signatures, ...refusals])].filter(
    (each) => !beginsAtExit(each, calls, exits),
  );
  const common = { ...undisturbedCalls(run, calls), ...(spec && { waits: waitsOf(history, spec) }) };
  if (crashesOf(run).some(({ at }) => at !== undefined))
    return { failures: [], afterCrash: shown, errorShares: {}, ...common };

  const stale = all.flatMap(({ signature, kind, share }) => (kind === 'stale' ? [[signature, share]] : []));
  const slow = all.flatMap(({ slowdown }) => (slowdown ? [[slowdown.f, slowdown.ms] as const] : []));
  return {
    failures: shown,
    errorShares: Object.fromEntries(stale),
    ...(slow.length > 0 && { slowMs: Object.fromEntries(slow) }),
    ...common,
  };
}

/** Bursts cause more conflicts than other calls, so laps are compared with laps where there are any. */
function undisturbedCalls(
  { plan, timeline }: JudgedRun,
  calls: readonly Ended[],
): Pick<Control, 'calls' | 'hasExited'> {
  const exitAt = timeline.firstServerExitAt;
  const tallyFor = (isLate: boolean): Tally => {
    const lap = timeline.lastLaps.find((each) => each.isLate === isLate);
    if (lap !== undefined && timeline.history.time(lap.to) < exitAt)
      return shortfallOf(lap, plan, timeline).series.flatMap((each) =>
        controlSampleOf(each, adds(plan, 'error-sample')),
      );
    // The later calls only help to tell the kinds of errors apart.
    return tallyOfWarmUp(countedCallsOf(calls, plan, timeline).filter(({ op }) => op.time < exitAt));
  };
  return {
    calls: { closing: tallyFor(false), late: tallyFor(true) },
    ...(exitAt < Infinity && { hasExited: true }),
  };
}

/** Whether a node exited between the first call with the signature's error and the success before it. An exit may be noticed a second late. */
export function beginsAtExit(
  signature: string,
  calls: readonly Op[],
  exits: readonly { at?: number }[],
): boolean {
  const first = calls.find((op) => op.error !== undefined && signature.endsWith(errorKind(op)));
  if (first === undefined) return false;
  const { time: to, node, f } = first;
  const last = calls.findLast((op) => op.type === 'ok' && op.node === node && op.f === f && op.time < to);
  return exits.some(({ at = -1 }) => (last?.time ?? 0) <= at && at <= to + 1_000 * nanosPerMs);
}
