// What a control run has shown. An exit disturbs a system as a fault does, so nothing that follows one shows how it does without faults.

import { doubtsOf, waitsOf } from '../../../../checkers/actions/doubts.ts';
import type { Op } from '../../../../checkers/history/operation.ts';
import { defined } from '../../../core/defined.ts';
import { nanosPerMs } from '../../../core/time/clock.ts';
import type { Control } from '../../../facts/recorded-facts.ts';
import { servedTallyOf, sinceFirstAnswers, type Tally, tallyOf } from '../../../facts/tally.ts';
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
  const { plan, exits, timeline } = run;
  const { history } = timeline;
  const spec = plan.checker?.checker === 'actions' ? plan.checker : undefined;
  const calls = callsBetween(history, plan, 0, Infinity);
  const { all, lost } = failuresAtEnd(run);
  // An action may be refused in several ways, such as one for each item that has sold out, and any of them may come last.
  const refusals = calls
    .filter((op) => isRefusal(op) && lost.some(({ f, refusal }) => f === op.f && refusal !== undefined))
    .map((op) => ({ signature: lostSignature({ f: op.f, refusal: errorKind(op) }), error: errorKind(op) }));
  const failures: readonly Pick<Failure, 'signature' | 'error'>[] = [
    ...(spec ? doubtsOf(history, spec) : []).filter(({ kind }) => kind !== 'deadline'),
    ...all.filter(({ kind, rise }) => (kind === 'errors' || kind === 'outage') && rise === undefined),
    ...refusals,
  ];
  const errorsBySignature = new Map(failures.map(({ signature, error }) => [signature, error]));
  const shown = [...errorsBySignature]
    .filter(([, error]) => error === undefined || !beginsAtExit(error, calls, exits))
    .map(([signature]) => signature);
  const closing = samplesOf(run, calls, false);
  const late = samplesOf(run, calls, true);
  const afterExit = defined({ closing: closing.afterExit, late: late.afterExit });
  const common = {
    calls: { closing: servedTallyOf(closing.undisturbed), late: servedTallyOf(late.undisturbed) },
    ...(timeline.firstServerExitAt < Infinity && { callsAfterExit: afterExit }),
    ...(spec && { waits: waitsOf(history, spec) }),
  };
  const slow = all.filter(({ kind }) => kind === 'slow').map(({ signature }) => signature);
  if (crashesOf(run).some(({ at }) => at !== undefined))
    return { failures: [], afterCrash: [...shown, ...slow], errorShares: {}, ...common };

  const stale = all.flatMap(({ signature, kind, share }) => (kind === 'stale' ? [[signature, share]] : []));
  // Of several medians for one function, the slowest comes last, and stays.
  const medians = [closing, late]
    .flatMap((each) => [...mediansOf(each.undisturbed).values()])
    .sort((a, b) => a.ms - b.ms);
  return {
    failures: shown,
    ...(timeline.firstServerExitAt < Infinity && { afterCrash: slow }),
    errorShares: Object.fromEntries(stale),
    slowMs: Object.fromEntries(medians.map(({ f, ms }) => [f, ms])),
    ...common,
  };
}

interface Samples {
  /** The laps after the recovery timeout, or all calls before an exit that came sooner. */
  readonly undisturbed: readonly ReadCall[];
  /** Those laps, if an exit came sooner. */
  readonly afterExit?: Tally;
}

function samplesOf(run: JudgedRun, calls: readonly Ended[], isLate: boolean): Samples {
  const { plan, timeline } = run;
  const exitAt = timeline.firstServerExitAt;
  const lap = timeline.lastLaps.find((each) => each.isLate === isLate);
  const laps = lap === undefined ? [] : comparedCalls(timeline.sampleStart(lap), lap, run).recent;
  if (lap !== undefined && timeline.history.time(lap.to) < exitAt) return { undisturbed: laps };
  // The later calls only help to tell the kinds of errors apart.
  const beforeExit = countedCallsOf(calls, plan, timeline).filter(({ op }) => op.time < exitAt);
  return {
    undisturbed: sinceFirstAnswers(beforeExit),
    ...(exitAt < Infinity && { afterExit: tallyOf(laps) }),
  };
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
