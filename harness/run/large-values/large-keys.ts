// The registers that hold large values. A key alone decides whether its value is padded, so a rerun of only some calls pads the same ones. Pure.

import type { History } from '../../../checkers/history/history.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import { isWriteOnceKey, writeOnceKey } from '../../../checkers/objects/register/write-once-keys.ts';
import { plural } from '../../../checkers/plural.ts';
import { bytesText } from '../../core/bytes-text.ts';

/** The values together pass gRPC's default limit on a message, which is 4 MiB. */
const totalBytes = 5e6;
const maxValues = 128;
/** The smallest has room for its integer. */
export const valueBytesRange = { min: 16, max: totalBytes };
/** They are write-once keys, which the end of a run reads back. The others never get this far. */
const offset = 900_000;

export function largeValueCount(valueBytes: number): number {
  return Math.min(maxValues, Math.floor(totalBytes / valueBytes));
}

/** `number` counts from 1. */
export function largeKey(number: number): string {
  return writeOnceKey(offset + number);
}

export function isLargeKey(key: unknown): key is string {
  return isWriteOnceKey(key) && key >= largeKey(1);
}

export interface LargeCalls {
  readonly acknowledged: number;
  /** The writes that may have taken effect. */
  readonly unknown: number;
  /** The reads that returned an intact value. */
  readonly verified: number;
  readonly lastWriteError: string | undefined;
  readonly lastReadError: string | undefined;
}

export function largeCallsIn(history: History): LargeCalls {
  const calls = [...history].filter(({ key }) => isLargeKey(key));
  const writes = calls.filter(({ f }) => f === 'write');
  const reads = calls.filter(({ f }) => f === 'read');
  return {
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

/** Such as `12 values of 400 KiB (4.9 MB in all)`. */
export function sizesText(count: number, valueBytes: number): string {
  const total = count > 1 ? ` (${bytesText(count * valueBytes)} in all)` : '';
  return `${plural(count, 'value')} of ${bytesText(valueBytes)}${total}`;
}

/** Undefined unless the store may hold a large value. */
export function sizesClause(
  { largeValueBytes }: { readonly largeValueBytes?: number },
  history: History,
): string | undefined {
  if (largeValueBytes === undefined) return undefined;
  const { acknowledged, unknown } = largeCallsIn(history);
  const count = acknowledged + unknown;
  return count === 0 ? undefined : `clients wrote ${sizesText(count, largeValueBytes)}`;
}
