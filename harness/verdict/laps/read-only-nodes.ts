// Finds the nodes that an operator would restart, because the store has stayed read-only since their disks were full.

import type { NodeName } from '../../core/environment.ts';
import type { JudgedPlan } from '../../facts/recorded-facts.ts';
import { errorKind, isAnswer, isReply } from '../record/call-errors.ts';
import { callsBetween, type Ended, writesAmong } from '../record/ended-calls.ts';
import type { Lap, Timeline } from '../record/timeline.ts';
import { baselineOf } from './read-laps.ts';

/** The heals of the other disk faults restart their nodes anyway. A node that may lose its state in a restart is left alone. */
export function readOnlyNodes(lap: Lap, plan: JudgedPlan, timeline: Timeline): readonly NodeName[] {
  const spared = [...lap.gone, ...(plan.stateLosses ?? []).flatMap(({ nodes }) => nodes)];
  const filled = timeline.nodesHitBy('disk-full').filter((node) => !spared.includes(node));
  if (filled.length === 0) return [];
  // A standby has always refused writes.
  const usualErrors = new Set(baselineOf(timeline, plan).map(errorKind));
  const isNewRefusal = (op: Ended): boolean =>
    !isAnswer(op) && isReply(op) && !usualErrors.has(errorKind(op));
  const isReadOnly = (calls: readonly Ended[]): boolean => {
    const writes = writesAmong(calls, plan);
    const servesReads = calls.some((op) => op.type === 'ok' && !writes.includes(op));
    return servesReads && writes.some(isNewRefusal) && writes.every(({ type }) => type !== 'ok');
  };
  const byNode = Map.groupBy(callsBetween(timeline.history, plan, lap.from, lap.to), ({ node }) => node);
  return [...byNode.values()].some(isReadOnly) ? [...new Set(filled)] : [];
}
