// Decides the size of the next large value, and when the writing is over. Pure.
//
// The test's own size comes first. If that fails, the search starts again at the smallest size and doubles it after each success. It goes
// upward because a success takes milliseconds, whereas a failure may take a whole timeout.

import type { Op } from '../../../checkers/history/operation.ts';
import { adds, type PlannedAdditions } from '../additions.ts';
import { isLargeKey, valueBytesRange } from './large-keys.ts';

/** Padding has six random bits in each byte, so no compression brings this below gRPC's default limit on a message, which is 4 MiB. */
const totalBytes = 5.6e6;
const maxValues = 128;
/** One failure may be due to a change of leader. This many, each right after a small write has succeeded, are due to the values. */
const maxFailures = 3;

export interface Size {
  readonly bytes: number;
  /** How many values to write if the search ends at this size. */
  readonly count: number;
}

export interface SizeSearch {
  /** In ascending order. The last one is the test's own. */
  readonly sizes: readonly Size[];
  /** The next value's size. */
  readonly size: Size;
  /** The store accepts that size, and all further values have it. */
  readonly isSettled: boolean;
  /** How many values of that size the store may hold. */
  readonly written: number;
  /** All failures so far, or only consecutive failures once the size is settled. */
  readonly failures: number;
}

export interface LargeValuesPlan extends Partial<PlannedAdditions> {
  readonly largeValueBytes?: number;
}

/** Undefined if the test has no large values. */
export function startSearch(plan: LargeValuesPlan): SizeSearch | undefined {
  const { largeValueBytes: bytes } = plan;
  if (bytes === undefined) return undefined;
  const size = sizeOf(bytes);
  const sizes = [...(adds(plan, 'size-search') ? sizesBelow(bytes) : []), size];
  return { sizes, size, isSettled: false, written: 0, failures: 0 };
}

function sizeOf(bytes: number): Size {
  return { bytes, count: Math.min(maxValues, Math.ceil(totalBytes / bytes)) };
}

function sizesBelow(limitBytes: number): readonly Size[] {
  const sizes: Size[] = [];
  for (let bytes = valueBytesRange.min; bytes < limitBytes; bytes *= 2) sizes.push(sizeOf(bytes));
  return sizes;
}

export function isOwnSize({ sizes, size }: SizeSearch): boolean {
  return size === sizes.at(-1);
}

export function hasWrittenAll({ size, written }: SizeSearch): boolean {
  return written >= size.count;
}

export function isFinished(search: SizeSearch): boolean {
  return hasWrittenAll(search) || search.failures >= maxFailures;
}

export function endsLargeWrite({ type, f, key }: Op): boolean {
  return type !== 'invoke' && f === 'write' && isLargeKey(key);
}

/** It may be given any event. */
export function searchAfter(search: SizeSearch, event: Op): SizeSearch {
  if (!endsLargeWrite(event)) return search;
  const counted = event.type === 'fail' ? search : { ...search, written: search.written + 1 };
  return event.type === 'ok' ? afterSuccess(counted) : afterFailure(counted);
}

function afterSuccess(search: SizeSearch): SizeSearch {
  const larger = search.sizes[search.sizes.indexOf(search.size) + 1];
  return search.isSettled || larger === undefined
    ? { ...search, isSettled: true, failures: 0 }
    : { ...search, size: larger, written: 0 };
}

function afterFailure(search: SizeSearch): SizeSearch {
  const failures = search.failures + 1;
  const smaller = search.sizes.slice(0, search.sizes.indexOf(search.size));
  const [smallest, accepted] = [smaller[0], smaller.at(-1)];
  // A settled size fails for another reason, such as a quota. Smaller values would then use up the room that the test's own writes need.
  if (search.isSettled || smallest === undefined || accepted === undefined) return { ...search, failures };
  if (failures === 1) return { ...search, size: smallest, written: 0, failures };
  if (failures < maxFailures) return { ...search, failures };
  return { ...search, size: accepted, isSettled: true, written: 1, failures: 0 };
}
