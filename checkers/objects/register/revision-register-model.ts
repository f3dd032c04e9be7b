// The model of a register whose revision increases with each write, by any amount: etcd's mod_revision, which counts the writes to
// all keys, or ZooKeeper's version, which starts at 0.

import type { Call, Result } from '../../history/operation.ts';
import { canonicalJson, type Json, sameValue } from '../../json.ts';
import { type Found, untilTold } from '../../linearizability/any-state.ts';
import { illegal, legal, type Model, type Step } from '../../model.ts';
import { withType } from '../../object-type.ts';
import { casPair } from './cas-pair.ts';
import { describeRegister } from './register-model.ts';
import {
  initialVersion,
  reportedWrite,
  versioned,
  versionedCalls,
  versionedRegisterType,
} from './versioned-register-model.ts';

/** Undefined: never written. Until a result reports the revision, `revision` is only its lower bound. */
type RevisionState =
  { readonly revision: number; readonly isExact: boolean; readonly value: Json } | undefined;

const name = 'revision-register';

/** Has the calls and results of a versioned register. `initial` is a `[revision, value]`. */
export function revisionRegister(initial?: Json): Model<RevisionState> {
  const start = exactState(initialVersion(name, initial));
  const model: Model<RevisionState> = {
    name,
    keyed: true,
    init: () => start,
    step,
    key: (state) =>
      state === undefined ? '' : `${state.revision} ${state.isExact} ${canonicalJson(state.value)}`,
    describe,
    // A completed read fixes a revision that its write did not report.
    isObserver: (call, result) => call.f === 'read' && result === undefined,
    refuses: versionedCalls(name),
  };
  return withType(
    { ...model, fromAnyState: () => untilTold(model, before) },
    { ...versionedRegisterType(initial), source: { module: import.meta.url, make: revisionRegister } },
  );
}

function exactState(pair: readonly [number, Json] | undefined): RevisionState {
  return pair && { revision: pair[0], isExact: true, value: pair[1] };
}

function describe(state: RevisionState): string {
  if (state === undefined) return 'absent';
  return `${describeRegister(state.value)} at revision ${state.revision}${state.isExact ? '' : ' or later'}`;
}

function before(call: Call, { value, mismatch }: Result): Found<RevisionState> {
  if (call.f === 'read' || mismatch === true) return { state: exactState(versioned(value)) };
  return { state: { revision: -1, isExact: false, value: casPair(call)?.[0] ?? null } };
}

function step(state: RevisionState, call: Call, result: Result | undefined): Step<RevisionState> {
  const pair = casPair(call);
  if (call.f === 'read' || result?.mismatch === true) {
    if (result === undefined) return legal(state);
    if (pair !== undefined && sameValue(versioned(result.value)?.[1], pair[0]))
      return illegal(() => `its cas failed although it found ${canonicalJson(pair[0])}, the expected value`);
    return observe(state, result.value, call.f === 'read' ? 'it read' : `its ${call.f} found`);
  }
  // A cas from null may create the key.
  if (pair !== undefined && !sameValue(state?.value ?? null, pair[0])) {
    if (result === undefined) return legal(state);
    return illegal(
      () => `its cas from ${canonicalJson(pair[0])} succeeded where the value was ${describe(state)}`,
    );
  }
  const value = (pair === undefined ? call.value : pair[1]) as Json;
  const next = { revision: (state?.revision ?? -1) + 1, isExact: false, value };
  const returned = reportedWrite(call, result?.value);
  return returned === undefined ? legal(next) : observe(next, returned, `its ${call.f} returned`);
}

function observe(state: RevisionState, result: Json | undefined, subject: string): Step<RevisionState> {
  const seen = exactState(versioned(result));
  const fits =
    state === undefined || seen === undefined
      ? state === undefined && (result ?? null) === null
      : sameValue(seen.value, state.value) &&
        (state.isExact ? seen.revision === state.revision : seen.revision >= state.revision);
  return fits
    ? legal(state?.isExact === true ? state : seen)
    : illegal(() => `${subject} ${describeRegister(result)} where the value was ${describe(state)}`);
}
