// Reads that returned nothing. Normally the key was absent. In Jepsen histories the value may also be unknown:
// Jepsen's checker Knossos accepts such reads in every state.

import { ABSENT, INFO, typeCode } from '../../history/columns.ts';
import { History } from '../../history/history.ts';
import type { Operation } from '../../history/operation.ts';

const readFunctions = ['read', 'get'];

export function isRead({ call }: Operation): boolean {
  return readFunctions.includes(call.f);
}

export function isNilRead(operation: Operation): boolean {
  const { result } = operation;
  return result !== undefined && isRead(operation) && (result.value ?? null) === null;
}

/** The history with an unknown outcome for each read that returned nothing. Errors are not copied. */
export function withoutNilReads(history: History): History {
  const { columns, dictionary, found, untold } = history.raw;
  const reads = readFunctions.map((name) => dictionary.intern(name));
  const nilValues = [ABSENT, dictionary.intern(null)];
  const type = columns.type.map((code, index) =>
    code === typeCode.ok &&
    reads.includes(columns.f[index] as number) &&
    nilValues.includes(columns.value[index] as number)
      ? INFO
      : code,
  );
  return new History(dictionary, { ...columns, type }, { error: new Map(), ext: new Map(), found, untold });
}
