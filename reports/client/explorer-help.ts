// The timeline's help text: keyboard shortcuts, pointer controls and search terms.

import { createElement } from './elements.ts';

const keys = {
  '← →': 'pan',
  '+ −': 'zoom in, zoom out',
  '0': 'show the whole run',
  '↑ ↓': 'scroll the rows',
  'n, N': 'next, previous violation',
  '[ ]': 'previous, next operation of the row, or of the key if only one is shown',
  '{ }': 'nearest operation in the row above, below',
  '/': 'search',
  Enter: 'in the search: next match, with Shift the previous one',
  Esc: 'clear the selection',
};

const searches = {
  k17: 'in the key, function or value',
  'key:k17 f:cas node:n1 process:4 op:2590': 'with these properties',
  'outcome:unknown': 'with this outcome (or ok, failed)',
  'slower:100': 'that took more than 100 ms',
  '!f:read': 'that do not match',
};

export function explorerHelp(): HTMLElement {
  const introduction =
    'Drag to pan, Ctrl+scroll to zoom, or drag over the whole run or a chart to select a range. The nodes, the charts and the logs follow it. With the timeline in focus: ';
  return createElement(
    'details',
    { class: 'scripted' },
    createElement('summary', {}, 'Keyboard shortcuts and search syntax'),
    createElement('p', { class: 'quiet', id: 'explorer-help' }, introduction, ...definitionList(keys)),
    createElement(
      'p',
      { class: 'quiet' },
      'All search terms must match. Find operations: ',
      ...definitionList(searches),
    ),
  );
}

function definitionList(entries: Readonly<Record<string, string>>): (Node | string)[] {
  return Object.entries(entries).flatMap(([text, meaning], i) => [
    i === 0 ? '' : '; ',
    createElement('kbd', {}, text),
    ` ${meaning}`,
  ]);
}
