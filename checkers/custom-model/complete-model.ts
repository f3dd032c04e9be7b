// Turns a user's model into one that the searches can rely on: it has every member, is deterministic, and reports its own bugs.

import { errorMessage } from '../error-message.ts';
import type { Call, Result } from '../history/operation.ts';
import { illegal, legal, type Model, type Step } from '../model.ts';
import { ModelError } from './model-error.ts';
import { stateText } from './state-text.ts';

/** A {@link Model} as users write it: everything but `step` and the initial state has a default. */
export type CustomModel<State> = Partial<Omit<Model<State>, 'init' | 'step'>> & {
  /** Must not change `state`. A nondeterministic model returns all possible steps; none means that the call is illegal. */
  step(state: State, call: Call, result: Result | undefined): Step<State> | readonly Step<State>[];
} & ({ init(): State } | { initialStates(): readonly State[] });

/** The states that a nondeterministic model may be in, by key. There are at least two. */
class Alternatives {
  readonly states: ReadonlyMap<string, unknown>;

  constructor(states: ReadonlyMap<string, unknown>) {
    this.states = states;
  }
}

/** The user's states that a state of a completed model stands for. */
export const statesOf = (state: unknown): readonly unknown[] =>
  state instanceof Alternatives ? [...state.states.values()] : [state];

/** Built-in models are returned as they are. Throws ModelError, as do the functions of the result. */
export function completeModel<State>(custom: CustomModel<State>, defaultName = 'model'): Model<unknown> {
  if (Object(custom).type !== undefined) return custom as Model<unknown>;
  const model = withDefaults(custom, defaultName) as Model<unknown>;
  const keyOf = cachedKeys(model);
  const merge = (states: readonly unknown[]): unknown => {
    if (states.length === 1) return states[0];
    const byKey = new Map(states.map((state) => [JSON.stringify(keyOf(state)), state]));
    return byKey.size === 1 ? states[0] : new Alternatives(byKey);
  };
  const fromAnyState = model.fromAnyState?.bind(model);
  return extend(model, {
    readsFields: true,
    isKeyedByDefault: custom.keyed === undefined,
    init: () => merge('initialStates' in custom ? initialStatesOf(custom) : [custom.init()]),
    step(state, call, result) {
      const steps =
        state instanceof Alternatives
          ? statesOf(state).flatMap((each) => checkedStep(model, keyOf, each, call, result))
          : checkedStep(model, keyOf, state, call, result);
      // Most models are deterministic, and an array takes longer than their steps.
      if (isStep(steps)) return steps.ok ? steps : illegal(() => whyIllegal([steps], call));
      const next = steps.filter((step) => step.ok).map((step) => step.state);
      return next.length > 0 ? legal(merge(next)) : illegal(() => whyIllegal(steps, call));
    },
    key: (state) =>
      state instanceof Alternatives ? `\0${[...state.states.keys()].sort().join()}` : keyOf(state),
    describe: (state) =>
      statesOf(state)
        .map((each) => model.describe(each))
        .join(' or '),
    ...(fromAnyState && { fromAnyState: () => completeModel(fromAnyState(), model.name) }),
  });
}

/** Adds the missing members, and nothing else. Throws ModelError. */
export function withDefaults<State>(custom: CustomModel<State>, defaultName = 'model'): CustomModel<State> {
  const { init, initialStates, step } = Object(custom) as Record<string, unknown>;
  if (typeof (initialStates ?? init) !== 'function' || typeof step !== 'function')
    throw new ModelError('a model must be an object with the functions init() and step(state, call, result)');
  const describe = (state: State): string => (custom.key === undefined ? stateText(state) : textOrKey(state));
  const textOrKey = (state: State): string => {
    try {
      return stateText(state);
    } catch {
      return String(custom.key?.(state));
    }
  };
  const defaults = {
    name: defaultName,
    keyed: true,
    key: (state: State) => stateText(state),
    describe,
    isObserver: () => false,
  };
  const missing = Object.entries(defaults).filter(([name]) => Reflect.get(custom, name) === undefined);
  return extend(custom, Object.fromEntries(missing));
}

/** A copy with other members. Unlike a spread, it keeps the methods of a class, bound to their instance. */
function extend<Base extends object>(base: Base, members: Partial<Base>): Base {
  const copy: Record<string, unknown> = {};
  for (
    let owner: object | null = base;
    owner !== null && owner !== Object.prototype;
    owner = Object.getPrototypeOf(owner)
  ) {
    for (const name of Object.getOwnPropertyNames(owner)) {
      const member: unknown = Reflect.get(base, name);
      if (name !== 'constructor') copy[name] = typeof member === 'function' ? member.bind(base) : member;
    }
  }
  return { ...copy, ...members } as Base;
}

function initialStatesOf<State>(custom: { initialStates(): readonly State[] }): readonly State[] {
  const states: unknown = custom.initialStates();
  if (Array.isArray(states) && states.length > 0) return states as State[];
  throw new ModelError('initialStates must return an array with at least one state');
}

type KeyOf = Model<unknown>['key'];

/** Remembers the key that each state had when it was first seen, which also reveals later changes. */
function cachedKeys(model: Model<unknown>): KeyOf {
  const keys = new WeakMap<object, string | number>();
  return (state) => {
    if (!isMutable(state)) return model.key(state);
    const key = keys.get(state) ?? model.key(state);
    keys.set(state, key);
    return key;
  };
}

function isMutable(state: unknown): state is object {
  return typeof state === 'object' && state !== null;
}

function checkedStep(
  model: Model<unknown>,
  keyOf: KeyOf,
  state: unknown,
  call: Call,
  result: Result | undefined,
): Step<unknown> | readonly Step<unknown>[] {
  const keyBefore = isMutable(state) ? keyOf(state) : undefined;
  let returned: unknown;
  try {
    returned = model.step(state, call, result);
  } catch (cause) {
    const outcome = result === undefined ? ' with an unknown outcome (result is undefined)' : '';
    throw new ModelError(`step threw for ${call.f}${outcome}: ${errorMessage(cause)}`, { cause });
  }
  if (isMutable(state) && model.key(state) !== keyBefore)
    throw new ModelError(
      `step changed its state for ${call.f}; return a changed copy, because the search returns to earlier states`,
    );
  if (isStep(returned) || (Array.isArray(returned) && returned.every(isStep))) return returned;
  throw new ModelError(
    `step returned no step for ${call.f}; return legal(state), illegal(() => reason), or an array of these`,
  );
}

function isStep(step: unknown): step is Step<unknown> {
  return typeof (step as Partial<Step<unknown>> | undefined)?.ok === 'boolean';
}

function whyIllegal(steps: readonly Step<unknown>[], { f }: Call): string {
  const reasons = new Set(steps.flatMap((step) => (step.ok ? [] : reasonOf(step.why))));
  return [...reasons].slice(0, 3).join(', or ') || `the model does not allow this ${f}`;
}

/** Models in JavaScript may give a string, or no reason. */
function reasonOf(why: unknown): readonly string[] {
  const reason: unknown = typeof why === 'function' ? why() : why;
  return typeof reason === 'string' ? [reason] : [];
}
