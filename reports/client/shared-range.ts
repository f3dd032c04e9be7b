// Makes the whole page follow the timeline's range: the pictures, the logs, the address, and a bar that shows the range.

import { durationText, momentText } from '../../checkers/time-text.ts';
import { button, createElement } from './elements.ts';
import { logFilter } from './log-filter.ts';
import { timePictures } from './time-pictures.ts';
import type { ViewState } from './view-state.ts';

/** Drawing the charts scans every operation, and browsers limit how often the address may change. */
const debounceMs = 80;

/** Returns the function to call after each change of the view. */
export function sharedRange(state: ViewState): () => void {
  const followers = [timePictures(state), logFilter(state)];
  const text = createElement('span');
  const reset = button('Reset', 'Show all of the run', () => state.show(0, state.runDuration));
  const bar = createElement(
    'div',
    { id: 'range-bar', role: 'region', 'aria-label': 'Selected range', hidden: '' },
    text,
    reset,
  );
  document.body.append(bar);
  const follow = (): void => {
    const { range } = state;
    if (range !== undefined || !bar.hidden)
      history.replaceState(null, '', state.address || location.pathname + location.search);
    bar.hidden = range === undefined;
    if (range !== undefined)
      text.textContent = `${momentText(range.from * 1000)} to ${momentText(range.to * 1000)} (${durationText((range.to - range.from) * 1000)})`;
    for (const update of followers) update();
  };
  let timer: ReturnType<typeof setTimeout> | undefined;
  return () => {
    clearTimeout(timer);
    timer = setTimeout(follow, debounceMs);
  };
}
