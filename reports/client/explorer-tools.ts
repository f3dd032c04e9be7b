// The controls above the timeline: search, rows and buttons.

import { keyText, maxListedKeyLength } from '../text/operation-text.ts';
import { type RowKind, rowKinds } from '../timeline/rows.ts';
import { button, createElement, labelled, showValue } from './elements.ts';
import type { TimelineState } from './timeline-state.ts';

export interface ExplorerTools {
  readonly element: HTMLElement;
  readonly search: HTMLInputElement;
  /** Shows the current view, and hides the controls that the key view lacks. */
  readonly update: () => void;
}

export function explorerTools(state: TimelineState, ...buttons: readonly HTMLButtonElement[]): ExplorerTools {
  const names = rowKinds.map((kind) =>
    createElement('option', { value: kind }, kind === 'thread' ? 'process' : kind),
  );
  const rows = createElement('select', { id: 'explorer-rows' }, ...names);
  const search = createElement('input', {
    type: 'search',
    id: 'explorer-search',
    placeholder: 'key:k1 f:cas outcome:info slower:100',
    'aria-describedby': 'explorer-search-problem',
  });
  const problem = createElement('p', { id: 'explorer-search-problem', class: 'bad-text', role: 'status' });
  rows.addEventListener('change', () => state.setRows(rows.value as RowKind));
  const printedSearch = createElement('p', { class: 'quiet on-paper' });
  search.addEventListener('input', () => state.page.update({ find: search.value }));
  search.addEventListener('keydown', (event) => {
    if (event.key !== 'Enter') return;
    event.preventDefault();
    state.selectMatch(event.shiftKey ? -1 : 1);
  });
  const zoom = createElement(
    'span',
    { class: 'tool' },
    button('−', 'Zoom out', () => state.zoom(2)),
    button('+', 'Zoom in', () => state.zoom(0.5)),
    button('Whole run', 'Show the whole run', () => state.show(0, state.runDuration)),
  );
  const keys = keySelect(state);
  const rowsTool = labelled('Rows', rows);
  const update = (): void => {
    keys.update();
    showValue(rows, state.rows.kind);
    showValue(search, state.find);
    const problems = state.search.problems.join('; ');
    if (problem.textContent !== problems) problem.textContent = problems;
    printedSearch.textContent =
      state.find === '' ? '' : `Operations that do not match “${state.find}” are faint or left out.`;
    rowsTool.hidden = zoom.hidden = state.isKeyView;
  };
  const element = createElement(
    'div',
    {},
    createElement('div', { class: 'tools' }, labelled('Search', search, 'tool wide'), ...buttons),
    problem,
    printedSearch,
    createElement('div', { class: 'tools' }, labelled('Key', keys.element), rowsTool, zoom),
  );
  return { element, search, update };
}

/** Longer lists are slow to open. The other keys can be reached through links. */
const maxListedKeys = 500;

/** The value of an option is the operation to select: the culprit of a violation, or the first one on the key. */
function keySelect(state: TimelineState): { element: HTMLSelectElement; update: () => void } {
  const { operations } = state;
  const element = createElement(
    'select',
    { id: 'explorer-key' },
    createElement('option', { value: '' }, 'all keys'),
  );
  const options = new Map<string | undefined, HTMLOptionElement>();
  const optionFor = (op: number): HTMLOptionElement => {
    const key = operations.key(op);
    const known = options.get(key);
    if (known !== undefined) return known;
    const name = key === undefined ? '(no key)' : keyText(key, maxListedKeyLength);
    const option = createElement('option', { value: String(op) }, name);
    options.set(key, option);
    return element.appendChild(option);
  };
  for (const {
    operations: [culprit],
  } of operations.data.violations)
    if (culprit !== undefined) optionFor(culprit);
  for (let op = 0; op < operations.length && options.size < maxListedKeys; op++) optionFor(op);
  element.addEventListener('change', () =>
    state.showKeyOf(element.value === '' ? undefined : Number(element.value)),
  );
  const update = (): void => {
    element.value = state.isKeyView ? optionFor(state.selected ?? 0).value : '';
  };
  return { element, update };
}
