// Registers: one value that can be read, overwritten, deleted and, with compare-and-set, replaced if it is the expected one. An
// absent key is a separate state, different from null.

import type { Call, Result } from '../../history/operation.ts';
import { canonicalJson, type Json, sameValue } from '../../json.ts';
import { illegal, legal, type Model, type Move, type Step } from '../../model.ts';
import { withType } from '../../object-type.ts';
import { readableJson } from '../../readable-json.ts';
import { allowedCalls } from '../unsupported-input.ts';
import { casStates, deleteCall, hasArgument } from './cas-pair.ts';
import { partitionRegister } from './partition-register.ts';

/** Undefined: the key is absent. */
export type RegisterState = Json | undefined;

/** Calls are `read`, `write` and `delete`. Without `initial` the key is absent at first. */
export function register(initial?: Json): Model<RegisterState> {
  const refuses = allowedCalls('register', { read: undefined, write: 'a value', ...deleteCall }, hasArgument);
  return registerModel({ name: 'register', refuses }, register, import.meta.url, initial);
}

/** `make` is exported by `module`. */
export function registerModel(
  own: Partial<Model<RegisterState>> & Pick<Model<RegisterState>, 'name'>,
  make: (initial?: Json) => Model<RegisterState>,
  module: string,
  initial: Json | undefined,
): Model<RegisterState> {
  const model: Model<RegisterState> = {
    keyed: true,
    init: () => initial,
    step,
    key: registerKey,
    describe: describeRegister,
    isObserver,
    move,
    ...own,
  };
  return withType(model, {
    initial,
    partition: partitionRegister,
    source: { module, make, canBeUnknown: true },
  });
}

function step(state: RegisterState, call: Call, result: Result | undefined): Step<RegisterState> {
  const { f, value } = call;
  const pair = casStates(call);
  if (result?.mismatch === true) {
    // The value that was found is unknown, but it was not the expected one.
    if (pair !== undefined && result.untold === true && !sameValue(state, pair[0])) return legal(state);
    if (pair !== undefined && result.untold === true)
      return illegal(
        () =>
          `its cas from ${describeRegister(pair[0])} failed where the value was ${describeRegister(state)}`,
      );
    if (pair !== undefined && sameValue(result.value, pair[0]))
      return illegal(
        () => `its cas failed although it found ${describeRegister(result.value)}, the expected value`,
      );
    return observe(state, result.value, `its ${f} found`);
  }
  if (f === 'write') return legal(value);
  if (f === 'delete') return legal(undefined);
  if (pair === undefined || f === 'read')
    return result === undefined ? legal(state) : observe(state, result.value, 'it read');
  const [from, to] = pair;
  if (sameValue(state, from)) return legal(to);
  if (result === undefined) return legal(state);
  return illegal(
    () => `its cas from ${describeRegister(from)} succeeded where the value was ${describeRegister(state)}`,
  );
}

/** Legal only if the observed value is the current one. */
export function observe<State extends RegisterState>(
  state: State,
  seen: RegisterState,
  subject: string,
): Step<State> {
  return sameValue(state, seen)
    ? legal(state)
    : illegal(() => `${subject} ${describeRegister(seen)} where the value was ${describeRegister(state)}`);
}

function move(call: Call, result: Result | undefined): Move<RegisterState> {
  const pair = casStates(call);
  if (result?.mismatch === true) {
    if (pair === undefined || result.untold !== true) return { needs: { state: result.value } };
    // `other` is nested deeper than the forbidden value. The most deeply nested one of several is therefore forbidden
    // by none of them.
    return { forbids: { state: pair[0], other: [pair[0] ?? null] } };
  }
  if (pair !== undefined) {
    const [from, to] = pair;
    return { needs: { state: from }, ...(sameValue(from, to) ? {} : { leaves: { state: to } }) };
  }
  if (call.f === 'write') return { leaves: { state: call.value } };
  if (call.f === 'delete') return { leaves: { state: undefined } };
  return result === undefined ? {} : { needs: { state: result.value } };
}

/** A cas from a value to the same value never changes anything. */
function isObserver(call: Call, result: Result | undefined): boolean {
  if (call.f === 'read' || result?.mismatch === true) return true;
  const pair = casStates(call);
  return pair !== undefined && sameValue(pair[0], pair[1]);
}

/** The number itself for integers, the canonical text for other values, so that `3` and `"3"` differ. */
export function registerKey(state: RegisterState): string | number {
  if (state === undefined) return '';
  if (typeof state === 'number' && Number.isInteger(state)) return state === 0 ? 0 : state;
  return canonicalJson(state);
}

export function describeRegister(state: RegisterState): string {
  return state === undefined ? 'absent' : readableJson(state);
}
