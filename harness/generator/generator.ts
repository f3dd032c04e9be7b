// A test's schedule as an immutable value, modeled on jepsen.generator. `next` returns the next operation, and `update`
// returns the generator's state after an event. Neither has side effects, so a generator can be simulated, forked and
// replayed. Random generators carry their own stream (see harness/core/random.ts).

import type { Op } from '../../checkers/history/operation.ts';
import type { Context, Next, OpGenerator, Planned, Wrapper } from '../api/generator.ts';

export type { Context, Next, OpGenerator, Planned, Thread, Wrapper } from '../api/generator.ts';

/** `pipe(generator, stagger(…), onClients)` applies the wrappers from left to right. */
export function pipe(generator: OpGenerator, ...wrappers: readonly Wrapper[]): OpGenerator {
  return wrappers.reduce((wrapped, wrapper) => wrapper(wrapped), generator);
}

export const exhausted: Next = { kind: 'exhausted' };

/** `until` in nanoseconds; Infinity if only an event helps; undefined if unknown. */
export function pending(rest: OpGenerator, until: number | undefined): Next {
  return until === undefined ? { kind: 'pending', rest } : { kind: 'pending', rest, until };
}

/**
 * Converts an inner generator's result into its wrapper's. `onKept` wraps the inner generator if its op was not executed,
 * `onRest` if it was.
 */
export function rewrap(next: Next, onKept: Wrapper, onRest: Wrapper = onKept): Next {
  if (next.kind === 'pending') return pending(onKept(next.rest), next.until);
  if (next.kind !== 'op') return next;
  const { op, rest, kept } = next;
  return kept === undefined
    ? { kind: 'op', op, rest: onRest(rest) }
    : { kind: 'op', op, rest: onRest(rest), kept: onKept(kept) };
}

/** A wrapper's behavior. `State` is its private state, such as the number of remaining calls. */
interface Behaviour<State> {
  readonly next: (self: Wrapped<State>, context: Context) => Next;
  /** The state after an event. By default it stays the same. */
  readonly track?: (state: State, event: Op, context: Context) => State;
  /** By default the inner generator is updated, and the state is tracked. */
  readonly update?: (self: Wrapped<State>, context: Context, event: Op) => OpGenerator;
}

export class Wrapped<State> implements OpGenerator {
  readonly inner: OpGenerator;
  readonly state: State;
  readonly behaviour: Behaviour<State>;

  constructor(inner: OpGenerator, state: State, behaviour: Behaviour<State>) {
    this.inner = inner;
    this.state = state;
    this.behaviour = behaviour;
  }

  next(context: Context): Next {
    return this.behaviour.next(this, context);
  }

  update(context: Context, event: Op): OpGenerator {
    const { update, track } = this.behaviour;
    if (update !== undefined) return update(this, context, event);
    const inner = this.inner.update(context, event);
    return this.around(inner, track?.(this.state, event, context));
  }

  /** Returns the same object if nothing changed, which lets outer generators skip work. */
  around(inner: OpGenerator, state: State = this.state): Wrapped<State> {
    return inner === this.inner && state === this.state ? this : new Wrapped(inner, state, this.behaviour);
  }

  /** Converts the inner generator's result into this one's. `after` is the state if `op` is executed. */
  pass(next: Next, after: State = this.state, op?: Planned): Next {
    if (next.kind === 'pending') return pending(this.around(next.rest), next.until);
    if (next.kind !== 'op') return next;
    const rest = this.around(next.rest, after);
    const { kept } = next;
    return kept === undefined
      ? { kind: 'op', op: op ?? next.op, rest }
      : { kind: 'op', op: op ?? next.op, rest, kept: this.around(kept) };
  }
}

export function wrapper<State>(state: State, behaviour: Behaviour<State>): Wrapper {
  return (inner) => new Wrapped(inner, state, behaviour);
}

/** The earlier of two `until` times. Unknown wins, since it is asked again soonest. */
export function earlier(a: number | undefined, b: number | undefined): number | undefined {
  return a === undefined || b === undefined ? undefined : Math.min(a, b);
}
