// Guesses which delete a read of an absent register saw, or whether it saw the time before the first write. The weaker guarantees need
// to know the write behind each read. One that holds under the guess holds, but one that is broken may hold under another.

import { firstIndex } from '../first-index.ts';
import { ABSENT } from '../history/columns.ts';
import type { History } from '../history/history.ts';
import { invocationsWhere } from '../history/operation-kinds.ts';
import { pushTo } from '../push-to.ts';

export function hasDeletingCas(history: History): boolean {
  const { columns, dictionary } = history.raw;
  return invocationsWhere(history, ({ f, argument }) => f === 'cas' && argument === 'array').some(
    (id) => dictionary.member(columns.value[id]!, 1) === ABSENT,
  );
}

/**
 * Turns each delete into the write of a unique value. A read has seen the earliest delete that fits the newest write which its node or
 * its client had shown. A cas has seen the latest delete.
 */
export function withTombstones(history: History): History {
  const { columns, dictionary } = history.raw;
  const { key, node, process, value } = columns;
  const changed = { f: columns.f.slice(), value: value.slice() };
  /** By key, the invocations so far. */
  const writes = new Map<number, number[]>();
  const deletes = new Map<number, number[]>();
  /** By key and value. */
  const writers = new Map<number, Map<number, number>>();
  const tombstones = new Map<number, number>();
  const newestOfNode = new Map<number, number>();
  const newestOfProcess = new Map<number, number>();

  for (let index = 0; index < history.length; index++) {
    if (history.isNemesis(index)) continue;
    const type = history.type(index);
    const f = history.f(index);
    const invocation = type === 'invoke' ? index : history.partner(index);
    if (type === 'invoke' && f !== 'read') noteWrite(index, f);
    if (f === 'delete') {
      changed.f[index] = dictionary.intern('write');
      changed.value[index] = tombstoneOf(invocation);
    }
    if (f === 'cas' && type !== 'fail') changed.value[invocation] = casWithTombstones(invocation);
    if (type !== 'ok') continue;
    const shown = f === 'read' ? sourceOf(index) : invocation;
    if (shown === undefined) continue;
    if (node[index] !== ABSENT) raise(newestOfNode, node[index]!, shown);
    raise(newestOfProcess, process[index]!, shown);
    if (f === 'read' && value[index] === ABSENT) changed.value[index] = tombstoneOf(shown);
  }
  return history.withColumns(changed);

  function tombstoneOf(invocation: number): number {
    return tombstones.getOrInsertComputed(invocation, () =>
      dictionary.intern({ 'faultline/deleted-by': invocation }),
    );
  }

  function noteWrite(invocation: number, f: string): void {
    const end = history.partner(invocation);
    if (end !== -1 && history.type(end) === 'fail') return;
    const written = f === 'cas' ? dictionary.member(value[invocation]!, 1) : value[invocation]!;
    pushTo(written === ABSENT ? deletes : writes, key[invocation]!, invocation);
    writers.getOrInsertComputed(key[invocation]!, () => new Map()).set(written, invocation);
  }

  function casWithTombstones(cas: number): number {
    const [from, to] = [dictionary.member(value[cas]!, 0), dictionary.member(value[cas]!, 1)];
    if (from !== ABSENT && to !== ABSENT) return value[cas]!;
    const source = deletes.get(key[cas]!)?.findLast((each) => each !== cas);
    return dictionary.internPair(
      from === ABSENT && source !== undefined ? tombstoneOf(source) : from,
      to === ABSENT ? tombstoneOf(cas) : to,
    );
  }

  function sourceOf(read: number): number | undefined {
    if (value[read] !== ABSENT) return writers.get(key[read]!)?.get(value[read]!);
    const newest = Math.max(newestOfNode.get(node[read]!) ?? -1, newestOfProcess.get(process[read]!) ?? -1);
    const [written = [], deleted = []] = [writes.get(key[read]!), deletes.get(key[read]!)];
    const lastWrite = written[countUpTo(written, newest) - 1] ?? -1;
    const lastDelete = deleted[countUpTo(deleted, newest) - 1] ?? -1;
    if (lastDelete > lastWrite) return lastDelete;
    return lastWrite === -1 ? undefined : (deleted[countUpTo(deleted, lastWrite)] ?? deleted.at(-1));
  }
}

function countUpTo(sorted: readonly number[], max: number): number {
  return firstIndex(sorted.length, (at) => sorted[at]! > max);
}

function raise(newest: Map<number, number>, viewer: number, shown: number): void {
  newest.set(viewer, Math.max(newest.get(viewer) ?? -1, shown));
}
