// The key view of the timeline: the operations on one key with their linearization points, and the state on hover.

import { html } from '../html/escape.ts';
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
  readonly #row = createElement('div', { class: 'key-view' });
  readonly scroller = createElement('div', {
    class: 'scroll',
    tabindex: '0',
    role: 'application',
    'aria-label': 'Operations on one key (scrolls sideways)',
    'aria-describedby': 'explorer-help',
  });
  readonly #status = createElement('p', { id: 'key-state', class: 'selection', role: 'status' });
  #history: KeyHistory | undefined;

  constructor(state: TimelineState) {
    this.#state = state;
    this.#row.append(createElement('span'), this.scroller);
    this.element.append(this.#caption, this.#row, this.#status);
    this.scroller.addEventListener('pointerover', (event) =>
      this.#showDescription(operationAt(event) ?? state.selected),
    );
    this.scroller.addEventListener('pointerleave', () => this.#showDescription(state.selected));
    this.scroller.addEventListener('click', (event) => state.select(operationAt(event) ?? state.selected));
  }

  draw(): void {
    const { operations, isKeyView, selected, search } = this.#state;
    this.element.hidden = !isKeyView;
    if (!isKeyView || selected === undefined) return;
    const history = (this.#history = new KeyHistory(operations, selected));
    const { names, picture } = keyPicture(history, selected, search.holds);
    redraw(this.#caption, caption(history));
    this.#row.firstElementChild?.replaceWith(parseElement(names));
    this.scroller.replaceChildren(parseElement(picture));
    this.#showDescription(selected);
    const frame = this.scroller.getBoundingClientRect();
    const bar = this.scroller.querySelector('[data-selected]')?.getBoundingClientRect();
    if (bar !== undefined && (bar.left < frame.left || bar.right > frame.right))
      this.scroller.scrollLeft += bar.left - frame.left - Math.max(8, 0.7 * (frame.width - bar.width));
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
  const { operations, linearization, shown, total } = history;
  const sentences = [
    'Events are in order, not to scale; rejected operations are omitted.',
    shown.length < total && `Showing ${countText(shown.length)} of ${countText(total)} operations.`,
    linearization !== undefined && 'Dots are linearization points; select an operation or hover over it to see the state.',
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
