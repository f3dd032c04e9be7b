// The models of a lock with one holder at a time: a mutex, and a lock with fencing tokens. Each acquire of the latter
// returns a larger number than all before, so that a store can reject requests of a client that lost the lock without
// noticing.

import type { Call, Result } from '../../history/operation.ts';
import { canonicalJson, type Json, sameValue } from '../../json.ts';
import { untilTold } from '../../linearizability/any-state.ts';
import { illegal, legal, type Model, type Move, type Step } from '../../model.ts';
import { type ObjectType, withType } from '../../object-type.ts';
import { isInteger } from '../counter/amount.ts';
import { callsOfOneOwner } from '../removable-together.ts';
import { allowedCalls, refuseInitial } from '../unsupported-input.ts';
import { explainLock } from './explain-lock.ts';

interface LockState {
  /** Undefined: the lock is free. The owner is undefined if the history does not name owners. */
  readonly holder: { readonly owner: Json | undefined } | undefined;
  /** The largest token returned so far; undefined before the first. */
  readonly token: number | undefined;
}

/**
 * Calls are `acquire` and `release`. The lock is free at first. The value of a call names the owner, and only the
 * owner that acquired the lock can release it. A history must name the owner in all calls or in none. A call with a
 * mismatch has no effect.
 */
export function mutex(initial?: Json): Model<LockState> {
  return lock('mutex', mutex, initial);
}

/**
 * Calls are `acquire` and `release`, as in a mutex. An acquire returns its fencing token, an integer larger than
 * every token before it. If it returns no value, or only the name of its owner (not an integer), the token is
 * unknown.
 */
export function fencedLock(initial?: Json): Model<LockState> {
  return lock('fenced-lock', fencedLock, initial);
}

export function mutexType(): ObjectType {
  return { explain: explainLock, removable: callsOfOneOwner };
}

export const fencedLockType: () => ObjectType = mutexType;

function lock(
  name: string,
  make: (initial?: Json) => Model<LockState>,
  initial: Json | undefined,
): Model<LockState> {
  if (initial !== undefined)
    throw refuseInitial(name, initial, 'no initial value, since a lock starts out free');
  const tokenOf = ({ value }: Call, result: Result | undefined): Json | undefined => {
    const returned = make === fencedLock ? (result?.value ?? undefined) : undefined;
    return typeof returned !== 'number' && sameValue(returned, value) ? undefined : returned;
  };
  const refuses = allowedCalls(
    name,
    { acquire: undefined, release: undefined },
    undefined,
    make === fencedLock ? { acquire: { allowed: 'its token, an integer', fits: isInteger } } : {},
  );
  const model: Model<LockState> = {
    name,
    keyed: true,
    init: () => ({ holder: undefined, token: undefined }),
    step: (state, call, result) => step(state, call, result, tokenOf(call, result)),
    key: describe,
    describe,
    isObserver: (_, result) => result?.mismatch === true,
    refuses: (call, answer) => refuses(call, answer && tokenOf(call, { value: answer })),
  };
  return withType(
    { ...model, ...(make === mutex && { move }), fromAnyState: () => untilTold(model, before) },
    { ...mutexType(), source: { module: import.meta.url, make } },
  );
}

/** For locks without tokens. */
function move({ f, value }: Call, result: Result | undefined): Move<LockState> {
  if (result?.mismatch === true) return {};
  const free = { state: { holder: undefined, token: undefined } };
  const held = { state: { holder: { owner: value }, token: undefined } };
  return f === 'acquire' ? { needs: free, leaves: held } : { needs: held, leaves: free };
}

/** The tokens before this call are unknown, so any token is accepted next. */
function before({ f, value }: Call, { mismatch }: Result): { state: LockState } | undefined {
  if (mismatch === true) return undefined;
  return { state: { holder: f === 'release' ? { owner: value } : undefined, token: undefined } };
}

function step(
  state: LockState,
  { f, value }: Call,
  result: Result | undefined,
  returned: Json | undefined,
): Step<LockState> {
  const { holder, token } = state;
  if (result?.mismatch === true) return legal(state);
  if (f === 'acquire' ? holder !== undefined : holder === undefined || !sameValue(holder.owner, value)) {
    return result === undefined
      ? legal(state)
      : illegal(() => `it ${f}d a lock that was ${describe({ holder, token: undefined })}`);
  }
  if (f === 'release') return legal({ holder: undefined, token });
  if (returned === undefined) return legal({ holder: { owner: value }, token });
  if (!isInteger(returned)) return illegal(() => `its token ${canonicalJson(returned)} is not an integer`);
  return token === undefined || returned > token
    ? legal({ holder: { owner: value }, token: returned })
    : illegal(() => `it got the token ${returned} after ${token}`);
}

function describe({ holder, token }: LockState): string {
  const owner = holder?.owner === undefined ? '' : ` by ${canonicalJson(holder.owner)}`;
  const last = token === undefined ? '' : `, the last token ${token}`;
  return `${holder === undefined ? 'free' : 'held'}${owner}${last}`;
}
