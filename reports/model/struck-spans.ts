// The spans of faults as reports draw them. A kill or a power loss may wait for its moment, and has not struck while its nodes
// still answer.

import {
  affectedTargets,
  type FaultBandLike,
  type FaultSpan,
  faultSpans,
} from '../../checkers/faults/fault-spans.ts';
import type { History } from '../../checkers/history/history.ts';
import type { TestRun } from '../../harness/run-directory/finished-run.ts';
import type { NodeStrip } from './node-timelines.ts';

/** By start. */
export function struckSpans(
  history: History,
  bands: readonly FaultBandLike[],
  spansOf: typeof faultSpans = faultSpans,
): readonly FaultSpan[] {
  return spansOf(history, bands)
    .map((span) => ({ ...span, from: struckAt(history, span) }))
    .sort((a, b) => a.from - b.from);
}

/** The nodes' timelines, in which each fault begins when it struck. */
export function withStruckSpans(
  strips: readonly NodeStrip[],
  { history, plan }: TestRun,
): readonly NodeStrip[] {
  const spans = faultSpans(history, plan.faults);
  const starts = new Map(
    spans.map((span) => [`${span.fault} ${history.time(span.startIndex)}`, struckAt(history, span)]),
  );
  return strips.map((strip) => ({
    ...strip,
    spans: strip.spans.map((span) => ({
      ...span,
      from: starts.get(`${span.fault} ${span.from}`) ?? span.from,
    })),
  }));
}

function struckAt(history: History, { from, startIndex, appliedIndex, outcome }: FaultSpan): number {
  const [targets, { nodes }] = [affectedTargets(outcome), outcome.evidence];
  if (targets === undefined || nodes === undefined) return from;
  const killed = targets.filter((name) => nodes[name]?.now === 'dead');
  if (killed.length > 0 && killed.every((name) => nodes[name]?.struckAtEnd))
    return history.time(appliedIndex);
  for (let index = appliedIndex; index > startIndex && killed.length > 0; index--)
    if (history.type(index) === 'ok' && killed.includes(history.node(index) ?? ''))
      return history.time(index);
  return from;
}
