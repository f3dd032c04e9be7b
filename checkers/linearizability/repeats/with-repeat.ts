// A key's operations as they would be if one call had been executed a second time. Pure.

import type { Operation, Result } from '../../history/operation.ts';
import type { Model } from '../../model.ts';
import { type Subhistory, subhistoryOf } from '../subhistory.ts';

/** The result of the second execution. The algorithms would treat one without a result as open forever. */
const unseen = '\0unseen';

/** Each position becomes this many, so that the repeat's positions fit strictly between those of its call. */
const spacing = 3;

/**
 * Nobody saw the result of the repeat. It takes effect while its call is in flight, which is at any later time if the call's
 * outcome is unknown. A repeat that could follow the acknowledgement would explain almost any stale read.
 */
export function withRepeat<State>(subhistory: Subhistory<State>, repeated: Operation): Subhistory<State> {
  const operations = subhistory.operations().flatMap((operation): readonly Operation[] => {
    const [invokedAt, completedAt] = [operation.invokedAt * spacing, operation.completedAt * spacing];
    const original = { ...operation, id: invokedAt, invokedAt, completedAt };
    if (operation.id !== repeated.id) return [original];
    const result = operation.result && { result: { value: unseen } };
    return [
      original,
      { ...original, ...result, id: invokedAt + 1, invokedAt: invokedAt + 1, completedAt: completedAt - 1 },
    ];
  });
  const { model } = subhistory;
  return subhistoryOf(repeated.result === undefined ? model : withUnseenResults(model), operations);
}

/** Without the model's type, whose algorithms would misread that result. */
function withUnseenResults<State>(model: Model<State>): Model<State> {
  const seen = (result: Result | undefined): Result | undefined =>
    result?.value === unseen ? undefined : result;
  const move = model.move?.bind(model);
  return {
    name: model.name,
    keyed: model.keyed,
    readsFields: model.readsFields === true,
    init: () => model.init(),
    key: (state) => model.key(state),
    describe: (state) => model.describe(state),
    step: (state, call, result) => model.step(state, call, seen(result)),
    isObserver: (call, result) => model.isObserver(call, seen(result)),
    ...(move && { move: (call, result) => move(call, seen(result)) }),
  };
}
