// What a history says about its large values, and the words for their sizes. Pure.

import type { History } from '../../../checkers/history/history.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import { plural } from '../../../checkers/plural.ts';
import { bytesText } from '../../core/bytes-text.ts';
import { isLargeKey, valueBytesOf } from './large-keys.ts';
import type { LargeValuesPlan } from './size-search.ts';

/** The calls for the values of one size. */
export interface LargeCalls {
  readonly bytes: number;
  readonly acknowledged: number;
  /** The writes that may have taken effect. */
  readonly unknown: number;
  /** The reads that returned an intact value. */
  readonly verified: number;
  readonly lastWriteError: string | undefined;
  readonly lastReadError: string | undefined;
}

export interface TriedSizes {
  /** The largest size that the store accepted, or the test's own if it accepted none. */
  readonly largest: LargeCalls;
  /** The next larger size that clients tried. */
  readonly refused: LargeCalls | undefined;
}

export function triedSizesIn(history: History, largeValueBytes: number): TriedSizes {
  const calls = [...history].filter(({ type, key }) => type !== 'invoke' && isLargeKey(key));
  const bytesOf = ({ key = '' }: Op): number => valueBytesOf(key, largeValueBytes);
  const callsOf = (bytes: number): LargeCalls =>
    summarize(
      bytes,
      calls.filter((op) => bytesOf(op) === bytes),
    );
  const tried = [...new Set(calls.map(bytesOf))].toSorted((a, b) => a - b).map(callsOf);
  const largest = tried.findLast(({ acknowledged }) => acknowledged > 0) ?? callsOf(largeValueBytes);
  return { largest, refused: tried.find(({ bytes }) => bytes > largest.bytes) };
}

function summarize(bytes: number, calls: readonly Op[]): LargeCalls {
  const writes = calls.filter(({ f }) => f === 'write');
  const reads = calls.filter(({ f }) => f === 'read');
  return {
    bytes,
    acknowledged: writes.filter(({ type }) => type === 'ok').length,
    unknown: writes.filter(({ type }) => type === 'info').length,
    verified: reads.filter(({ type, value }) => type === 'ok' && typeof value === 'number').length,
    lastWriteError: lastErrorIn(writes),
    lastReadError: lastErrorIn(reads),
  };
}

function lastErrorIn(calls: readonly Op[]): string | undefined {
  const error = calls.findLast((op) => op.error !== undefined)?.error;
  return error?.message ?? error?.code;
}

/** Such as `14 values of 400 KiB (5.7 MB in all)`. */
export function sizesText(count: number, valueBytes: number): string {
  const total = count > 1 ? ` (${bytesText(count * valueBytes)} in all)` : '';
  return `${plural(count, 'value')} of ${bytesText(valueBytes)}${total}`;
}

/** Undefined unless the store may hold a large value. */
export function sizesClause({ largeValueBytes }: LargeValuesPlan, history: History): string | undefined {
  if (largeValueBytes === undefined) return undefined;
  const { largest, refused } = triedSizesIn(history, largeValueBytes);
  const count = largest.acknowledged + largest.unknown;
  if (count === 0) return undefined;
  const limit = refused === undefined ? '' : `, and no write of ${bytesText(refused.bytes)} succeeded`;
  return `clients wrote ${sizesText(count, largest.bytes)}${limit}`;
}
