// A register whose delete says whether the key existed.

import type { Call, Result } from '../../history/operation.ts';
import type { Json } from '../../json.ts';
import { type Found, untilTold } from '../../linearizability/any-state.ts';
import { acted, type Explanation, type ExplanationInput } from '../../linearizability/explain/explanation.ts';
import { illegal, type Model } from '../../model.ts';
import { describeRegister, type RegisterState } from './register-model.ts';

/**
 * The model `plain`, with deletes that may return true if the key existed, and false if it did not. A delete that needs any value but one
 * is not a move, so only the general search applies.
 */
export function withReportingDeletes(plain: Model<RegisterState>, isStartUnknown: boolean): Model<unknown> {
  const register = { ...plain };
  delete register.move;
  const model: Model<RegisterState> = {
    ...register,
    step(state, call, result) {
      const existed = existedFor(call, result);
      return existed === undefined || existed === (state !== undefined)
        ? register.step(state, call, result)
        : illegal(() => `its delete returned ${existed} where the value was ${describeRegister(state)}`);
    },
    isObserver: (call, result) => existedFor(call, result) === false || register.isObserver(call, result),
  };
  const before = (call: Call, result: Result): Found<RegisterState> => {
    if (existedFor(call, result) === true) return { state: anyValue };
    const { needs, forbids } = plain.move?.(call, result) ?? {};
    return forbids === undefined ? (needs ?? { state: undefined }) : undefined;
  };
  const fromAnyState = (): Model<unknown> => ({ ...register, ...untilTold(model, before), fromAnyState });
  return { ...(isStartUnknown ? fromAnyState() : model), fromAnyState, type: { explain } };
}

const anyValue: Json = 0;

function existedFor({ f }: Call, result: Result | undefined): boolean | undefined {
  return f === 'delete' && result?.value !== undefined ? Boolean(result.value) : undefined;
}

function explain<State>({ shrunk: { culprit } }: ExplanationInput<State>): Explanation | undefined {
  if (existedFor(culprit.call, culprit.result) !== true) return undefined;
  return {
    shape: 'other',
    title: 'impossible delete',
    happened: `${acted(culprit)}, although the key was absent in every order of the other operations`,
    because: ['other deletes report that their key was absent, so this result means that the key existed'],
  };
}
