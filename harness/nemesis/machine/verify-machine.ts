// Compares what was read back from a machine with what was requested, and throws if they differ: a fault counts only if it was
// confirmed.

import type { Json } from '../../../checkers/json.ts';
import type { Details } from '../outcomes.ts';

/** Environments round a share to whole microseconds of a period. */
const SHARE_TOLERANCE = 0.1;

/** `read` is `{share: number}`, with null if unlimited. */
export function verifyCpuShare(share: number | undefined, read: Json): Details {
  const { share: seen } = Object(read) as { share?: number | null };
  if (share === undefined && seen === null) return {};
  if (share !== undefined && Math.abs((seen ?? Number.NaN) - share) <= share * SHARE_TOLERANCE)
    return { share: seen as number };
  const expected = share === undefined ? 'no CPU limit' : `a CPU share of ${share}`;
  throw new Error(`expected ${expected}, but found ${JSON.stringify(read)}`);
}

/** `read` contains `{writable: boolean}`. */
export function verifyDisk(expected: 'writable' | 'not writable', read: Json): Details {
  const { writable } = Object(read) as { writable?: boolean };
  if (writable === (expected === 'writable')) return { disk: read };
  throw new Error(`the disk should be ${expected}, but found ${JSON.stringify(read)}`);
}
