// A test's schedule as an immutable value, modeled on jepsen.generator. `next` returns the next operation, and `update`
// returns the generator's state after an event. Neither has side effects, so a generator can be simulated, forked and
// replayed. Random generators carry their own stream (see harness/core/random.ts).

import type { Call, Op, Process } from '../../../checkers/history/operation.ts';

/** A slot of concurrency; runs one process at a time. */
export type Thread = number | 'nemesis';

export interface Context {
  /** Nanoseconds since the start of the run. */
  readonly time: number;
  /**
   * All threads that this generator may use: clients in ascending order, then the nemesis. The array is the same object for
   * the whole run.
   */
  readonly threads: readonly Thread[];
  /** The free threads, in uniformly random order. A generator with no preference takes the first. */
  readonly free: readonly Thread[];
  readonly processOf: (thread: Thread) => Process;
  /** Also works for retired processes. */
  readonly threadOf: (process: Process) => Thread;
}

export interface Planned {
  /** The earliest time; a time in the past means now. */
  readonly time: number;
  readonly thread: Thread;
  readonly call: Call;
}

export type Next =
  | {
      readonly kind: 'op';
      readonly op: Planned;
      /** The generator after this op, if the op is executed. */
      readonly rest: OpGenerator;
      /** The generator if the op is not executed; absent if it is unchanged. A sleep, for example, notes when it began. */
      readonly kept?: OpGenerator;
    }
  /**
   * Nothing to do now. `until` guarantees that nothing changes before that time unless an event happens (Infinity: only an event
   * helps). Without it the generator is asked again every millisecond.
   */
  | { readonly kind: 'pending'; readonly rest: OpGenerator; readonly until?: number }
  /** Final: the generator is not asked again. */
  | { readonly kind: 'exhausted' };

export interface OpGenerator {
  next(context: Context): Next;
  /** Called for every invocation and completion on the threads of its context. */
  update(context: Context, event: Op): OpGenerator;
}

export type Wrapper = (generator: OpGenerator) => OpGenerator;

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
  /** By default the inner generator is updated. */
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
    const { update } = this.behaviour;
    return update === undefined
      ? this.around(this.inner.update(context, event))
      : update(this, context, event);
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
