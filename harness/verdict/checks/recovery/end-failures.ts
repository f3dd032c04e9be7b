// What the last laps, or all calls of a run without faults, show to be wrong with the system.

import type { StallEvidence } from '../../../../checkers/faults/liveness.ts';
import { plural } from '../../../../checkers/plural.ts';
import type { ActivityScope } from '../../../../checkers/raft/activity.ts';
import { clientNodes } from '../../../core/roles.ts';
import { adds } from '../../../facts/additions.ts';
import { refusingNodes } from '../../../facts/refusals.ts';
import { describeLoss } from '../../laps/describe-loss.ts';
import { frequentErrors, isProven, type Loss } from '../../laps/losses.ts';
import { pendingAtEnd, stalledWrite } from '../../laps/pending.ts';
import { countCalls } from '../../laps/read-laps.ts';
import type { Slowdown } from '../../laps/slowdowns.ts';
import { isAnswer, isDeclined, isRefusal, isTimeout } from '../../record/call-errors.ts';
import { callsBetween, type Ended, kindOfCall, serviceOf, writesAmong } from '../../record/ended-calls.ts';
import type { JudgedRun } from '../../record/judged-run.ts';
import type { Lap } from '../../record/timeline.ts';
import { crashesOf } from '../crashes/crashes.ts';
import type { Failure } from './failure.ts';
import { lagFailures } from './lag-failures.ts';

/** A shorter silence may be an ordinary failover. */
const minStallMs = 5_000;
const stalled = { kind: 'outage', claim: 'did not recover' } as const;

/** What was wrong when the time was up, before any excuse. */
export function failuresAtEnd(run: JudgedRun): readonly Failure[] {
  const ofLaps = run.timeline.lastLaps.flatMap((lap) => {
    const lastWrite = stalledWrite(lap, run);
    if (lastWrite !== undefined) return stallFailure(lap, lastWrite, run);
    const { lost, slowdowns } = pendingAtEnd(lap, run);
    const failures = [...lost.map((loss) => nodeFailure(loss, lap, run)), ...slowdowns.map(slowFailure)];
    return failures.map((failure) => ({ ...failure, isLate: lap.isLate }));
  });
  return [...ofLaps, ...errorsWithoutFaults(run), ...stallsCutShort(run), ...lagFailures(run)];
}

/** Without a fault, the main phase is left alone too. A scenario may provoke errors, and others may disturb a running cluster. */
function errorsWithoutFaults(run: JudgedRun): readonly Failure[] {
  const { plan, timeline } = run;
  const isLeftAlone =
    !timeline.hasFaults && !plan.scenario && !plan.isAttached && crashesOf(run).length === 0;
  if (!isLeftAlone || !adds(plan, 'laps')) return [];
  const calls = callsBetween(timeline.history, plan, timeline.indexOf('main'), timeline.healIndex);
  const losses = frequentErrors(countCalls(calls, run), run).filter(isProven);
  return losses.map((loss) => partialFailure(loss, 'without any fault'));
}

/** The period in which the healed cluster accepted no write; undefined if it recovered. */
export function finalStall(run: JudgedRun): ActivityScope | undefined {
  const { plan, timeline } = run;
  const lap = timeline.lastLaps.find((each) => stalledWrite(each, run) !== undefined);
  return (
    lap && { nodes: plan.nodes, from: timeline.recoveringSince(lap, true), to: timeline.history.time(lap.to) }
  );
}

function slowFailure(slowdown: Slowdown): Failure {
  const { example, usualMs, ms } = slowdown;
  return {
    node: example.node,
    kind: 'slow',
    slowdown,
    claim: 'stayed slow',
    detail: `the median latency of "${example.f}" was ${usualMs} ms in the warm-up, and still ${ms} ms after the recovery timeout; if that is acceptable, give a test the limit --at-most median=DURATION, or list this in expectedViolations`,
  };
}

function stallFailure(lap: Lap, lastWrite: Ended, { plan, timeline }: JudgedRun): Failure {
  const since = timeline.recoveringSince(lap, true);
  const healed = callsBetween(timeline.history, plan, timeline.healIndex, lap.to);
  const calls = healed.filter(({ time }) => time > since);
  const writes = writesAmong(calls, plan);
  const tried = new Set(writes.flatMap((op) => [op.node, ...refusingNodes(op, op)]));
  const lastCalls = new Map(calls.map((op) => [op.node, isAnswer(op)]));
  // A node that fails reads too is not the leader.
  const untried = clientNodes(plan).filter((node) => !tried.has(node) && lastCalls.get(node) !== false);
  const { timeoutMs, lastLines } = lap as Lap & StallEvidence;
  const isRelapse = since > timeline.recoveringSince(lap, false);
  const attempts = writes.length;
  const event = isRelapse ? 'the last successful one, with all faults healed' : 'all faults were healed';
  return {
    ...stalled,
    untried,
    ...(isRefusal(lastWrite, plan) && {
      refused: { kind: kindOfCall(lastWrite), failures: attempts, calls: attempts },
    }),
    evidence: {
      timeoutMs,
      attempts,
      lastLines,
      ...(untried.length > 0 && { untried }),
      ...(isRelapse && { isRelapse }),
    },
    detail: `did not recover: ${plural(attempts, 'write')} attempted in the ${timeoutMs / 1000} s after ${event}, and none succeeded`,
  };
}

/** A stuck store often uses up a trial's CPU limit, with its own retries or its clients', before the recovery timeout. */
function stallsCutShort({ isPartial, timeline }: JudgedRun): readonly Failure[] {
  const quietMs = isPartial ? timeline.stalledAtEndMs : 0;
  const detail = `stalled: it accepted no write for ${Math.floor(quietMs / 1000)} s after all faults were healed`;
  return quietMs >= minStallMs ? [{ ...stalled, isCutShort: true, detail }] : [];
}

function partialFailure(loss: Loss, when: string): Failure {
  const { example, failures, calls } = loss;
  return {
    node: example.node,
    kind: 'errors',
    isPrompt: !isTimeout(example),
    ...(example.ending === 'refusal' && { refused: { kind: kindOfCall(example), failures, calls } }),
    claim: 'keeps failing calls',
    detail: describeLoss(loss, when),
  };
}

function nodeFailure(loss: Loss, lap: Lap, { plan, timeline }: JudgedRun): Failure {
  const failure = partialFailure(loss, lap.isLate ? 'after the quiet time' : 'in the closing laps');
  if (loss.of !== 'service') return failure;
  const later = callsBetween(timeline.history, plan, lap.to, Infinity).filter(isAnswer);
  const hasServedLater = later.some((call) => serviceOf(call) === serviceOf(loss.example));
  return {
    ...failure,
    kind: lap.isLate || isDeclined(loss.example, plan) ? 'errors' : 'outage',
    isPrompt: false,
    claim: `did not come back${hasServedLater ? ' in time' : ''}`,
  };
}
