// Marks the nodes that did not come back, so that a chart does not draw them as running.

import type { NodeSpan } from '../../../checkers/faults/node-faults.ts';
import type { History } from '../../../checkers/history/history.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import { findDetails } from '../../../harness/verdict/details.ts';
import type { NodeStrip } from './node-timelines.ts';

export function withMissingNodes(strips: readonly NodeStrip[], { history, result }: TestRun): NodeStrip[] {
  const { down = [], behind = [] } = findDetails(result, 'nodes') ?? {};
  const end = history.length === 0 ? 0 : history.time(history.length - 1);
  return strips.map((strip) =>
    down.includes(strip.node) && !behind.includes(strip.node)
      ? withoutReturn(strip, lastSignOfLife(strip, history, result), end)
      : strip,
  );
}

/** The node's last crash or answer. Without either, it was last seen working before its first fault. */
function lastSignOfLife({ node, spans }: NodeStrip, history: History, result: TestRun['result']): number {
  const crashedAt = findDetails(result, 'crashes')?.findLast((crash) => crash.node === node)?.time ?? 0;
  for (let index = history.length - 1; index >= 0; index--)
    if (history.type(index) === 'ok' && history.node(index) === node)
      return Math.max(crashedAt, history.time(index));
  return crashedAt > 0 ? crashedAt : (spans[0]?.from ?? 0);
}

/** Fills the time after `since` in which no fault has stopped the node. */
function withoutReturn(strip: NodeStrip, since: number, end: number): NodeStrip {
  const stops = strip.spans.filter(({ kind }) => kind === 'dead' || kind === 'paused');
  const gaps: NodeSpan[] = [];
  let from = since;
  for (const stop of [...stops, { from: end, to: end }]) {
    if (stop.from > from)
      gaps.push({
        kind: 'dead',
        fault: '',
        what: 'not seen working again',
        short: 'not back',
        from,
        to: stop.from,
      });
    from = Math.max(from, stop.to);
  }
  return { ...strip, spans: [...strip.spans, ...gaps].toSorted((a, b) => a.from - b.from) };
}
