// Tells reads from calls that may change the store.

import type { Json } from '../json.ts';
import type { Call } from './operation.ts';

/** For workloads and recorded histories that do not declare their reads. */
const defaultReads: readonly string[] = ['read', 'get', 'poll'];

/** `reads`: the functions that the workload declares as reads. A transaction is one if all its micro-operations are. */
export function isRead({ f, value }: Call, reads: readonly string[] = defaultReads): boolean {
  const isMicroRead = (microOp: Json): boolean => Array.isArray(microOp) && microOp[0] === 'r';
  return reads.includes(f) || (f === 'txn' && Array.isArray(value) && value.every(isMicroRead));
}
