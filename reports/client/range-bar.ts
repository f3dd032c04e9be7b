// A bar that shows the selected range wherever the reader is in the page. In print, it is a note above the sections.

import { durationText, momentText } from '../../checkers/time-text.ts';
import { button, createElement } from './elements.ts';
import type { TimelineState } from './timeline-state.ts';

export function addRangeBar(state: TimelineState): void {
  const text = createElement('span');
  const reset = button('Reset', 'Show all of the run', () => {
    state.show(0, state.runDuration);
    // The button is about to disappear.
    document.querySelector<HTMLElement>('nav a')?.focus({ preventScroll: true });
  });
  const bar = createElement(
    'div',
    { id: 'range-bar', role: 'region', 'aria-label': 'Selected range', hidden: '' },
    createElement('span', { class: 'on-paper' }, 'The timeline, the charts and the logs show only '),
    text,
    reset,
  );
  document.querySelector('main')?.prepend(bar);
  state.page.onSettled(() => {
    const { range } = state;
    bar.hidden = range === undefined;
    if (range !== undefined)
      text.textContent = `${momentText(range.from * 1000)} to ${momentText(range.to * 1000)} (${durationText((range.to - range.from) * 1000)})`;
  });
}
