// What the last laps show to be wrong with the healed system.

import type { LostService, StallEvidence } from '../../../../checkers/faults/liveness.ts';
import type { Op } from '../../../../checkers/history/operation.ts';
import { plural } from '../../../../checkers/plural.ts';
import type { ActivityScope } from '../../../../checkers/raft/activity.ts';
import { clientNodes } from '../../../core/roles.ts';
import { refusingNodes } from '../../../facts/refusals.ts';
import type { Tally } from '../../../facts/tally.ts';
import { comparedLaps } from '../../laps/control.ts';
import { suspectErrors } from '../../laps/errors.ts';
import { type Loss, lostSignature } from '../../laps/lost-services.ts';
import { pendingAtEnd, stalledWrite } from '../../laps/pending.ts';
import type { Slowdown } from '../../laps/slowdowns.ts';
import { errorKind, isAnswer, isReply } from '../../record/call-errors.ts';
import { callsBetween, writesAmong } from '../../record/ended-calls.ts';
import type { JudgedRun } from '../../record/judged-run.ts';
import type { Lap } from '../../record/timeline.ts';
import { type Failure, hang } from './failure.ts';
import { lagFailures } from './lag-failures.ts';

/** A shorter silence may be an ordinary failover. */
const minStallMs = 5_000;

/** What was wrong when the time was up, before any excuse. */
export function failuresAtEnd(run: JudgedRun): { all: readonly Failure[]; lost: readonly LostService[] } {
  const { plan, timeline } = run;
  const laps = timeline.lastLaps.map((lap) => ({ lap, stall: stalledWrite(lap, run) }));
  const pending = laps.flatMap((each) => (each.stall ? [] : pendingAtEnd(each.lap, run)));
  const lost = pending.flatMap((each) => each.lost).filter((each) => !wasChance(each, run));
  const slow = pending.flatMap(({ slowdowns }) => slowdowns.map(slowFailure));
  const { lap, stall: lastWrite } = laps.find(({ stall }) => stall !== undefined) ?? {};
  const stall = stallFailure(lap && stallEvidence(lap, run), lastWrite?.error, run);
  const later = callsBetween(timeline.history, plan, laps.at(-1)?.lap.to ?? Infinity, Infinity).filter(
    isAnswer,
  );
  const nodes = lost.map((each) => ({
    ...nodeFailure(each),
    hasServedLater:
      each.partial === undefined && later.some(({ node, f }) => node === each.node && f === each.f),
  }));
  return { all: [...stall, ...nodes, ...lagFailures(run), ...slow], lost };
}

/** Whether the warm-up only happened to miss an error that the control run has about as often, before and after any exit. */
function wasChance(loss: Loss, { control }: JudgedRun): boolean {
  const { rise } = loss;
  if (rise?.isClear !== false) return false;
  const isUsualIn = (laps: Tally): boolean => !suspectErrors(rise.sample, laps).includes(rise.error);
  const afterExit = comparedLaps(loss, control?.afterExit);
  return isUsualIn(comparedLaps(loss, control)) && (afterExit.length === 0 || isUsualIn(afterExit));
}

/** The period in which the healed cluster accepted no write; undefined if it recovered. */
export function finalStall({ plan, timeline }: JudgedRun): ActivityScope | undefined {
  const lap = timeline.lastLaps.find((each) => stalledWrite(each, { plan, timeline }) !== undefined);
  return (
    lap && { nodes: plan.nodes, from: timeline.recoveringSince(lap, true), to: timeline.history.time(lap.to) }
  );
}

export function slowFailure(slowdown: Slowdown): Failure {
  const { node, f, usualMs, ms } = slowdown;
  return {
    node,
    kind: 'slow',
    slowdown,
    signature: `"${f}" stayed slow`,
    detail: `the median latency of "${f}" was ${usualMs} ms before the faults, and still ${ms} ms after the recovery timeout; if that is acceptable, give a test the limit --at-most median=DURATION, or list this in expectedViolations`,
  };
}

function stallEvidence(lap: Lap, { plan, timeline }: JudgedRun): StallEvidence {
  const since = timeline.recoveringSince(lap, true);
  const healed = callsBetween(timeline.history, plan, timeline.healIndex, lap.to);
  const calls = healed.filter(({ time }) => time > since);
  const writes = writesAmong(calls, plan);
  const tried = new Set(writes.flatMap((op) => [op.node, ...refusingNodes(op, op)]));
  const lastCalls = new Map(calls.map((op) => [op.node, isAnswer(op)]));
  // A node that fails reads too is not the leader.
  const untried = clientNodes(plan).filter((node) => !tried.has(node) && lastCalls.get(node) !== false);
  const { timeoutMs, lastLines } = lap as Lap & StallEvidence;
  const relapse = since > timeline.recoveringSince(lap, false) && { isRelapse: true as const };
  return {
    timeoutMs,
    attempts: writes.length,
    lastLines,
    ...(untried.length > 0 && { untried }),
    ...relapse,
  };
}

function stallFailure(evidence: StallEvidence | undefined, error: Op['error'], run: JudgedRun): Failure[] {
  if (evidence === undefined) {
    // A stuck store often uses up a trial's CPU limit, with its own retries or its clients', before the recovery timeout.
    const quietMs = run.isPartial ? run.timeline.stalledAtEndMs : 0;
    const detail = `stalled: it accepted no write for ${Math.floor(quietMs / 1000)} s after all faults were healed`;
    return quietMs >= minStallMs ? [{ ...hang, isCutShort: true, detail }] : [];
  }
  const { timeoutMs, attempts, isRelapse, untried } = evidence;
  const since = isRelapse ? 'the last successful one, with all faults healed' : 'all faults were healed';
  const detail = `did not recover: ${plural(attempts, 'write')} attempted in the ${timeoutMs / 1000} s after ${since}, and none succeeded`;
  return [{ ...outageFailure(error), untried, evidence, detail }];
}

/** Only a system that still replies may be at a limit, such as a quota. */
function outageFailure(error: Op['error']): Pick<Failure, 'kind' | 'signature' | 'error'> {
  if (error === undefined || !isReply({ error })) return hang;
  const kind = errorKind({ error });
  return { kind: 'outage', signature: `all calls fail: ${kind}`, error: kind };
}

export function nodeFailure(lost: Loss): Failure {
  const { node, f, error, partial, isLate, refusal, rise } = lost;
  const calls = partial === undefined ? 'these calls' : `${partial.failures} of ${partial.calls} such calls`;
  const how = error === undefined ? 'time out' : `fail: ${error}`;
  const detail = `its clients got answers to "${f}" before the faults, but ${isLate ? 'after the quiet time' : 'in the closing lap'} ${calls} ${how}`;
  if ((partial ?? isLate ?? refusal) === undefined)
    return { ...outageFailure(error === undefined ? undefined : { code: error }), node, detail };
  const isPrompt = partial !== undefined && partial.hasTimedOut === undefined;
  return {
    kind: 'errors',
    signature: lostSignature(lost),
    error: refusal,
    node,
    detail,
    isPrompt,
    isLate,
    ...(rise && { rise }),
  };
}
