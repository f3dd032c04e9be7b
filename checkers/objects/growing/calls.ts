// The calls of a list or a set that only grows.

import type { Operation } from '../../history/operation.ts';
import { type Json, sameValue } from '../../json.ts';
import { registerKey } from '../register/register-model.ts';
import { elementsRead } from '../set/elements-read.ts';

/** The call that puts a value into a set or a list. */
export type Put = 'add' | 'append';

const noValues: readonly Json[] = [];

export function valuesRead({ result }: Operation): readonly Json[] {
  return elementsRead(result?.value) ?? noValues;
}

/** Whether every call is a read that returned a list, if anything, or else puts in a new value without denying that. */
export function putsEachValueOnce(operations: readonly Operation[], put: Put): boolean {
  const values = new Set<string | number>();
  return operations.every(({ call, result }) => {
    if (result?.mismatch === true) return false;
    const returned = result?.value ?? noValues;
    if (call.f === 'read')
      return put === 'add' ? elementsRead(returned) !== undefined : Array.isArray(returned);
    const isNew = values.size < values.add(registerKey(call.value)).size;
    return call.f === put && isNew && result?.value !== false;
  });
}

/** Whether the object can have grown from the one read to the other. No read of a set may repeat an element. */
export function agree(smaller: Operation, larger: Operation, put: Put): boolean {
  const [few, many] = [valuesRead(smaller), valuesRead(larger)];
  if (put === 'append') return few === many || few.every((value, at) => sameValue(value, many[at]));
  if (few === many && smaller !== larger) return true;
  const keys = keysRead(larger);
  return keys.size === many.length && few.every((value) => keys.has(registerKey(value)));
}

export function keysRead(read: Operation): ReadonlySet<string | number> {
  const keys = new Set<string | number>();
  for (const value of valuesRead(read)) keys.add(registerKey(value));
  return keys;
}
