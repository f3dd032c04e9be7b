// The registers that a run writes only once, and reads at its end.

const firstKey = 'k0';
/**
 * Adapters may map the digits of a key to a number, so these keys look like the rotating ones, which never get this far. The two also
 * stay apart modulo the usual sizes of a table.
 */
const offset = 1_025_400;
const laterKey = /^k1\d{6}$/;

/** `number` counts from 1. */
export function writeOnceKey(number: number): string {
  return number === 1 ? firstKey : `k${offset + number}`;
}

export function isWriteOnceKey(key: unknown): key is string {
  return key === firstKey || isLaterWriteOnceKey(key);
}

/** One of those that are written throughout the run. */
export function isLaterWriteOnceKey(key: unknown): boolean {
  return typeof key === 'string' && laterKey.test(key);
}
