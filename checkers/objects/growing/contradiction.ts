// Finds the one or two operations that prove a violation of a list or a set that was empty at first, and only grows.

import type { Operation } from '../../history/operation.ts';
import { isBefore } from '../../linearizability/explain/explanation.ts';
import type { Contradiction } from '../../linearizability/shrink/direct-contradiction.ts';
import type { ObjectType } from '../../object-type.ts';
import { agree, distinctValuesRead, type Put, putsEachValueOnce, valuesRead } from './calls.ts';

export function growingContradiction(put: Put): NonNullable<ObjectType['contradiction']> {
  return (known, culprit) =>
    culprit.call.f === 'read' && putsEachValueOnce(known, put) ? contradict(culprit, known, put) : undefined;
}

function contradict(read: Operation, known: readonly Operation[], put: Put): Contradiction | undefined {
  const seen = distinctValuesRead(read);
  const puts = known.filter(({ call }) => call.f === put);
  const isSeen = ({ call }: Operation): boolean => seen.get(call.value) === true;
  // The read repeats a value, or has one that no call put in.
  if (puts.filter(isSeen).length < valuesRead(read).length)
    return { shape: 'other', operations: [read], start: 'initial' };
  const conflicts = (other: Operation): boolean => {
    if (other.call.f !== 'read' || other === read) return false;
    const isSmaller = isBefore(other, read) || valuesRead(other).length <= valuesRead(read).length;
    return isSmaller ? !agree(other, read, put) : !agree(read, other, put);
  };
  const witness = puts.findLast((one) => isBefore(one, read) && !isSeen(one)) ?? known.findLast(conflicts);
  return (
    witness && {
      shape: 'other',
      operations: [witness, read].sort((a, b) => a.invokedAt - b.invokedAt),
      start: 'any',
    }
  );
}
