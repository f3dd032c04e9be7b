// Draws the minimal subhistory as text: a line for each process, and a bar for each operation from invocation to completion.
// Only the overlap of bars matters, so events are drawn in order, as close together as the labels allow.

import type { Counterexample } from '../../../checkers/counterexample.ts';
import type { Operation } from '../../../checkers/history/operation.ts';
import { operationText } from '../../text/operation-text.ts';
import { singleLine } from '../../text/safe-text.ts';

/**
 * The maximum width in a terminal of 80 columns, with indentation. In wider diagrams, bars have only ids, and a list below has
 * the labels.
 */
const maxWidth = 76;

/** The lines of the diagram, without colors. `operations` are the counterexample's, by invocation. */
export function textDiagram(
  { operations, culprit }: Pick<Counterexample, 'operations' | 'culprit'>,
  numberOf: (id: number) => number = (id) => id,
): string[] {
  const whole = drawLines(operations, culprit, (operation) => operationText(operation, 20));
  if (Math.max(0, ...whole.map((line) => line.length)) <= maxWidth) return whole;
  return [
    ...drawLines(operations, culprit, ({ id }) => String(numberOf(id))),
    ...operations.map((operation) => `${numberOf(operation.id)}: ${operationText(operation, 60)}`),
  ];
}

function drawLines(
  operations: readonly Operation[],
  culprit: number,
  labelOf: (operation: Operation) => string,
): string[] {
  const labels = new Map(
    operations.map((each) => [each.id, `${labelOf(each)}${each.id === culprit ? ' ◀' : ''}`]),
  );
  const { begin, end, right } = laidOut(
    operations,
    new Map([...labels].map(([id, label]) => [id, label.length])),
  );
  const rows = new Map(
    operations.map(({ process }) => {
      const nodes = nodesOfProcess(process, operations);
      return [process, `process ${process}${nodes === undefined ? '' : ` on ${singleLine(nodes)}`}`];
    }),
  );
  const gutter = Math.max(0, ...[...rows.values()].map((name) => name.length)) + 2;
  return [...rows].map(([process, name]) => {
    let line = name;
    for (const { id } of operations.filter((operation) => operation.process === process)) {
      const from = begin.get(id) ?? 0;
      const to = end.get(id);
      const label = labels.get(id) ?? '';
      line = line.padEnd(gutter + from);
      line += `├${label.padEnd((to ?? right) - from - 1, '─')}${to === undefined ? '┄' : '┤'}`;
    }
    return line.trimEnd();
  });
}

/** Such as `n3, n2`, for a client that followed the leader; undefined if no operation names its node. */
export function nodesOfProcess(process: number, operations: readonly Operation[]): string | undefined {
  const nodes = new Set(operations.flatMap((each) => (each.process === process ? (each.node ?? []) : [])));
  return nodes.size === 0 ? undefined : [...nodes].join(', ');
}

export interface Columns {
  /** By the id of the operation. */
  readonly begin: ReadonlyMap<number, number>;
  readonly end: ReadonlyMap<number, number>;
  /** The right end of bars of operations without a completion. */
  readonly right: number;
}

/**
 * Places events from left to right: each event `gap` columns after the previous one, and a completion far enough for the label
 * of its operation, whose width is in `widths`.
 */
export function laidOut(
  operations: readonly Operation[],
  widths: ReadonlyMap<number, number>,
  gap = 1,
): Columns {
  const begin = new Map<number, number>();
  const end = new Map<number, number>();
  const events = operations
    .flatMap(({ id, invokedAt, completedAt }) => [
      { at: invokedAt, id, places: begin },
      { at: completedAt, id, places: end },
    ])
    .filter(({ at }) => Number.isFinite(at))
    .sort((a, b) => a.at - b.at);
  const labelEndOf = (id: number): number => (begin.get(id) ?? 0) + (widths.get(id) ?? 0) + 1;
  let column = 0;
  for (const { id, places } of events) {
    if (places === end) column = Math.max(column, labelEndOf(id));
    places.set(id, column);
    column += gap;
  }
  const open = operations.filter(({ id }) => !end.has(id));
  return { begin, end, right: Math.max(column, ...open.map(({ id }) => labelEndOf(id))) };
}
