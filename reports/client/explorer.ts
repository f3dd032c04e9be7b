// Makes the page's timeline pannable, zoomable and searchable: each change redraws the picture. A table lists
// the operations in the visible window.

import { operationSentence } from '../timeline/operation-labels.ts';
import type { Operations } from '../timeline/operations.ts';
import { type Rows, rowsBy } from '../timeline/rows.ts';
import { timelinePicture } from '../timeline/timeline-picture.ts';
import { timelineScale, type Window } from '../timeline/timeline-scale.ts';
import { button, createElement, parseElement, redraw } from './elements.ts';
import { explorerHelp } from './explorer-help.ts';
import { type ExplorerTools, explorerTools } from './explorer-tools.ts';
import { KeyView } from './key-view.ts';
import { operationTable } from './operation-table.ts';
import { panWithPointer, selectRangeWithPointer } from './pointer.ts';
import { type RowPager, rowPager } from './row-pager.ts';
import { bindKeys, movementKeys, selectionKeys } from './timeline-keys.ts';
import type { TimelineState } from './timeline-state.ts';

export class Explorer {
  readonly #operations: Operations;
  readonly #state: TimelineState;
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

  constructor(host: HTMLElement, overview: HTMLElement, state: TimelineState) {
    this.#operations = state.operations;
    this.#threads = rowsBy('thread', state.operations);
    this.#state = state;
    this.#timeline = host.querySelector('.scroll') ?? host;
    this.#overview = overview;
    this.#pager = rowPager(this.#state);
    this.#keyView = new KeyView(this.#state);
    const next = button('Next violation', 'Show the next violation', () => state.showNextViolation(1));
    next.hidden = state.violations.length === 0;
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
    this.#listenToPointer();
    this.#listenToKeys(host.closest('section') ?? host);
    addEventListener('resize', () => state.page.requestDraw());
    state.page.onChange(() => this.#draw());
    state.page.onSettled(() => {
      if (this.#tableHost.open) redraw(this.#table, ...operationTable(state));
    });
  }

  /** The picture that is shown, which takes the keyboard shortcuts. */
  get #picture(): HTMLElement {
    return this.#state.isKeyView ? this.#keyView.scroller : this.#timeline;
  }

  get #width(): number {
    return Math.max(320, this.#timeline.clientWidth);
  }

  #draw(): void {
    const state = this.#state;
    const hadFocus = this.#timeline.matches(':focus') || this.#keyView.element.matches(':focus-within');
    const isSwitching = this.#timeline.hidden !== state.isKeyView;
    this.#tools.update();
    this.#pager.update();
    this.#keyView.draw();
    this.#timeline.hidden = state.isKeyView;
    if (state.isKeyView) {
      this.#overview.hidden = true;
      this.#status.textContent = '';
    } else this.#drawAllKeys();
    if (hadFocus && isSwitching) this.#picture.focus({ preventScroll: true });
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

  async #copyLink(): Promise<void> {
    this.#state.page.flush();
    try {
      await navigator.clipboard.writeText(location.href);
      this.#status.textContent = 'Link copied.';
    } catch {
      this.#status.textContent = 'The link is in the address bar.';
    }
  }

  #listenToPointer(): void {
    const state = this.#state;
    const timeAt = (window: Window, x: number): number =>
      timelineScale(this.#operations, window, this.#width).timeAt(x);
    panWithPointer(this.#timeline, state, (x) => timeAt(state, x));
    selectRangeWithPointer(this.#overview.querySelector('.scroll') ?? this.#overview, state, (x) =>
      timeAt({ from: 0, to: state.runDuration }, x),
    );
  }

  #listenToKeys(section: HTMLElement): void {
    const state = this.#state;
    const showViolation = (step: 1 | -1): void => {
      this.#picture.focus();
      state.showNextViolation(step);
    };
    bindKeys(this.#timeline, movementKeys(state));
    bindKeys(section, selectionKeys(state));
    bindKeys(document.body, {
      '/': () => this.#tools.search.focus(),
      n: () => showViolation(1),
      N: () => showViolation(-1),
    });
  }
}
