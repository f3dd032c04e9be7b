// Shows only the log lines that are in the selected range and contain the words of a search.

import { createElement } from './elements.ts';
import type { ViewState } from './view-state.ts';

/** Returns the function that filters them again. */
export function logFilter(state: ViewState): () => void {
  const lines = [...document.querySelectorAll<HTMLElement>('#logs [data-time]')].flatMap((cell) => {
    const row = cell.closest('tr');
    if (row === null) return [];
    // Without the time, whose digits would match a search for an ID.
    const text = [...row.cells]
      .slice(1)
      .map(({ textContent }) => textContent)
      .join(' ');
    return { row, time: Number(cell.dataset['time']), text: text.toLowerCase() };
  });
  const table = lines[0]?.row.closest('details');
  const search = createElement('input', {
    type: 'search',
    id: 'log-search',
    placeholder: 'n2 election !heartbeat',
  });
  const status = createElement('span', { id: 'log-status', class: 'quiet', role: 'status' });
  const label = createElement('label', { for: search.id }, 'Search the logs');
  table?.before(
    createElement(
      'div',
      { class: 'tools' },
      createElement('span', { class: 'tool wide' }, label, search),
      status,
    ),
  );
  const filter = (): void => {
    const { range } = state;
    const words = search.value
      .toLowerCase()
      .split(/\s+/)
      .filter((word) => word !== '' && word !== '!');
    for (const { row, time, text } of lines) {
      const isInRange = range === undefined || (time >= range.from && time <= range.to);
      row.hidden =
        !isInRange ||
        !words.every((word) => (word.startsWith('!') ? !text.includes(word.slice(1)) : text.includes(word)));
    }
    const conditions = [
      ...(range === undefined ? [] : ['in the selected range']),
      ...(words.length === 0 ? [] : ['matching the search']),
    ];
    const shown = lines.filter(({ row }) => !row.hidden).length;
    status.textContent =
      conditions.length === 0 ? '' : `${shown} of ${lines.length} rows ${conditions.join(' and ')}`;
  };
  search.addEventListener('input', () => {
    table?.setAttribute('open', '');
    filter();
  });
  return filter;
}
