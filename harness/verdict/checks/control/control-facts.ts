// What a control run has shown. An exit disturbs a system as a fault does, so nothing that follows one shows how it does without faults.

import { doubtsOf, waitsOf } from '../../../../checkers/actions/doubts.ts';
import type { ActionsChecker } from '../../../../checkers/actions/steps.ts';
import { nanosPerMs } from '../../../core/time/clock.ts';
import type { Control, ControlSample } from '../../../facts/recorded-facts.ts';
import { servedTallyOf, sinceFirstAnswers, tallyOf } from '../../../facts/tally.ts';
import { minSampleCalls } from '../../laps/compare-laps.ts';
import { lostSignature } from '../../laps/lost-services.ts';
import { comparedCalls } from '../../laps/pending.ts';
import { countedCallsOf, type ReadCall } from '../../laps/read-laps.ts';
import { mediansOf } from '../../laps/slowdowns.ts';
import { errorKind, isRefusal } from '../../record/call-errors.ts';
import { callsBetween, type Ended } from '../../record/ended-calls.ts';
import type { JudgedRun } from '../../record/judged-run.ts';
import { failuresAtEnd } from '../recovery/end-failures.ts';

/** A node may fail calls while it drains or dies, and its exit may be noticed a second late. */
const dyingNanos = 2_000 * nanosPerMs;

export function controlOf(run: JudgedRun): Control {
  const { plan, timeline } = run;
  const spec = plan.checker?.checker === 'actions' ? plan.checker : undefined;
  const waits = spec && { waits: waitsOf(timeline.history, spec) };
  const calls = callsBetween(timeline.history, plan, 0, Infinity);
  const failures = failuresOf(run, calls, spec);
  const exit = timeline.firstDisturbingExit;
  const exitAt = (exit?.at ?? Infinity) - dyingNanos;
  const [closing, late] = [splitAtExit(run, calls, false, exitAt), splitAtExit(run, calls, true, exitAt)];
  const undisturbed = {
    calls: { closing: servedTallyOf(closing.before), late: servedTallyOf(late.before) },
    slowMs: slowestMedians([closing.before, late.before]),
  };
  if (exit === undefined) return { ...failures, ...undisturbed, ...waits };

  const afterExit = {
    node: exit.node,
    ...failures,
    calls: {
      ...(closing.followsExit && { closing: tallyOf(closing.laps) }),
      ...(late.followsExit && { late: tallyOf(late.laps) }),
    },
    slowMs: slowestMedians([closing.laps, late.laps]),
  };
  return { failures: [], errorShares: {}, ...undisturbed, afterExit, ...waits };
}

function failuresOf(
  run: JudgedRun,
  calls: readonly Ended[],
  spec: ActionsChecker | undefined,
): Pick<ControlSample, 'failures' | 'errorShares'> {
  const { all, lost } = failuresAtEnd(run);
  // An action may be refused in several ways, such as one for each item that has sold out, and any of them may come last.
  const refusals = calls
    .filter((op) => isRefusal(op) && lost.some(({ f, refusal }) => f === op.f && refusal !== undefined))
    .map((op) => lostSignature({ f: op.f, refusal: errorKind(op) }));
  const failures = [
    ...(spec ? doubtsOf(run.timeline.history, spec) : []).filter(({ kind }) => kind !== 'deadline'),
    ...all.filter(({ kind, rise }) => (kind === 'errors' || kind === 'outage') && rise === undefined),
  ];
  const stale = all.flatMap(({ signature, kind, share }) => (kind === 'stale' ? [[signature, share]] : []));
  return {
    failures: [...new Set([...failures.map(({ signature }) => signature), ...refusals])],
    errorShares: Object.fromEntries(stale),
  };
}

interface SplitCalls {
  /** The laps after the recovery timeout. */
  readonly laps: readonly ReadCall[];
  readonly followsExit: boolean;
  /** Those laps, or all calls before an exit that came sooner, if they are enough to excuse anything. */
  readonly before: readonly ReadCall[];
}

function splitAtExit(run: JudgedRun, calls: readonly Ended[], isLate: boolean, exitAt: number): SplitCalls {
  const { plan, timeline } = run;
  const lap = timeline.lastLaps.find((each) => each.isLate === isLate);
  const laps = lap === undefined ? [] : comparedCalls(timeline.sampleStart(lap), lap, run).recent;
  if (lap !== undefined && timeline.history.time(lap.to) < exitAt)
    return { laps, followsExit: false, before: laps };
  // The later calls only help to tell the kinds of errors apart.
  const beforeExit = countedCallsOf(calls, plan, timeline).filter(({ op }) => op.time < exitAt);
  const before = sinceFirstAnswers(beforeExit);
  const isTooShort = exitAt < Infinity && before.length < minSampleCalls;
  return { laps, followsExit: true, before: isTooShort ? [] : before };
}

/** By function, its highest median in any of the samples. */
function slowestMedians(samples: readonly (readonly ReadCall[])[]): Record<string, number> {
  const medians = samples.flatMap((calls) => [...mediansOf(calls).values()]);
  // Of several medians for one function, the last stays.
  return Object.fromEntries(medians.toSorted((a, b) => a.ms - b.ms).map(({ f, ms }) => [f, ms]));
}
