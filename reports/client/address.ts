// Encodes the view of the timeline in the fragment of the page's address, so that a link restores it: `#op=8123&view=key`,
// `#t=12.4-13.1&rows=key&find=f:cas`. A fragment without `=` is a section of the page.

import { type RowKind, rowKinds } from '../timeline/rows.ts';

export interface TimelineView {
  readonly op?: number;
  /** Microseconds. */
  readonly from?: number;
  readonly to?: number;
  readonly rows?: RowKind;
  readonly find?: string;
  /** Shows only the key of the selected operation. */
  readonly isKeyView?: boolean;
}

/** Undefined for the address of a section. Invalid parts are ignored. */
export function parseAddress(hash: string): TimelineView | undefined {
  if (!hash.includes('=')) return undefined;
  const words = new URLSearchParams(hash.slice(1));
  const op = Number(words.get('op') ?? Number.NaN);
  const [from = 0, to = 0] = (words.get('t') ?? '').split('-').map((seconds) => Number(seconds) * 1e6);
  const rows = rowKinds.find((kind) => kind === words.get('rows'));
  const find = words.get('find');
  return {
    ...(Number.isInteger(op) && { op }),
    ...(from < to && { from, to }),
    ...(rows !== undefined && { rows }),
    ...(find !== null && { find }),
    ...(words.get('view') === 'key' && { isKeyView: true }),
  };
}

/** Empty for the default view: the whole run by threads, with nothing selected. */
export function formatAddress({ op, from, to, rows, find = '', isKeyView }: TimelineView): string {
  const window = [from, to].map((micros = 0) => Math.round(micros) / 1e6).join('-');
  const words = new URLSearchParams({
    ...(op !== undefined && { op: String(op) }),
    ...(isKeyView === true && { view: 'key' }),
    ...(to !== undefined && { t: window }),
    ...(rows !== undefined && rows !== 'thread' && { rows }),
    ...(find !== '' && { find }),
  }).toString();
  return words === '' ? '' : `#${words}`;
}
