// Matches the values that reads returned with the calls that may have written them.

import type { History } from '../history/history.ts';
import type { Op } from '../history/operation.ts';
import type { Json } from '../json.ts';
import { type DataKind, nodeAt } from './final-reads.ts';

/** With `--allow stale`, a set may keep every element on the node that got it. If it passes any on, it must pass on all. */
export function mayKeepWrites(history: History, kind: DataKind, allow: readonly string[] = []): boolean {
  return kind === 'set' && allow.includes('stale') && sharesNoWrite(history);
}

/** For a register or a set, whose reads return what was written, as it was written. */
export function sharesNoWrite(history: History): boolean {
  for (const { read, writes } of readValues(history))
    if (writes.some(({ index }) => nodeAt(history, index) !== nodeAt(history, read.index))) return false;
  return true;
}

/** Each value that a read returned, with the completions of the calls that may have written it. */
export function* readValues(
  history: History,
): Generator<{ readonly read: Op; readonly writes: readonly Op[] }> {
  const idOf = ({ key }: Op, value: Json | undefined): string => JSON.stringify([key, value]);
  const writes: Op[] = [];
  const reads: number[] = [];
  for (let index = 0; index < history.length; index++) {
    const type = history.type(index);
    if (history.isNemesis(index) || type === 'invoke' || type === 'fail') continue;
    // A node that never got a key finds it absent too.
    if (history.f(index) === 'delete') continue;
    if (history.f(index) !== 'read') writes.push(history.op(index));
    else if (type === 'ok') reads.push(index);
  }
  // The value of a `cas` ends with what it writes.
  const byValue = Map.groupBy(writes, (op) =>
    idOf(op, elementsOf(history.value(history.partner(op.index))).at(-1)),
  );
  for (const index of reads) {
    const read = history.op(index);
    for (const value of elementsOf(read.value)) yield { read, writes: byValue.get(idOf(read, value)) ?? [] };
  }
}

function elementsOf(value: Json | undefined): readonly (Json | undefined)[] {
  return Array.isArray(value) ? value : [value];
}
