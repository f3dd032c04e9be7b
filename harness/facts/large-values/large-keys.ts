// The registers that hold large values. A key alone decides the size of its value, so a rerun of only some calls pads them in the same way. Pure.

import { isWriteOnceKey, writeOnceKey } from '../../../checkers/objects/register/write-once-keys.ts';

/** The smallest has room for its integer. */
export const valueBytesRange = { min: 16, max: 5e6 };
/** They are write-once keys, which the end of a run reads back. The others never get this far. */
const offset = 900_000;
/** The first block of keys has values of the test's own size, and block N has values of 2^N bytes. */
const keysPerBlock = 1_000;

/** `number` counts from 1. `smallerBytes` is a power of two that takes the place of the test's own size. */
export function largeKey(number: number, smallerBytes?: number): string {
  const block = smallerBytes === undefined ? 0 : Math.log2(smallerBytes);
  return writeOnceKey(offset + block * keysPerBlock + number);
}

export function isLargeKey(key: unknown): key is string {
  return isWriteOnceKey(key) && key >= largeKey(1);
}

export function valueBytesOf(key: string, largeValueBytes: number): number {
  const block = Math.floor((digitsOf(key) - digitsOf(largeKey(1))) / keysPerBlock);
  return block === 0 ? largeValueBytes : 2 ** block;
}

function digitsOf(key: string): number {
  return Number(key.slice(1));
}
