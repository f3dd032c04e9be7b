// The model of a string store: `put` overwrites the string of a key, `append` extends it, `cas` replaces the expected one, and `get`
// reads it. Initially every string is empty.

import { refusesValue } from '../../history/error-meanings.ts';
import type { Call, Operation, Result } from '../../history/operation.ts';
import type { Json } from '../../json.ts';
import { type Found, untilTold } from '../../linearizability/any-state.ts';
import type { Poll } from '../../linearizability/direct-algorithm.ts';
import { type Subhistory, subhistoryOf } from '../../linearizability/subhistory.ts';
import { illegal, legal, type Model, type Step } from '../../model.ts';
import { type ObjectType, withType } from '../../object-type.ts';
import { allowedCalls, refuseInitial } from '../unsupported-input.ts';
import { casTexts } from './pieces.ts';
import { casStep, readableStrings, withoutUnreadValues } from './readable-strings.ts';
import { stringSearch } from './search/string-search.ts';
import { uniqueAppends } from './unique-appends.ts';

const name = 'kv-append';

/** Calls are `get`, `put` and `append` of strings, and `cas` of `[from, to]`. `initial` is the initial string of every key. */
export function kvAppend(initial: Json = ''): Model<string> {
  if (typeof initial !== 'string') throw refuseInitial(name, initial, 'a string');
  const model: Model<string> = {
    name,
    keyed: true,
    init: () => initial,
    step,
    key: (state) => state,
    describe: (state) => JSON.stringify(state),
    isObserver: (call, result) => call.f === 'get' || result?.mismatch === true,
    // Stores differ on whether the empty string matches an absent key, which this model cannot tell from it.
    readsFailure: (call, error) => (casTexts(call)?.[0] ?? '') !== '' && refusesValue(error),
    refuses: allowedCalls(
      name,
      { get: undefined, put: 'a string', append: 'a string', cas: 'two strings [from, to]' },
      (call) => (call.f === 'cas' ? casTexts(call) !== undefined : typeof call.value === 'string'),
      { get: { allowed: 'a string', fits: (answer) => answer === null || typeof answer === 'string' } },
    ),
  };
  return withType(
    { ...model, fromAnyState: () => withType(untilTold(model, before), anyStateType) },
    {
      initial,
      monitors: [uniqueAppends, stringSearch],
      simplify: (operations, poll) => simplified(operations, initial, poll),
      source: { module: import.meta.url, make: kvAppend },
    },
  );
}

const anyStateType: ObjectType = { simplify: (operations, poll) => simplified(operations, undefined, poll) };

/** `initial` is undefined if the string is unknown at first. */
function simplified(
  operations: readonly Operation[],
  initial: string | undefined,
  poll: Poll,
): Subhistory<unknown> {
  const merged = readableStrings(operations, initial ?? '');
  const fromAnyState = (): Model<unknown> => untilTold(merged, before);
  const model: Model<unknown> = initial === undefined ? fromAnyState() : { ...merged, fromAnyState };
  return subhistoryOf(model, withoutUnreadValues(operations, poll));
}

/** The state after a put does not depend on the state before it, so any state will do. */
function before(call: Call, { value, mismatch, untold }: Result): Found<string> {
  if (call.f === 'append' || untold === true) return undefined;
  if (call.f === 'cas' && mismatch !== true) return { state: casTexts(call)?.[0] ?? '' };
  return { state: typeof value === 'string' ? value : '' };
}

function step(state: string, call: Call, result: Result | undefined): Step<string> {
  const { f, value } = call;
  const pair = casTexts(call);
  if (pair !== undefined) return casStep(state, pair, result);
  if (f === 'get') {
    // An absent key has the empty string.
    if (result === undefined || state === (result.value ?? '')) return legal(state);
    return illegal(
      () => `it read ${JSON.stringify(result.value ?? '')} where the value was ${JSON.stringify(state)}`,
    );
  }
  return legal(f === 'append' ? `${state}${value as string}` : (value as string));
}
