// The model of a register whose version increases by one with each write. Reads return version and value, and writes
// and cas can return the version that they created.

import type { Call, Result } from '../../history/operation.ts';
import { canonicalJson, type Json, sameValue } from '../../json.ts';
import { type Found, untilTold } from '../../linearizability/any-state.ts';
import { illegal, legal, type Model, type Step } from '../../model.ts';
import { type ObjectType, withType } from '../../object-type.ts';
import { isInteger } from '../counter/amount.ts';
import type { Refuses } from '../refused-operation.ts';
import { allowedCalls, refuseInitial } from '../unsupported-input.ts';
import { casPair, casRegisterCalls, hasArgument } from './cas-pair.ts';
import { describeRegister, observe, registerKey } from './register-model.ts';

/** Undefined: never written, which is version 0. */
type VersionedState = readonly [version: number, value: Json] | undefined;

const name = 'versioned-register';

/**
 * Calls are `read`, `write` and `cas`. A read returns `[version, value]`, or no value if nothing was written. A write
 * returns the `[version, value]` that it wrote. If it returns nothing or only repeats its value, the version is
 * unknown. A cas `[from, to]` returns `[version, to]` or `[version, [from, to]]`; nothing, or only its pair, means
 * that the version is unknown. A cas with a mismatch returns the same as a read. `initial` is a `[version, value]`.
 *
 * The model has no moves, because a write with a known version needs the previous version, whatever its value is.
 */
export function versionedRegister(initial?: Json): Model<VersionedState> {
  const start = initialVersion(name, initial);
  const model: Model<VersionedState> = {
    name,
    keyed: true,
    init: () => start,
    step,
    key: registerKey,
    describe: describeRegister,
    isObserver,
    refuses: versionedCalls(name),
  };
  return withType(
    { ...model, fromAnyState: () => untilTold(model, before) },
    { ...versionedRegisterType(initial), source: { module: import.meta.url, make: versionedRegister } },
  );
}

/** Throws an InitialValueError. */
export function initialVersion(model: string, initial: Json | undefined): VersionedState {
  const start = versioned(initial);
  if (initial === undefined || start !== undefined) return start;
  throw refuseInitial(model, initial, '[version, value], where the version is a non-negative integer');
}

/** See {@link Model.refuses}. */
export function versionedCalls(model: string): Refuses {
  const form = {
    allowed: '[version, value]',
    fits: (answer: Json) => answer === null || versioned(answer) !== undefined,
  };
  const refuses = allowedCalls(model, casRegisterCalls, hasArgument, { read: form, write: form, cas: form });
  return (call, answer) => refuses(call, call.f === 'read' ? answer : reportedWrite(call, answer));
}

export function versionedRegisterType(initial?: Json): ObjectType {
  return { initial, hasVersions: true };
}

/** The observed state. For a write or cas that returned its version: the state before it. */
function before(call: Call, { value, mismatch }: Result): Found<VersionedState> {
  if (call.f === 'read' || mismatch === true) return { state: versioned(value) };
  const made = versioned(reportedWrite(call, value));
  if (made === undefined) return undefined;
  return { state: [made[0] - 1, casPair(call)?.[0] ?? null] };
}

/** Undefined if the value is not a pair of a version and a value. */
export function versioned(value: Json | undefined): VersionedState {
  if (!Array.isArray(value) || value.length !== 2) return undefined;
  const [version, of] = value as [Json, Json];
  return isInteger(version) && version >= 0 ? [version, of] : undefined;
}

function step(state: VersionedState, call: Call, result: Result | undefined): Step<VersionedState> {
  const pair = casPair(call);
  const seen = result?.value;
  if (isObserver(call, result)) {
    if (pair !== undefined && sameValue(versioned(seen)?.[1], pair[0]))
      return illegal(() => `its cas failed although it found ${canonicalJson(pair[0])}, the expected value`);
    if (result === undefined) return legal(state);
    return observe(state, seen, call.f === 'read' ? 'it read' : `its ${call.f} found`);
  }
  // A cas from null may create the key.
  if (pair !== undefined && !sameValue(state?.[1] ?? null, pair[0])) {
    if (result === undefined) return legal(state);
    return illegal(
      () => `its cas from ${canonicalJson(pair[0])} succeeded where the value was ${describeRegister(state)}`,
    );
  }
  const next = [(state?.[0] ?? 0) + 1, (pair === undefined ? call.value : pair[1]) as Json] as const;
  const returned = reportedWrite(call, seen);
  return returned === undefined || sameValue(next, returned)
    ? legal(next)
    : illegal(
        () =>
          `its ${call.f} returned ${describeRegister(returned)} where the next was ${describeRegister(next)}`,
      );
}

function isObserver(call: Call, result: Result | undefined): boolean {
  return call.f === 'read' || result?.mismatch === true;
}

/**
 * The version and value that a write or cas reported for its own change; undefined if it reported nothing or only
 * repeated its call.
 */
export function reportedWrite(call: Call, answer: Json | undefined): Json | undefined {
  if (answer === undefined || sameValue(answer, call.value)) return undefined;
  const pair = casPair(call);
  if (
    pair !== undefined &&
    Array.isArray(answer) &&
    answer.length === 2 &&
    sameValue(answer[1], call.value)
  ) {
    return [answer[0] as Json, pair[1]];
  }
  return answer;
}
