// A test without laps still gets closing ones if its store has not recovered, since they are its wait for that.

import { isAnswer } from '../record/call-errors.ts';
import { callsBetween } from '../record/ended-calls.ts';
import type { JudgedRun } from '../record/judged-run.ts';
import { pendingSince } from './pending.ts';

/** A store may accept a few writes after a restart, and then hang. */
const minRelapseMs = 500;

/** For a run that has healed its faults. */
export function isStalled(run: JudgedRun): boolean {
  return acceptsNoWrites(run) || (run.plan.lapCalls !== undefined && lacksNode(run));
}

function acceptsNoWrites({ timeline }: JudgedRun): boolean {
  const lastWriteAt = timeline.lastWriteAt(timeline.history.length);
  const isHealed = lastWriteAt > timeline.history.time(timeline.healIndex);
  return lastWriteAt > -Infinity && (!isHealed || timeline.stalledAtEndMs >= minRelapseMs);
}

/** Whether a node that served before the faults is silent now, or fails every call of some kind. */
function lacksNode(run: JudgedRun): boolean {
  const { plan, timeline } = run;
  const { history, healIndex, baselineEnd } = timeline;
  const answering = (from: number, to: number): ReadonlySet<string> =>
    new Set(
      callsBetween(history, plan, from, to)
        .filter(isAnswer)
        .map(({ node }) => node),
    );
  const back = answering(healIndex, history.length);
  if ([...answering(0, baselineEnd)].some((node) => !back.has(node))) return true;
  const sinceHeal = timeline.lapAt(healIndex, { to: history.length, gone: [] });
  return pendingSince(healIndex, sinceHeal, run).lost.some(({ of }) => of === 'service');
}
