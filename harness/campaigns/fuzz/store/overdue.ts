// Whether a limit may end a trial. Stalled trials are the longest, so a limit that ended any trial would pick them.

import { faultSpans } from '../../../../checkers/faults/fault-spans.ts';
import type { History } from '../../../../checkers/history/history.ts';
import { nanosPerMs } from '../../../core/time/clock.ts';
import type { JudgedPlan } from '../../../facts/recorded-facts.ts';
import { judgedRun } from '../../../verdict/check-run.ts';
import { healthyPeriods, isAnswer, isReply, Timeline } from '../../../verdict/live.ts';

interface Recorded {
  readonly history: History;
  readonly plan: JudgedPlan;
}

/** A shorter wait may be an ordinary failover or restart. */
const longWaitMs = 5_000;
/** Nodes that spin reach a CPU limit in little simulated time. */
const shortWaitMs = 1_000;

/** Such a trial is finished. A false alarm costs only time. */
export function isOverdue(trial: Recorded): boolean {
  const isRecovering = new Timeline(trial.history, trial.plan, []).indexOf('recovery') !== Infinity;
  return isRecovering || hasWaited(trial, shortWaitMs);
}

/** Whether the trial has waited for its store ever since this time in its history, and has most of the recovery timeout still before it. */
export function isStuckSince(trial: Recorded, time: number): boolean {
  const { history, plan } = trial;
  const ms = (history.time(history.length - 1) - time) / nanosPerMs;
  if (ms >= (plan.recoveryTimeoutMs ?? 0) / 4) return false;
  const timeline = new Timeline(history, plan, []);
  if (isInFinalPhase(trial)) return timeline.timeOf('final') <= time && !hasAnsweredSince(history, time);
  return timeline.lastWriteAt(history.length) <= time && hasWaited(trial, Math.max(ms, shortWaitMs));
}

export function isInFinalPhase({ history, plan }: Recorded): boolean {
  return new Timeline(history, plan, []).indexOf('final') !== Infinity;
}

function hasAnsweredSince(history: History, time: number): boolean {
  for (let index = history.length - 1; index >= 0 && history.time(index) > time; index--)
    if (history.type(index) === 'ok') return true;
  return false;
}

/** If such a trial cannot be finished, its campaign is unknown. */
export function isLongOverdue(trial: Recorded): boolean {
  return hasWaited(trial, longWaitMs);
}

/** For how long no write had been acknowledged when the trial was stopped, if that is long, and its clients were still writing. */
export function longStallMs({ history, plan }: Recorded): number | undefined {
  const timeline = new Timeline(history, plan, []);
  const lastWriteAt = timeline.lastWriteAt(history.length);
  if (lastWriteAt === -Infinity || timeline.indexOf('final') !== Infinity) return undefined;
  const ms = (history.time(history.length - 1) - lastWriteAt) / nanosPerMs;
  return ms >= longWaitMs ? ms : undefined;
}

/** Whether a healthy majority owes a write. A leader and a follower that are stuck may exchange messages as fast as they can. */
function awaitsMajority({ history, plan }: Recorded, minWaitMs: number): boolean {
  if (plan.nodesAvailableWithMajority === undefined) return false;
  const run = judgedRun(plan, history, { exits: [] }, true);
  const dueAt = run.timeline.lastWriteAt(history.length) + minWaitMs * nanosPerMs;
  return healthyPeriods(run, minWaitMs * nanosPerMs).some(({ to }) => history.time(to) >= dueAt);
}

/** Whether the trial has waited this long for its majority, for its end after the last heal, or for a node or a write after an earlier one. */
function hasWaited({ history, plan }: Recorded, minWaitMs: number): boolean {
  if (history.length === 0) return false;
  if (awaitsMajority({ history, plan }, minWaitMs)) return true;
  const timeline = new Timeline(history, plan, []);
  // The history shows neither the wait for nodes without clients nor a control run.
  if (timeline.indexOf('final') !== Infinity) return true;
  const spans = faultSpans(history, plan.faults).map(({ startIndex, healIndex }) => ({
    from: history.time(startIndex),
    to: healIndex === undefined ? Infinity : history.time(healIndex),
  }));
  const heals = spans
    .map(({ to }) => to)
    .filter((at) => !spans.some(({ from, to }) => from <= at && at < to));
  const servedAt = Math.min(
    ...[timeline.lastWriteAt(history.length), ...lastReplies(history)].filter(Number.isFinite),
  );
  const dueAt = history.time(history.length - 1) - minWaitMs * nanosPerMs;
  const isLeftAlone = spans.every(({ to }) => to <= dueAt);
  return (
    timeline.timeOf('recovery') <= dueAt ||
    (isLeftAlone && servedAt <= dueAt) ||
    heals.some((at) => servedAt <= at && at <= dueAt)
  );
}

/** When each node last replied, of those that have been called since. */
function lastReplies(history: History): readonly number[] {
  const repliedAt = new Map<string | undefined, number>();
  const awaited = new Set<string | undefined>();
  for (const op of history) {
    if (op.process === 'nemesis') continue;
    if (op.type === 'invoke') awaited.add(op.node);
    else if (isAnswer(op) || (op.type === 'fail' && isReply(op))) {
      repliedAt.set(op.node, op.time);
      awaited.delete(op.node);
    }
  }
  return [...awaited].flatMap((node) => repliedAt.get(node) ?? []);
}
