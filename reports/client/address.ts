// Encodes the view of a page in the URL fragment, so that a link restores it: `#op=8123&view=key`,
// `#t=12.4-13.1&rows=key&find=f:cas`, `#node=n3&log=leader`. A fragment without `=` names a section of the page.

import { type RowKind, rowKinds } from '../timeline/rows.ts';
import type { Window } from '../timeline/timeline-scale.ts';

/** What the reader has chosen. Without an operation and a range, the timeline shows the first violation. */
export interface View {
  /** The number of the selected operation. One that the page lacks, such as 0, selects nothing. */
  readonly op?: number | undefined;
  /** Shows only the key of the selected operation. */
  readonly isKeyView?: boolean | undefined;
  readonly range?: Window | 'all' | undefined;
  /** The violation that the reader last went to, counted from 0. */
  readonly violation?: number | undefined;
  readonly rows?: RowKind | undefined;
  /** Counted from 0. By default, the rows around the selected operation are shown. */
  readonly firstRow?: number | undefined;
  readonly find?: string | undefined;
  readonly logNode?: string | undefined;
  readonly logSearch?: string | undefined;
}

/** Where the reader is, and the collapsible parts that the reader has opened or closed. */
export interface Place {
  /** The ID of a section. */
  readonly at?: string | undefined;
  readonly open?: readonly string[] | undefined;
  readonly closed?: readonly string[] | undefined;
}

export type Address = View & Place;

/** Invalid parts are ignored. The result has no undefined members, so it can be spread over another view. */
export function parseAddress(hash: string): Address {
  const fragment = hash.slice(1);
  if (!fragment.includes('=')) return fragment === '' ? {} : { at: fragment };
  const params = new URLSearchParams(fragment);
  const text = (name: string): string | undefined => params.get(name) ?? undefined;
  const integer = (name: string, min: number): number | undefined => {
    const number = Number(text(name) || Number.NaN);
    return Number.isSafeInteger(number) && number >= min ? number - min : undefined;
  };
  const address: Address = {
    op: integer('op', 0),
    isKeyView: text('view') === 'key' || undefined,
    range: parseRange(text('t') ?? ''),
    violation: integer('violation', 1),
    rows: rowKinds.find((kind) => kind === text('rows')),
    firstRow: integer('row', 1),
    find: text('find'),
    logNode: text('node'),
    logSearch: text('log'),
    at: text('at'),
    open: text('open')?.split(' '),
    closed: text('closed')?.split(' '),
  };
  return Object.fromEntries(Object.entries(address).filter(([, value]) => value !== undefined));
}

function parseRange(text: string): View['range'] {
  if (text === 'all') return text;
  const [from = 0, to = 0] = text.split('-').map((seconds) => Math.round(Number(seconds) * 1e6));
  return from < to && Number.isFinite(to) ? { from, to } : undefined;
}

/** Empty for the view with which a page opens. */
export function formatAddress(address: Address): string {
  const { op, isKeyView, range, violation, rows, firstRow, at } = address;
  const parts = Object.entries({
    op,
    view: isKeyView === true ? 'key' : undefined,
    t: typeof range === 'object' ? `${secondsOf(range.from)}-${secondsOf(range.to)}` : range,
    violation: violation ? violation + 1 : undefined,
    rows: rows === 'thread' ? undefined : rows,
    row: firstRow === undefined ? undefined : firstRow + 1,
    find: address.find,
    node: address.logNode,
    log: address.logSearch,
    open: address.open?.join(' '),
    closed: address.closed?.join(' '),
  }).flatMap(([name, value = '']) => (value === '' ? [] : [[name, String(value)]]));
  const params = new URLSearchParams(parts);
  if (parts.length === 0 && /^[\w-]*$/.test(at ?? '')) return at ? `#${at}` : '';
  if (at !== undefined && at !== impliedSection(address)) params.set('at', at);
  return `#${params.toString()}`;
}

function secondsOf(micros: number): number {
  return Math.round(micros) / 1e6;
}

/** The section that an address leads to if it names none. */
export function impliedSection({ op, range, rows, find, logNode, logSearch }: View): string | undefined {
  if (logNode || logSearch) return 'logs';
  return op !== undefined || range !== undefined || rows === 'key' || rows === 'node' || find
    ? 'timeline'
    : undefined;
}

/** The range that the pictures and the logs show; undefined for the whole run. */
export function selectedRange({ range }: View): Window | undefined {
  return range === 'all' ? undefined : range;
}
