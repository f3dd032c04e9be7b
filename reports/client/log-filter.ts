// Shows only the log lines of the selected range and node that contain the words of a search.

import { selectedRange } from './address.ts';
import { createElement, labelled, showValue } from './elements.ts';
import { type LogRow, selectLogRows } from './log-selection.ts';
import type { ViewState } from './view-state.ts';

export function addLogFilter(state: ViewState): void {
  const elements = [...document.querySelectorAll<HTMLTableRowElement>('#logs tr:has([data-time])')];
  const table = elements[0]?.closest('details');
  if (!table) return;
  const rows = elements.map(readRow);
  const nodes = [...new Set(rows.flatMap((row) => row.nodes))].sort((a, b) =>
    a.localeCompare(b, 'en', { numeric: true }),
  );
  const node = createElement(
    'select',
    { id: 'log-node' },
    createElement('option', { value: '' }, 'all nodes'),
    ...nodes.map((name) => createElement('option', { value: name }, name)),
  );
  const search = createElement('input', {
    type: 'search',
    id: 'log-search',
    placeholder: 'election !heartbeat',
  });
  const status = createElement('p', { id: 'log-status', class: 'selection', role: 'status' });
  const tools = [labelled('Node', node), labelled('Search the logs', search, 'tool wide')];
  table.before(createElement('div', { class: 'tools' }, ...tools), status);
  const onInput = (): void => {
    table.open = true;
    state.update({ logNode: node.value, logSearch: search.value });
  };
  node.addEventListener('change', onInput);
  search.addEventListener('input', onInput);
  state.onSettled(() => {
    const { logNode = '', logSearch = '' } = state.view;
    showValue(node, nodes.includes(logNode) ? logNode : '');
    showValue(search, logSearch);
    const filter = { range: selectedRange(state.view), node: node.value, search: logSearch };
    const { shown, description } = selectLogRows(rows, filter);
    for (const [i, element] of elements.entries()) element.hidden = !shown.has(rows[i] as LogRow);
    if (status.textContent !== description) status.textContent = description;
  });
}

function readRow(row: HTMLTableRowElement): LogRow {
  return {
    time: Number(row.querySelector<HTMLElement>('[data-time]')?.dataset['time']),
    nodes: [...row.querySelectorAll<HTMLElement>('[data-node]')].map(({ dataset }) => dataset['node'] ?? ''),
    // Without the time, whose digits would match a search for an ID.
    text: [...row.cells]
      .slice(1)
      .map(({ textContent }) => textContent)
      .join(' ')
      .toLowerCase(),
  };
}
