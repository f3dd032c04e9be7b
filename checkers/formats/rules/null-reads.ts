// Many recorders write null in JSON for an absent value. Faultline leaves absent values out, and null is a value.

import type { History } from '../../history/history.ts';
import type { LoadedHistory } from '../../history/history-reader.ts';
import { completionsWhere, hasOperation, invocationsWhere } from '../../history/operation-kinds.ts';
import { casStoresNull } from '../calls/null-keys.ts';

/** Converts reads of null to reads of an absent key, unless a call stores null: then it is an ordinary value. */
export function withoutNullReads(loaded: LoadedHistory): LoadedHistory {
  const reads = nullReads(loaded.history);
  if (reads.length === 0) return loaded;
  const note = 'reads of null are treated as reads of an absent key, since no call stores null';
  return { ...loaded, history: loaded.history.withoutValues(reads), notes: [...loaded.notes, note] };
}

const queries = ['read', 'get', 'dequeue', 'pop'];
const deletes = ['delete', 'del', 'remove'];

function nullReads(history: History): number[] {
  const reads = [
    ...invocationsWhere(history, ({ f, argument }) => queries.includes(f) && argument === 'null'),
    ...completionsWhere(history, ({ f, result }) => queries.includes(f) && result === 'null'),
  ];
  if (reads.length === 0) return [];
  const writesNull = hasOperation(
    history,
    ({ f, argument }) => argument === 'null' && !queries.includes(f) && !deletes.includes(f),
  );
  return writesNull || casStoresNull(history) ? [] : reads;
}
