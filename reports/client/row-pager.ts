// Says which of the timeline's rows are shown, and leads to the others, if they do not all fit.

import { maxRows } from '../timeline/rows.ts';
import { button, createElement } from './elements.ts';
import type { TimelineState } from './timeline-state.ts';

export interface RowPager {
  readonly element: HTMLElement;
  readonly update: () => void;
}

export function rowPager(state: TimelineState): RowPager {
  // The page has this for readers without the script.
  document.getElementById('explorer-row-count')?.remove();
  const text = createElement('span', { class: 'quiet', role: 'status' });
  const previous = button('Previous rows', 'Show the rows above', () => state.scrollRows(-maxRows));
  const next = button('Next rows', 'Show the rows below', () => {
    if (state.firstRow + maxRows < state.rows.names.length) state.scrollRows(maxRows);
  });
  const element = createElement('div', { class: 'tools' }, text, previous, next);
  const update = (): void => {
    const { firstRow, rows, isKeyView } = state;
    const all = rows.names.length;
    const last = Math.min(all, firstRow + maxRows);
    element.hidden = isKeyView || last - firstRow === all;
    text.textContent = `Rows ${firstRow + 1} to ${last} of ${all}`;
    // A button that is really disabled would lose the focus.
    previous.setAttribute('aria-disabled', String(firstRow === 0));
    next.setAttribute('aria-disabled', String(last === all));
  };
  return { element, update };
}
