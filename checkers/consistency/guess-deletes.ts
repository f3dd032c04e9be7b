// Guesses which reads of an absent register saw a delete, and which saw the time before its first write. The weaker guarantees need to
// know the write behind each read. One that holds under the guess holds, but one that is broken may hold under another.

import { ABSENT } from '../history/columns.ts';
import type { History } from '../history/history.ts';

/**
 * Turns each delete into the write of a unique value. A read has seen the last delete of its key if its node or its client had already
 * shown the key's first write, or any write that began after that one.
 */
export function withTombstones(history: History): History {
  const { columns, dictionary } = history.raw;
  const { key, node, process, value } = columns;
  const changed = { f: columns.f.slice(), value: value.slice() };
  const firstWrites = new Map<number, number>();
  const lastDeletes = new Map<number, number>();
  /** By key and value. */
  const writers = new Map<string, number>();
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
      changed.value[index] =
        type === 'invoke' ? dictionary.intern({ 'faultline/deleted-by': index }) : changed.value[invocation]!;
    }
    if (type !== 'ok') continue;
    const shown = f === 'read' ? sourceOf(index) : invocation;
    if (shown === undefined) continue;
    raise(newestOfNode, node[index]!, shown);
    raise(newestOfProcess, process[index]!, shown);
    if (history.f(shown) === 'delete') changed.value[index] = changed.value[shown]!;
  }
  return history.withColumns(changed);

  function noteWrite(invocation: number, f: string): void {
    const end = history.partner(invocation);
    if (end !== -1 && history.type(end) === 'fail') return;
    if (!firstWrites.has(key[invocation]!)) firstWrites.set(key[invocation]!, invocation);
    const written = f === 'cas' ? dictionary.member(value[invocation]!, 1) : value[invocation]!;
    if (f === 'delete') lastDeletes.set(key[invocation]!, invocation);
    else writers.set(`${key[invocation]} ${written}`, invocation);
  }

  function sourceOf(read: number): number | undefined {
    if (value[read] !== ABSENT) return writers.get(`${key[read]} ${value[read]}`);
    const newest = Math.max(newestOfNode.get(node[read]!) ?? -1, newestOfProcess.get(process[read]!) ?? -1);
    return newest >= (firstWrites.get(key[read]!) ?? Infinity) ? lastDeletes.get(key[read]!) : undefined;
  }
}

function raise(newest: Map<number, number>, viewer: number, shown: number): void {
  newest.set(viewer, Math.max(newest.get(viewer) ?? -1, shown));
}
