// Generators that create calls. Each call goes to the first free thread, which is a random one (see Context).

import type { Call, Op, Process } from '../../checkers/history/operation.ts';
import { type Context, exhausted, type Next, type OpGenerator, pending } from './generator.ts';

export const none: OpGenerator = { next: () => exhausted, update: () => none };

/**
 * The calls that `make` returns for 0, 1, 2 … until it returns undefined. `make` must be pure: the same number and context give
 * the same call. The call goes to `context.free[0]`.
 */
export function fromFunction(make: (n: number, context: Context) => Call | undefined): OpGenerator {
  return fromNth(make, 0);
}

function fromNth(make: (n: number, context: Context) => Call | undefined, n: number): OpGenerator {
  const self: OpGenerator = {
    next(context): Next {
      const call = make(n, context);
      if (call === undefined) return exhausted;
      const thread = context.free[0];
      if (thread === undefined) return pending(self, Infinity);
      return { kind: 'op', op: { time: context.time, thread, call }, rest: fromNth(make, n + 1) };
    },
    update: () => self,
  };
  return self;
}

interface Steps<State> {
  /**
   * Returns undefined if there are no more calls. `time` is the earliest start (default: now), and `after` is the next
   * state (default: unchanged).
   */
  readonly next: (
    state: State,
    process: Process,
  ) => { readonly call: Call; readonly time?: number; readonly after?: State } | undefined;
  readonly update?: (state: State, event: Op, context: Context) => State;
}

/** A stateful generator, whose state is updated by its calls and by events. */
export function fromState<State>(state: State, steps: Steps<State>): OpGenerator {
  const having = (changed: State) => (changed === state ? self : fromState(changed, steps));
  const self: OpGenerator = {
    next({ free: [thread], processOf, time: now }) {
      if (thread === undefined) return pending(self, Infinity);
      const step = steps.next(state, processOf(thread));
      if (step === undefined) return exhausted;
      const { call, time = now, after = state } = step;
      return { kind: 'op', op: { time, thread, call }, rest: having(after) };
    },
    update: (context, event) => (steps.update ? having(steps.update(state, event, context)) : self),
  };
  return self;
}

/** Repeats the same call, either forever or `times` times. */
export function repeat(call: Call, times = Infinity): OpGenerator {
  return fromFunction((n) => (n < times ? call : undefined));
}

/** Each call once, in order. */
export function sequence(calls: Iterable<Call>): OpGenerator {
  const list = [...calls];
  return fromFunction((n) => list[n]);
}

/** Makes its generator when it is first asked for a call. */
export function deferred(make: (time: number) => OpGenerator): OpGenerator {
  const self: OpGenerator = {
    next(context) {
      const made = make(context.time);
      const next = made.next(context);
      return next.kind === 'op' ? { ...next, kept: next.kept ?? made } : next;
    },
    update: () => self,
  };
  return self;
}
