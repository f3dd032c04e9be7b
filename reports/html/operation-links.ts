// Links from operation numbers to the timeline.

import type { History } from '../../checkers/history/history.ts';
import { splitAtReferences } from '../../checkers/operation-reference.ts';
import { formatAddress } from '../client/address.ts';
import { operationNumber } from '../model/operations/operation-numbers.ts';
import { type Html, html, prose } from './escape.ts';

/** The address that selects the operation in the view of its key. `id` is the index of its invocation. */
export function operationAddress(history: History, id: number): string {
  return numberAddress(operationNumber(history, id));
}

/** The address that selects the operation among all others. */
export function timelineAddress(history: History, id: number): string {
  return formatAddress({ op: operationNumber(history, id) });
}

function numberAddress(op: number): string {
  return formatAddress({ op, isKeyView: true });
}

/** Prose in which references to operations are links. They must have numbers, not ids. */
export function linkedProse(text: string): Html {
  return html`${splitAtReferences(text).map((piece) =>
    typeof piece === 'number' ? html`<a href="${numberAddress(piece)}">${piece}</a>` : prose(piece),
  )}`;
}
