// Makes the page's timeline pannable, zoomable and searchable: each change redraws the picture. A table lists
// the operations in the visible window.

import { operationSentence } from '../timeline/operation-labels.ts';
import type { Operations } from '../timeline/operations.ts';
import { type Rows, rowsBy } from '../timeline/rows.ts';
import { timelinePicture } from '../timeline/timeline-picture.ts';
import { timelineScale, type Window } from '../timeline/timeline-scale.ts';
import { parseAddress } from './address.ts';
import { button, createElement, parseElement } from './elements.ts';
import { explorerHelp } from './explorer-help.ts';
import { type ExplorerTools, explorerTools } from './explorer-tools.ts';
import { KeyView } from './key-view.ts';
import { operationTable } from './operation-table.ts';
import { panWithPointer, selectRangeWithPointer } from './pointer.ts';
import { type RowPager, rowPager } from './row-pager.ts';
import { sharedRange } from './shared-range.ts';
import { ViewState } from './view-state.ts';

/** Updating the table is expensive, because it scans every operation in the window. */
const tableDebounceMs = 120;

export class Explorer {
  readonly #operations: Operations;
  readonly #state: ViewState;
  /** The container of the picture, whose element is replaced with each change. */
  readonly #timeline: HTMLElement;
  readonly #overview: HTMLElement;
  readonly #status = createElement('p', { id: 'explorer-status', class: 'selection', role: 'status' });
  readonly #table = createElement('div', { id: 'explorer-table' });
  readonly #tableHost = createElement(
    'details',
    { id: 'explorer-operations' },
    createElement('summary', {}, 'Table of operations'),
    this.#table,
  );
  readonly #keyView: KeyView;
  readonly #tools: ExplorerTools;
  readonly #pager: RowPager;
  readonly #threads: Rows;
  readonly #shareRange: () => void;
  #violation = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(host: HTMLElement, overview: HTMLElement, operations: Operations) {
    this.#operations = operations;
    this.#threads = rowsBy('thread', operations);
    this.#state = new ViewState(operations, () => this.#draw());
    this.#shareRange = sharedRange(this.#state);
    this.#timeline = host.querySelector('.scroll') ?? host;
    this.#overview = overview;
    this.#pager = rowPager(this.#state);
    this.#keyView = new KeyView(this.#state);
    const next = button('Next violation', 'Show the next violation', () =>
      this.#showViolation(this.#violation + 1),
    );
    next.hidden = operations.data.violations.length === 0;
    const copy = button('Copy link', 'Copy a link to this view', () => void this.#copyLink());
    this.#tools = explorerTools(this.#state, next, copy);
    for (const [name, value] of Object.entries({
      id: 'explorer-timeline',
      role: 'application',
      'aria-label': 'Timeline of all operations',
      'aria-describedby': 'explorer-help',
    })) {
      this.#timeline.setAttribute(name, value);
    }
    host.prepend(this.#tools.element);
    host.append(this.#pager.element, this.#keyView.element, this.#status);
    overview.after(this.#tableHost, explorerHelp());
    this.#listen();
    const linked = parseAddress(location.hash);
    if (linked !== undefined) this.#restore(linked);
    else {
      this.#showViolation(0);
      this.#state.isRangeChosen = false;
    }
    this.#state.requestDraw();
  }

  get #width(): number {
    return Math.max(320, this.#timeline.clientWidth);
  }

  #draw(): void {
    const state = this.#state;
    this.#tools.update();
    this.#pager.update();
    this.#shareRange();
    this.#keyView.draw();
    this.#timeline.hidden = state.isKeyView;
    if (state.isKeyView) {
      this.#overview.hidden = true;
      this.#status.textContent = '';
    } else this.#drawAllKeys();
    clearTimeout(this.#timer);
    if (this.#tableHost.open)
      this.#timer = setTimeout(() => this.#table.replaceChildren(...operationTable(state)), tableDebounceMs);
  }

  #drawAllKeys(): void {
    const state = this.#state;
    const { from, to, rows, firstRow, selected } = state;
    const width = this.#width;
    const filter = state.find === '' ? {} : { matches: state.search.holds };
    const chosen = selected === undefined ? {} : { selected };
    const picture = timelinePicture(this.#operations, {
      from,
      to,
      rows,
      firstRow,
      width,
      ...filter,
      ...chosen,
    });
    this.#timeline.replaceChildren(parseElement(picture));
    const run = {
      from: 0,
      to: state.runDuration,
      rows: this.#threads,
      width,
      framed: { from, to },
      ...filter,
    };
    this.#overview.hidden = from === 0 && to === state.runDuration;
    this.#overview
      .querySelector('.scroll')
      ?.replaceChildren(parseElement(timelinePicture(this.#operations, run)));
    this.#status.textContent =
      selected === undefined ? '' : `${operationSentence(this.#operations, selected)}.`;
  }

  #showViolation(number: number): void {
    const count = this.#operations.data.violations.length;
    if (count === 0) return;
    this.#violation = ((number % count) + count) % count;
    this.#state.showViolation(this.#violation);
  }

  #restore(view: NonNullable<ReturnType<typeof parseAddress>>): void {
    this.#tools.rows.value = view.rows ?? this.#tools.rows.value;
    this.#tools.search.value = view.find ?? this.#tools.search.value;
    this.#state.restore(view);
    this.#tools.element.closest('section')?.scrollIntoView();
  }

  async #copyLink(): Promise<void> {
    const address = this.#state.address;
    history.replaceState(null, '', address === '' ? location.pathname : address);
    try {
      await navigator.clipboard.writeText(location.href);
      this.#status.textContent = 'Link copied.';
    } catch {
      this.#status.textContent = 'The link is in the address bar.';
    }
  }

  #listen(): void {
    const state = this.#state;
    const timeline = this.#timeline;
    addEventListener('resize', () => state.requestDraw());
    this.#tableHost.addEventListener('toggle', () => state.requestDraw());
    const restoreFromHash = (): void => {
      const view = parseAddress(location.hash);
      if (view !== undefined) this.#restore(view);
    };
    addEventListener('hashchange', restoreFromHash);
    // A link to the current address fires no hashchange event.
    document.addEventListener('click', ({ target }) => {
      if (target instanceof Element && target.closest('a')?.getAttribute('href') === location.hash)
        restoreFromHash();
    });
    const timeAt = (window: Window, x: number): number =>
      timelineScale(this.#operations, window, this.#width).timeAt(x);
    panWithPointer(timeline, state, (x) => timeAt(state, x));
    selectRangeWithPointer(this.#overview.querySelector('.scroll') ?? this.#overview, state, (x) =>
      timeAt({ from: 0, to: state.runDuration }, x),
    );
    timeline.addEventListener('keydown', (event) => this.#onKey(event));
    document.addEventListener('keydown', (event) => {
      const isTyping = event.target instanceof HTMLInputElement || event.target instanceof HTMLSelectElement;
      if (isTyping || event.ctrlKey || event.metaKey || event.altKey) return;
      if (event.key === '/') {
        event.preventDefault();
        this.#tools.search.focus();
      } else if (event.key === 'n' || event.key === 'N') {
        timeline.focus();
        this.#showViolation(this.#violation + (event.key === 'n' ? 1 : -1));
      }
    });
  }

  #onKey(event: KeyboardEvent): void {
    const state = this.#state;
    const actions: Readonly<Record<string, () => void>> = {
      ArrowLeft: () => state.pan(-0.15),
      ArrowRight: () => state.pan(0.15),
      ArrowUp: () => state.scrollRows(-1),
      ArrowDown: () => state.scrollRows(1),
      '+': () => state.zoom(0.5),
      '=': () => state.zoom(0.5),
      '-': () => state.zoom(2),
      '0': () => state.show(0, state.runDuration),
      '[': () => this.#selectNeighbor(-1),
      ']': () => this.#selectNeighbor(1),
      Escape: () => state.select(undefined),
    };
    const action = event.ctrlKey || event.metaKey || event.altKey ? undefined : actions[event.key];
    if (action === undefined) return;
    event.preventDefault();
    action();
  }

  /** Selects the previous or next operation of the same row, or without a selection the first one in the window. */
  #selectNeighbor(step: 1 | -1): void {
    const { selected, rows, from, to } = this.#state;
    if (selected === undefined) return this.#state.select(this.#operations.between(from, to)[0]);
    for (let op = selected + step; op >= 0 && op < this.#operations.length; op += step) {
      if (rows.row[op] === rows.row[selected]) return this.#state.select(op);
    }
  }
}
