// Selects the rows of the log viewer, and says which they are.

import { momentText } from '../../checkers/time-text.ts';
import { countText } from '../text/safe-text.ts';
import type { Window } from '../timeline/timeline-scale.ts';

export interface LogRow {
  /** Microseconds. */
  readonly time: number;
  /** The node that wrote a line, or both ends of a message. Empty for faults and violations, which concern every node. */
  readonly nodes: readonly string[];
  /** In lower case. */
  readonly text: string;
}

export interface LogFilter {
  readonly range: Window | undefined;
  /** Empty for all nodes. */
  readonly node: string;
  readonly search: string;
}

export interface LogSelection {
  readonly shown: ReadonlySet<LogRow>;
  /** Empty if nothing is filtered. */
  readonly description: string;
}

/** On each side of a range without lines. */
const nearestLines = 5;

/** `rows` are in order of time. A range without a line from a node is widened to the nearest ones. */
export function selectLogRows(rows: readonly LogRow[], { range, node, search }: LogFilter): LogSelection {
  const words = search
    .toLowerCase()
    .split(/\s+/)
    .filter((word) => word !== '' && word !== '!');
  const matching = rows.filter(
    ({ nodes, text }) =>
      (node === '' || nodes.length === 0 || nodes.includes(node)) &&
      words.every((word) => (word.startsWith('!') ? !text.includes(word.slice(1)) : text.includes(word))),
  );
  const lines = matching.filter(({ nodes }) => nodes.length > 0);
  const isWidened = range !== undefined && lines.length > 0 && within(lines, range).length === 0;
  const shown = range === undefined ? matching : within(matching, isWidened ? widened(range, lines) : range);
  const conditions = [
    ...(node === '' ? [] : [`for ${node}`]),
    ...(words.length === 0 ? [] : [`matching “${search.trim()}”`]),
    ...(range === undefined
      ? []
      : [`from ${momentText(range.from * 1000)} to ${momentText(range.to * 1000)}`]),
  ].join(' ');
  const count = `${countText(shown.length)} of ${countText(rows.length)} rows`;
  const description = isWidened
    ? `This page has no log line ${conditions}. Showing the nearest instead: ${count}.`
    : `Showing ${count} ${conditions}.`;
  return { shown: new Set(shown), description: conditions === '' ? '' : description };
}

function within(rows: readonly LogRow[], { from, to }: Window): LogRow[] {
  return rows.filter(({ time }) => time >= from && time <= to);
}

function widened({ from, to }: Window, lines: readonly LogRow[]): Window {
  const before = lines.filter(({ time }) => time < from).slice(-nearestLines);
  const after = lines.filter(({ time }) => time > to).slice(0, nearestLines);
  return { from: before[0]?.time ?? from, to: after.at(-1)?.time ?? to };
}
