// A struct's integer cannot be absent, so a read of a deleted key may be recorded as 0.

import { phases } from '../../faults/fault-spans.ts';
import { completionsWhere, invocationsWhere } from '../../history/operation-kinds.ts';
import type { CallReader } from './known-calls.ts';

/** Asks whether a delete leaves 0, if reads return that and no call writes it. */
export const zeroAfterDelete: CallReader = (loaded, { reading, skipResults }) => {
  const { history, notes } = loaded;
  if (skipResults === true || phases(history).length > 0) return loaded;
  const deletes = [...invocationsWhere(history, ({ f }) => f === 'delete')];
  if (deletes.length === 0) return loaded;
  const isZero = (index: number): boolean => history.value(index) === 0;
  const readsZero = completionsWhere(history, ({ f }) => f === 'read').some(isZero);
  if (!readsZero || invocationsWhere(history, ({ f }) => f === 'write').some(isZero)) return loaded;
  if (!reading.assumes('markersAreAbsent', 'the result 0')) return loaded;
  const { columns, dictionary } = history.raw;
  const [f, value] = [columns.f.slice(), columns.value.slice()];
  for (const index of deletes.flatMap((id) => [id, history.partner(id)]).filter((each) => each !== -1)) {
    f[index] = dictionary.intern('write');
    value[index] = dictionary.intern(0);
  }
  const note = 'a delete is treated as a write of 0';
  return {
    ...loaded,
    history: history.withColumns({ f, value }),
    notes: [...notes, note],
    deleteResults: undefined,
  };
};
