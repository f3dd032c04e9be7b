// Encodes the timeline view in the URL fragment, so that a link restores it: `#op=8123&view=key`,
// `#t=12.4-13.1&rows=key&find=f:cas`. A fragment without `=` names a section of the page.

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

/** Undefined if the fragment names a section. Invalid parts are ignored. */
export function parseAddress(hash: string): TimelineView | undefined {
  if (!hash.includes('=')) return undefined;
  const params = new URLSearchParams(hash.slice(1));
  const op = Number(params.get('op') ?? Number.NaN);
  const [from = 0, to = 0] = (params.get('t') ?? '').split('-').map((seconds) => Number(seconds) * 1e6);
  const rows = rowKinds.find((kind) => kind === params.get('rows'));
  const find = params.get('find');
  return {
    ...(Number.isInteger(op) && { op }),
    ...(from < to && { from, to }),
    ...(rows !== undefined && { rows }),
    ...(find !== null && { find }),
    ...(params.get('view') === 'key' && { isKeyView: true }),
  };
}

/** Empty for the default view: the whole run by threads, with nothing selected. */
export function formatAddress({ op, from, to, rows, find = '', isKeyView }: TimelineView): string {
  const window = [from, to].map((micros = 0) => Math.round(micros) / 1e6).join('-');
  const params = new URLSearchParams({
    ...(op !== undefined && { op: String(op) }),
    ...(isKeyView === true && { view: 'key' }),
    ...(to !== undefined && { t: window }),
    ...(rows !== undefined && rows !== 'thread' && { rows }),
    ...(find !== '' && { find }),
  }).toString();
  return params === '' ? '' : `#${params}`;
}
