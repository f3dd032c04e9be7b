// The calls of a list or a set that only grows.

import type { Operation } from '../../history/operation.ts';
import { type Json, sameValue } from '../../json.ts';
import { ElementMap } from '../set/element-map.ts';
import { elementsRead } from '../set/elements-read.ts';

/** The call that puts a value into a set or a list. */
export type Put = 'add' | 'append';

const noValues: readonly Json[] = [];

export function valuesRead({ result }: Operation): readonly Json[] {
  return elementsRead(result?.value) ?? noValues;
}

/** Whether every call is a read that returned a list, if anything, or else puts in a new value without denying that. */
export function putsEachValueOnce(operations: readonly Operation[], put: Put): boolean {
  const values = new ElementMap<true>();
  return operations.every(({ call, result }) => {
    if (result?.mismatch === true) return false;
    const returned = result?.value ?? noValues;
    if (call.f === 'read')
      return put === 'add' ? elementsRead(returned) !== undefined : Array.isArray(returned);
    const isNew = values.get(call.value) === undefined && values.add(call.value, true);
    return call.f === put && isNew && result?.value !== false;
  });
}

/** Whether the object can have grown from the one read to the other. No read of a set may repeat an element. */
export function agree(smaller: Operation, larger: Operation, put: Put): boolean {
  const [few, many] = [valuesRead(smaller), valuesRead(larger)];
  if (put === 'append') return few === many || few.every((value, at) => sameValue(value, many[at]));
  if (few === many && smaller !== larger) return true;
  const seen = distinctValuesRead(larger);
  if (seen.values.length !== many.length) return false;
  for (let i = 0; i < few.length; i++) if (seen.get(few[i]) === undefined) return false;
  return true;
}

export function distinctValuesRead(read: Operation): ElementMap<true> {
  const seen = new ElementMap<true>();
  const values = valuesRead(read);
  for (let i = 0; i < values.length; i++) if (seen.get(values[i]) === undefined) seen.add(values[i], true);
  return seen;
}
