// A sequential specification: how a correct object answers calls that run one after another. Pure and total.

import type { Call, OpError, Operation, Result } from './history/operation.ts';
import type { Json } from './json.ts';
import type { ObjectType } from './object-type.ts';

export type Step<State> =
  | { readonly ok: true; readonly state: State }
  /** `why` is a clause that fits after "because". It is a function so that the text is built only for reports. */
  | { readonly ok: false; readonly why: () => string };

/**
 * A call as a transition between states. It fits models (registers) in which a call is legal in one specific state or
 * in every state, and leaves one specific state or changes nothing. Many such histories can be decided without a
 * search.
 */
export interface Move<State> {
  /** The only state in which the call is legal (outcome unknown: in which it has an effect). Absent: every state. */
  readonly needs?: { readonly state: State };
  /** The state after the call, whatever it was before. Absent: the call does not change the state. */
  readonly leaves?: { readonly state: State };
  /**
   * The only state in which the call is illegal, and one other state. Such a call has neither `needs` nor `leaves`,
   * and algorithms that rely on these two alone do not apply to its history.
   */
  readonly forbids?: { readonly state: State; readonly other: State };
}

/** A call and its result, if the result is known. */
export type Done = Pick<Operation, 'call' | 'result'>;

export interface Model<State> {
  readonly name: string;
  /** The kind of object, set by the built-in models. Selects specialized algorithms and explanations. */
  readonly type?: ObjectType | undefined;
  /** Calls on different keys are independent: the history can be split by key, and `init` is the state of one key. */
  readonly keyed: boolean;
  /** Set if a custom model left out `keyed`. A history with several keys is then checked both ways. */
  readonly isKeyedByDefault?: boolean;
  /** Set for custom models: calls and results also have the extra fields of their events. */
  readonly readsFields?: boolean;
  init(): State;
  /**
   * The effect of the call on the state. Without a result the outcome is unknown, and every state must accept the
   * call (with its effect). Must never throw: the search visits states that no real run reached.
   */
  step(state: State, call: Call, result: Result | undefined): Step<State>;
  /** Equal exactly when two states are equal. The search compares whole keys, never hashes of them. */
  key(state: State): string | number;
  /** The state as text, for reports. */
  describe(state: State): string;
  /** True when the call can never change the state (a read). With an unknown outcome, such a call can be dropped. */
  isObserver(call: Call, result: Result | undefined): boolean;
  /** The call as a {@link Move}; absent in models whose calls do not fit. Must agree with `step` on every state. */
  move?(call: Call, result: Result | undefined): Move<State>;
  /**
   * The same model with an unknown initial state. It must allow every sequence of calls that is legal from
   * some state, and may allow more. A counterexample can then start near the violation, however long the
   * history before it is. Not needed in models with `move`. See `untilTold`.
   */
  fromAnyState?(): Model<unknown>;
  /**
   * Names of the independent parts of the object that the call reads or writes (keys of a map, elements of a set);
   * undefined: the whole object. Operations that share a part, directly or through other operations, are checked
   * together, all others separately. This is sound because linearizability is local (Herlihy and Wing,
   * "Linearizability", 1990, theorem 1), provided that the result and the effect of a call depend only on the parts
   * it names.
   */
  parts?(call: Call): readonly string[] | undefined;
  /** Unused: the search determines by itself which calls commute. */
  commutes?(a: Done, b: Done): boolean;
  /**
   * Whether a call that certainly failed, without reporting the value it found, still counts as an observation.
   * `step` then receives a mismatch marked `untold`. Absent: failed calls are left out.
   */
  readsFailure?(call: Call, error: OpError | undefined): boolean;
  /**
   * Those calls change nothing, and are checked only once the rest is linearizable. The rest has faster algorithms, and a stale
   * read would make a correct refusal look wrong.
   * @internal
   */
  readonly checksFailuresLast?: boolean | undefined;
  /**
   * Whether the value in a completion may only repeat the value of the call instead of answering it, as Jepsen and
   * this harness record it. Absent: the model does not expect an answer from calls with a value.
   */
  mayRepeat?(call: Call, answer: Json): boolean;
  /**
   * Alternative models for these operations, checked instead of this one because faster algorithms apply to them. An
   * order is legal in this model exactly when it is legal in at least one alternative.
   */
  instead?(operations: readonly Operation[]): readonly Model<unknown>[];
  /** Unused: histories in which `readsFailure` holds for no call are checked as fast with this model. */
  withoutFailures?(): Model<State>;
  /**
   * Why the model cannot check this call (unknown function, value of the wrong shape), as a clause that fits after "because";
   * undefined if it can. A history with such a call gets the verdict unknown. With the value that the call returned, also why the
   * model does not know its form: a recorded history is then rejected instead of being reported as invalid.
   */
  refuses?(call: Call, answer?: Json): string | undefined;
}

export function legal<State>(state: State): Step<State> {
  return { ok: true, state };
}

export function illegal(why: () => string): { readonly ok: false; readonly why: () => string } {
  return { ok: false, why };
}
