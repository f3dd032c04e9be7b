// Links from operation numbers to the timeline.

import type { History } from '../../checkers/history/history.ts';
import { formatAddress } from '../client/address.ts';
import { operationNumber, operationReference } from '../model/operation-numbers.ts';
import { type Html, html, prose } from './escape.ts';

/** The address that selects the operation in the view of its key. `id` is the index of its invocation. */
export function operationAddress(history: History, id: number): string {
  return numberAddress(operationNumber(history, id));
}

function numberAddress(op: number): string {
  return formatAddress({ op, isKeyView: true });
}

/** Prose in which the numbers of `operation 26` and `operations 26, 28` are links. */
export function linkedProse(text: string): Html {
  // Splitting by a pattern with one group puts the matches at the odd positions.
  const link = (part: string, i: number): Html =>
    i % 2 === 0 ? prose(part) : html`<a href="${numberAddress(Number(part))}">${part}</a>`;
  return html`${text
    .split(operationReference)
    .map((part, i) => (i % 2 === 0 ? prose(part) : part.split(/(\d+)/).map(link)))}`;
}
