// Tells a request that was sent again from another command of the same operation.

import { nanosPerMs } from '../../core/time/clock.ts';
import type { Transfer } from '../inspection/journal.ts';
import { type ClientOperation, hasValue } from './client-operations.ts';
import type { Traffic } from './traffic.ts';

/** Pipelined commands follow each other faster than this, and a retry waits for a timeout. */
const minTimeoutNanos = nanosPerMs;

export function isResend(
  first: Transfer,
  second: Transfer,
  operation: ClientOperation,
  traffic: Traffic,
): boolean {
  if (!differOnlyInIds(first.bytes, second.bytes, operation)) return false;
  const isIdentical = first.bytes === second.bytes && first.size === second.size;
  if (isIdentical && hasValue(operation) && !operation.isTransaction) return true;
  // An operation may need several similar commands, so the sender must have given up on the first.
  if (wasAnswered(first, second.time, traffic)) return false;
  if (isIdentical && first.connection !== second.connection) return true;
  return !operation.isTransaction && second.time - first.time >= minTimeoutNanos;
}

/** An ID is a number that is not among the operation's own keys and values. */
function differOnlyInIds(first: string, second: string, { needles }: ClientOperation): boolean {
  if (first.replace(/\d+/g, '0') !== second.replace(/\d+/g, '0')) return false;
  const numbersIn = (text: string): readonly string[] => text.match(/\d+/g) ?? [];
  const own = new Set(needles.flatMap(({ key = '', value = '' }) => numbersIn(`${key} ${value}`)));
  const others = numbersIn(second);
  return numbersIn(first).every(
    (number, i) => number === others[i] || !(own.has(number) || own.has(others[i] ?? '')),
  );
}

function wasAnswered({ node, connection, side, time }: Transfer, until: number, traffic: Traffic): boolean {
  return traffic
    .between(time + 1, until)
    .some(
      (event) =>
        event.kind === 'receive' &&
        event.node === node &&
        event.connection === connection &&
        event.side === side &&
        event.size > 0,
    );
}
