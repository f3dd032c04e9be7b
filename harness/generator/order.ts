// Combinators for sequencing and limiting generators.

import { exhausted, type OpGenerator, pending, rewrap, Wrapped, type Wrapper, wrapper } from './generator.ts';
import { none } from './sources.ts';

/** Runs generators in sequence without waiting: one generator's last calls may be in flight when the next begins. */
export function concat(...generators: readonly OpGenerator[]): OpGenerator {
  const [first, ...others] = generators;
  return first === undefined ? none : sequenceOf(first, others);
}

function sequenceOf(first: OpGenerator, later: readonly OpGenerator[]): OpGenerator {
  return new Wrapped(first, later, {
    next(self, context) {
      const next = self.inner.next(context);
      // The last generator needs no wrapper, so a sequence that ends with another does not grow deeper.
      if (self.state.length === 0 && next.kind === 'pending') return next;
      const [second, ...others] = next.kind === 'exhausted' ? self.state : [];
      return second === undefined ? self.pass(next) : self.around(second, others).next(context);
    },
  });
}

/** Begins when all threads of its context are idle. */
export const synchronize: Wrapper = wrapper(undefined, {
  next: (self, context) =>
    context.free.length === context.threads.length ? self.inner.next(context) : pending(self, Infinity),
});

/** One generator after the other; each begins when all threads are idle. Does not wait for the calls of the last one. */
export function phases(...generators: readonly OpGenerator[]): OpGenerator {
  return concat(...generators.map(synchronize));
}

/** Like `phases` with two generators, but the last one also gets the events of the first. */
export function informed(first: OpGenerator, last: OpGenerator): OpGenerator {
  return new Wrapped(first, last, {
    next(self, context) {
      const next = self.inner.next(context);
      return next.kind === 'exhausted' ? synchronize(self.state).next(context) : self.pass(next);
    },
    update: (self, context, event) =>
      self.around(self.inner.update(context, event), self.state.update(context, event)),
  });
}

/** At most `count` calls. */
export function limit(count: number): Wrapper {
  return wrapper(count, {
    next: (self, context) =>
      self.state <= 0 ? exhausted : self.pass(self.inner.next(context), self.state - 1),
  });
}

export const once: Wrapper = limit(1);

/** Restarts when exhausted, either forever or `times` times in total. */
export function cycle(times = Infinity): Wrapper {
  if (times <= 0) return () => none;
  return (original) =>
    new Wrapped(original, times, {
      next(self, context) {
        const next = self.inner.next(context);
        if (next.kind !== 'exhausted' || self.state <= 1) return self.pass(next);
        // If the original is exhausted from the start, so is the cycle: it would loop forever.
        return self.around(original, self.state - 1).pass(original.next(context));
      },
    });
}

/**
 * Alternates strictly between the generators, so that pairs such as start and stop stay together. Exhausted as soon as the
 * current one is.
 */
export function flipFlop(...generators: readonly OpGenerator[]): OpGenerator {
  return generators.length === 0 ? none : alternating(generators, 0);
}

function alternating(generators: readonly OpGenerator[], turn: number): OpGenerator {
  const self: OpGenerator = {
    next: (context) =>
      rewrap(
        generators[turn]?.next(context) ?? exhausted,
        (kept) => alternating(generators.with(turn, kept), turn),
        (rest) => alternating(generators.with(turn, rest), (turn + 1) % generators.length),
      ),
    update(context, event) {
      const updated = generators.map((generator) => generator.update(context, event));
      return updated.every((generator, i) => generator === generators[i]) ? self : alternating(updated, turn);
    },
  };
  return self;
}
