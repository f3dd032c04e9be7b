// Guesses which reads of an absent register saw a delete, and which saw the time before its first write. The weaker guarantees need to
// know the write behind each read. One that holds under the guess holds, but one that is broken may hold under another.

import type { History } from '../history/history.ts';
import type { Op } from '../history/operation.ts';
import { canonicalJson, type Json } from '../json.ts';

const tombstoneOf = (invocation: number): Json => ({ 'faultline/deleted-by': invocation });

/**
 * Turns each delete into the write of a unique value. A read has seen the last delete of its key if its node or its client had already
 * shown the key's first write, or any write that began after that one.
 */
export function withTombstones(history: History): History {
  const firstWrites = new Map<Op['key'], number>();
  const lastDeletes = new Map<Op['key'], number>();
  const writers = new Map<string, number>();
  /** By node and by process. */
  const newestShown = new Map<string | number | undefined, number>();
  const idOf = ({ key }: Op, value: Json): string => canonicalJson([key ?? null, value]);
  const shownBy = ({ node, process }: Op): number =>
    Math.max(newestShown.get(node) ?? -1, newestShown.get(process) ?? -1);

  function noteWrite(op: Op): void {
    const { f, key, index, value = null } = op;
    const end = history.partner(index);
    if (end !== -1 && history.type(end) === 'fail') return;
    if (!firstWrites.has(key)) firstWrites.set(key, index);
    if (f === 'delete') lastDeletes.set(key, index);
    else writers.set(idOf(op, f === 'cas' ? Object(value)[1] : value), index);
  }

  function sourceOf(read: Op): number | undefined {
    if (read.value !== undefined) return writers.get(idOf(read, read.value));
    return shownBy(read) >= (firstWrites.get(read.key) ?? Infinity) ? lastDeletes.get(read.key) : undefined;
  }

  return history.changed((op) => {
    const { type, f, index } = op;
    const invocation = type === 'invoke' ? index : history.partner(index);
    if (type === 'invoke' && f !== 'read') noteWrite(op);
    const shown = type !== 'ok' ? undefined : f === 'read' ? sourceOf(op) : invocation;
    for (const viewer of [op.node, op.process])
      newestShown.set(viewer, Math.max(newestShown.get(viewer) ?? -1, shown ?? -1));
    if (f === 'delete') return { ...op, f: 'write', value: tombstoneOf(invocation) };
    const sawDelete = shown !== undefined && history.f(shown) === 'delete';
    return sawDelete ? { ...op, value: tombstoneOf(shown) } : op;
  });
}
