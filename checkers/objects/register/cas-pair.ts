import type { Call } from '../../history/operation.ts';
import type { Json } from '../../json.ts';

/** The two values of a cas; undefined if its value is not a pair. */
export function casPair(call: Call): readonly [from: Json, to: Json] | undefined {
  const value = call.value;
  if (call.f !== 'cas' || !Array.isArray(value) || value.length !== 2) return undefined;
  return [value[0] as Json, value[1] as Json];
}

/** Like {@link casPair}, with undefined for an absent key: a cas from it creates the key, and a cas to it deletes the key. */
export function casStates(call: Call): readonly [from: Json | undefined, to: Json | undefined] | undefined {
  const pair = casPair(call);
  return pair !== undefined && call.isNullAbsent === true
    ? [pair[0] ?? undefined, pair[1] ?? undefined]
    : pair;
}

export const casRegisterCalls = { read: undefined, write: 'a value', cas: 'a value [from, to]' };

/** A value may be a condition, which a register would ignore. */
export const deleteCall = { delete: 'to have no value' };

/** Whether the call has the value that its function takes. */
export function hasArgument(call: Call): boolean {
  if (call.f === 'delete') return call.value === undefined;
  return call.f === 'cas' ? casPair(call) !== undefined : call.value !== undefined;
}
