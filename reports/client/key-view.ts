// The key view of the timeline: the operations on one key with their linearization points, and the state on hover.

import { html } from '../html/escape.ts';
import { keyText, maxListedKeyLength } from '../text/operation-text.ts';
import { countText } from '../text/safe-text.ts';
import { KeyHistory } from '../timeline/key-history.ts';
import { keyPicture } from '../timeline/key-picture.ts';
import { operationSentence } from '../timeline/operation-labels.ts';
import { formatAddress } from './address.ts';
import { createElement, parseElement, redraw } from './elements.ts';
import type { TimelineState } from './timeline-state.ts';

export class KeyView {
  readonly element = createElement('div', { id: 'key-view', hidden: '' });
  readonly #state: TimelineState;
  readonly #caption = createElement('div');
  readonly scroller = createElement('div', {
    class: 'scroll',
    tabindex: '0',
    role: 'application',
    'aria-label': 'Operations on one key (scrolls sideways)',
    'aria-describedby': 'explorer-help',
  });
  readonly #status = createElement('p', { id: 'key-state', class: 'selection', role: 'status' });
  #history: KeyHistory | undefined;
  #drawnSelection: number | undefined;

  constructor(state: TimelineState) {
    this.#state = state;
    this.element.append(this.#caption, this.scroller, this.#status);
    this.scroller.addEventListener('pointerover', (event) =>
      this.#showDescription(operationAt(event) ?? state.selected),
    );
    this.scroller.addEventListener('pointerleave', () => this.#showDescription(state.selected));
    this.scroller.addEventListener('click', (event) => state.select(operationAt(event) ?? state.selected));
  }

  draw(): void {
    const { operations, isKeyView, selected, search } = this.#state;
    const scrolledTo = this.#drawnSelection;
    this.#drawnSelection = isKeyView ? selected : undefined;
    this.element.hidden = !isKeyView;
    if (!isKeyView || selected === undefined) return;
    const history = (this.#history = new KeyHistory(operations, selected));
    redraw(this.#caption, caption(history));
    redraw(this.scroller, parseElement(keyPicture(history, selected, search.holds)));
    this.#showDescription(selected);
    if (selected !== scrolledTo) this.#scrollToSelection();
  }

  #scrollToSelection(): void {
    const { right } = this.scroller.getBoundingClientRect();
    const left = this.scroller.querySelector('.row-names svg')?.getBoundingClientRect().right ?? 0;
    const bar = this.scroller.querySelector('[data-selected]')?.getBoundingClientRect();
    if (bar !== undefined && (bar.left < left || bar.right > right))
      this.scroller.scrollLeft += bar.left - left - Math.max(8, 0.7 * (right - left - bar.width));
  }

  #showDescription(op: number | undefined): void {
    if (op === undefined) return;
    this.#status.replaceChildren(
      `${operationSentence(this.#state.operations, op)}.`,
      createElement('br'),
      createElement('strong', {}, this.#history?.stateText(op) ?? ''),
    );
  }
}

function operationAt({ target }: Event): number | undefined {
  const op = (target as Element).closest<SVGElement>('[data-op]')?.dataset['op'];
  return op === undefined ? undefined : Number(op);
}

function caption(history: KeyHistory): Element {
  const { operations, key, linearization, shown, total } = history;
  const sentences = [
    key !== undefined && `Key ${keyText(key, maxListedKeyLength)}.`,
    'Events are in order, not to scale; rejected operations are omitted.',
    shown.length < total && `Showing ${countText(shown.length)} of ${countText(total)} operations.`,
    linearization !== undefined &&
      'Dots are linearization points; select an operation or hover over it to see the state.',
    (linearization?.illegal.length ?? 0) > 0 &&
      'Operations with a cross cannot be linearized and are skipped.',
    linearization?.isComplete === false &&
      'Later operations have no points because the search for them was too expensive.',
  ];
  const suspects = [...history.suspects].filter((op) => history.has(op)).sort((a, b) => a - b);
  const links = suspects.slice(0, 30).map((op, i) => {
    const number = operations.number(op);
    return html`${i === 0 ? ' Violation: ' : ', '}<a href="${formatAddress({ op: number, isKeyView: true })}">operation ${number}</a>`;
  });
  return parseElement(html`<p class="quiet">${sentences.filter(Boolean).join(' ')}${links}</p>`);
}
