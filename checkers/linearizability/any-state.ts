// Support for an unknown initial state, needed when a history or a counterexample starts in the middle of a run.

import type { Call, Operation, Result } from '../history/operation.ts';
import { legal, type Model } from '../model.ts';

/** Undefined: the state is unknown. */
export type Found<State> = { readonly state: State } | undefined;

/**
 * The model for {@link Model.fromAnyState}. `before` returns a state in which the call can have this result, provided
 * that all such states lead to the same state after the call. It returns undefined if the result does not determine
 * that.
 */
export function untilTold<State>(
  model: Model<State>,
  before: (call: Call, result: Result) => Found<State>,
): Model<Found<State>> {
  return {
    name: model.name,
    keyed: model.keyed,
    init: () => undefined,
    step(found, call, result) {
      const here = found ?? (result && before(call, result));
      if (here === undefined) return legal(undefined);
      const step = model.step(here.state, call, result);
      return step.ok ? legal({ state: step.state }) : step;
    },
    key(found) {
      if (found === undefined) return '';
      const key = model.key(found.state);
      return `${typeof key} ${key}`;
    },
    describe: (found) => (found === undefined ? 'unknown' : model.describe(found.state)),
    // A call that determines the state is not an observer here, because the operations before it matter.
    isObserver: (call, result) => result === undefined && model.isObserver(call, result),
  };
}

/** The model with an unknown initial state; undefined if it has neither `fromAnyState` nor moves. */
export function fromAnyState<State>(model: Model<State>): Model<unknown> | undefined {
  if (model.fromAnyState !== undefined || model.move === undefined) return model.fromAnyState?.();
  const any: Model<Found<State>> = {
    ...untilTold(model, (call, result) => {
      const { needs, forbids } = model.move?.(call, result) ?? {};
      return forbids === undefined ? (needs ?? { state: model.init() }) : undefined;
    }),
    refuses: (call, answer) => model.refuses?.(call, answer),
    readsFailure: (call, error) => model.readsFailure?.(call, error) === true,
    checksFailuresLast: model.checksFailuresLast,
    fromAnyState: () => any,
    instead: (operations) =>
      initialStates(model, operations).map((initial) => ({
        name: model.name,
        keyed: model.keyed,
        init: () => initial,
        step: (state: State, call, result) => model.step(state, call, result),
        key: (state: State) => model.key(state),
        describe: (state: State) => model.describe(state),
        isObserver: (call, result) => model.isObserver(call, result),
        move: (call, result) => model.move?.(call, result) ?? {},
      })),
  };
  return any;
}

/**
 * Copies of the model with concrete initial states. If the operations are linearizable from any state, they are
 * linearizable in one of these.
 */
export function fromEachState<State>(
  model: Model<State>,
  operations: readonly Operation[],
): readonly Model<unknown>[] | undefined {
  const any = fromAnyState(model);
  return any && (any.instead?.(operations) ?? [any]);
}

/**
 * The initial states that must be tried. If an operation needs a state that no operation leaves, that must be the initial
 * state, and two such states mean that there is no legal order. Otherwise, consider the first operation to take effect that
 * needs or leaves a state. Either any initial state that no operation forbids will do, or that operation needs the initial
 * state, and it was invoked before any other such operation completed.
 */
function initialStates<State>(model: Model<State>, operations: readonly Operation[]): readonly State[] {
  const moves = operations.map((operation) => ({
    ...operation,
    ...model.move?.(operation.call, operation.result),
  }));
  const producedKeys = new Set(moves.flatMap(({ leaves }) => (leaves ? [model.key(leaves.state)] : [])));
  const needed = moves.flatMap(({ needs, result, invokedAt }) =>
    needs ? [{ ...needs, key: model.key(needs.state), invokedAt, isCertain: result !== undefined }] : [],
  );
  const statesOf = (some: typeof needed): State[] =>
    [...new Map(some.map(({ key, state }) => [key, state]))].map(([, state]) => state);
  const neverProduced = needed.filter(({ key, isCertain }) => isCertain && !producedKeys.has(key));
  if (neverProduced.length > 0) return statesOf(neverProduced).slice(0, 2);
  const forbidden = new Set(moves.flatMap(({ forbids }) => (forbids ? [model.key(forbids.state)] : [])));
  const free = [model.init(), ...moves.flatMap(({ forbids }) => (forbids ? [forbids.other] : []))].find(
    (state) => !forbidden.has(model.key(state)),
  ) as State;
  const firstEnd = moves.reduce(
    (end, { needs, leaves, completedAt }) => (needs || leaves ? Math.min(end, completedAt) : end),
    Infinity,
  );
  // Starting in the state that an indeterminate operation leaves is as good as running it first, unless that state is forbidden for a while.
  const early = needed.filter(
    ({ invokedAt, isCertain }) => invokedAt < firstEnd && (isCertain || forbidden.size > 0),
  );
  return [free, ...statesOf(early)];
}
