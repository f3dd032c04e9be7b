// The nodes' states and logs as a picture shows them.

import type { LogTree, Segment } from './log-tree.ts';
import type { NodeView } from './node-views.ts';

export interface NodePicture extends Omit<NodeView, 'last'> {
  readonly node: string;
  /** From the end of its log backward, as far as messages have shown it. */
  readonly log: readonly Segment[];
}

const maxColumns = 14;

/** Puts `n2` before `n10`. */
export function compareNames(a: string, b: string): number {
  return a.localeCompare(b, 'en', { numeric: true });
}

export function picturesOf(
  nodes: Iterable<string>,
  viewOf: (node: string) => NodeView,
  logs: LogTree,
): readonly NodePicture[] {
  return [...nodes].sort(compareNames).map((node) => {
    const { last, ...state } = viewOf(node);
    return { node, ...state, log: last === undefined ? [] : [...logs.segments(last)] };
  });
}

/** The indexes to draw: those around each end of a log, each change of term near them, and `focus`. */
export function columnsOf(nodes: readonly NodePicture[], focus?: number): readonly number[] {
  const ends = nodes.flatMap(({ log }) => log[0]?.to ?? []);
  const changes = [0, 1].flatMap((depth) =>
    nodes.flatMap(({ log }) => log[depth]?.from ?? []).flatMap((from) => [from, from - 1]),
  );
  const anchors = [
    ...(focus === undefined ? [] : [focus]),
    ...ends,
    ...nodes.flatMap(({ commit }) => commit ?? []),
  ];
  const first = Math.min(...nodes.flatMap(({ log }) => log.at(-1)?.from ?? []));
  const wanted = [
    ...anchors,
    ...changes,
    ...[1, 2, 3, 4].flatMap((back) => anchors.map((index) => index - back)),
  ];
  const existing = wanted.filter((index) => first <= index && index <= Math.max(...ends));
  return [...new Set(existing)].slice(0, maxColumns).sort((a, b) => a - b);
}

/** Keeps only the segments that are drawn, and those by which `columnsOf` chooses them. A log may span thousands of terms. */
export function withDrawnSegments(nodes: readonly NodePicture[]): readonly NodePicture[] {
  const columns = columnsOf(nodes);
  const isDrawn = ({ from, to }: Segment): boolean => columns.some((index) => from <= index && index <= to);
  return nodes.map(({ log, ...state }) => ({
    ...state,
    log: log.filter((segment, depth) => depth < 2 || depth === log.length - 1 || isDrawn(segment)),
  }));
}
