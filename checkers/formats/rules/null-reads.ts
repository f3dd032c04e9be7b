// Many recorders write null in JSON for an absent value. Faultline leaves absent values out, and null is a value.

import { INVOKE, NEMESIS } from '../../history/columns.ts';
import type { History } from '../../history/history.ts';
import type { LoadedHistory } from '../../history/history-reader.ts';
import { casStoresNull } from '../calls/null-keys.ts';

/** Converts reads of null to reads of an absent key, unless a call stores null: then it is an ordinary value. */
export function withoutNullReads(loaded: LoadedHistory): LoadedHistory {
  const reads = nullReads(loaded.history);
  if (reads.length === 0) return loaded;
  const note = 'reads of null are treated as reads of an absent key, since no call stores null';
  return { ...loaded, history: loaded.history.withoutValues(reads), notes: [...loaded.notes, note] };
}

function nullReads(history: History): number[] {
  const { columns, dictionary } = history.raw;
  const nil = dictionary.intern(null);
  const numbersOf = (...names: string[]) => new Set(names.map((name) => dictionary.intern(name)));
  const queries = numbersOf('read', 'get', 'dequeue', 'pop');
  const deletes = numbersOf('delete', 'del', 'remove');
  const reads: number[] = [];
  for (let index = 0; index < columns.value.length; index++) {
    if (columns.value[index] !== nil || columns.process[index] === NEMESIS) continue;
    if (queries.has(columns.f[index]!)) reads.push(index);
    else if (columns.type[index] === INVOKE && !deletes.has(columns.f[index]!)) return [];
  }
  return reads.length > 0 && casStoresNull(history) ? [] : reads;
}
