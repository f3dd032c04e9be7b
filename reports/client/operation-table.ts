// The table of operations in the window that match the search. A click on an operation selects it.

import { durationText, momentText } from '../../checkers/time-text.ts';
import { html } from '../html/escape.ts';
import { numbers, table } from '../html/table.ts';
import { countText } from '../text/safe-text.ts';
import { labelWithStatus } from '../timeline/operation-labels.ts';
import { formatAddress } from './address.ts';
import { createElement, parseElement } from './elements.ts';
import type { TimelineState } from './timeline-state.ts';

const maxRows = 100;

export function operationTable(state: TimelineState): Node[] {
  const { operations, from, to, matches, find, selected, isKeyView } = state;
  const found = isKeyView ? operations.between(0, Infinity, matches) : operations.between(from, to, matches);
  const at = selected === undefined ? 0 : Math.max(0, found.indexOf(selected) - maxRows / 2);
  const count = `${countText(found.length)} of ${countText(operations.length)} operations are ${isKeyView ? 'on this key' : 'in this window'}${find === '' ? '' : ' and match the search'}.`;
  const more =
    found.length > maxRows ? ` The table shows ${maxRows} of them: zoom in or search for others.` : '';
  if (found.length === 0) return [createElement('p', { class: 'quiet' }, count)];
  const rows = found.slice(at, at + maxRows).map((op) => {
    const { columns, begin, end } = operations;
    const number = html`<a href="${formatAddress({ op: operations.number(op), isKeyView })}">${operations.number(op)}</a>`;
    return [
      op === selected ? html`<strong>${number}</strong>` : number,
      labelWithStatus(operations, op),
      operations.key(op) ?? '',
      columns.process[op],
      operations.node(op) ?? '',
      momentText(begin[op]! * 1000, 6),
      operations.isCompleted(op) ? durationText((end[op]! - begin[op]!) * 1000) : '–',
    ];
  });
  const columns = [
    'Operation',
    'Call and result',
    'Key',
    'Process',
    'Node',
    ...numbers('Invoked', 'Latency'),
  ];
  const listed = table('Operations in this window', columns, rows, { captioned: false });
  return [createElement('p', { class: 'quiet' }, count + more), parseElement(listed)];
}
