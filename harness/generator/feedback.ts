// Generators that react to the outcomes of their calls.

import type { Op, Process } from '../../checkers/history/operation.ts';
import {
  type Context,
  exhausted,
  type Next,
  type OpGenerator,
  pending,
  type Wrapper,
  wrapper,
} from './generator.ts';
import { none } from './sources.ts';

const noneOpen: readonly Process[] = [];

/** Runs until one of its calls completes in a way that matches. Other threads may still have calls in flight; see `eachThread`. */
export function until(isLast: (completion: Op) => boolean): Wrapper {
  return wrapper(noneOpen, {
    next(self, context) {
      const next = self.inner.next(context);
      return self.pass(next, [...self.state, ...callerOf(next, context)]);
    },
    update(self, context, event) {
      const open = self.state;
      if (event.type !== 'invoke' && open.includes(event.process) && isLast(event)) return none;
      return self.around(self.inner.update(context, event), stillOpen(open, event));
    },
  });
}

export const untilOk: Wrapper = until(({ type }) => type === 'ok');

function callerOf(next: Next, context: Context): readonly Process[] {
  return next.kind === 'op' ? [context.processOf(next.op.thread)] : [];
}

function stillOpen(open: readonly Process[], event: Op): readonly Process[] {
  return event.type === 'invoke' ? open : open.filter((process) => process !== event.process);
}

/** At most `count` calls are in flight at a time. */
export function concurrencyLimit(count: number): Wrapper {
  return wrapper(noneOpen, {
    next(self, context) {
      if (self.state.length >= count) return pending(self, Infinity);
      const next = self.inner.next(context);
      return self.pass(next, [...self.state, ...callerOf(next, context)]);
    },
    track: stillOpen,
  });
}

/**
 * Ends before a call would need more than `count` processes. Each `info` retires a process, so this bounds the number of
 * indeterminate calls, which drives the cost of checking a key.
 */
export function processLimit(count: number): Wrapper {
  return wrapper<ReadonlySet<Process>>(new Set(), {
    next(self, context) {
      const next = self.inner.next(context);
      if (next.kind !== 'op') return self.pass(next);
      const caller = context.processOf(next.op.thread);
      if (self.state.has(caller)) return self.pass(next);
      return self.state.size >= count ? exhausted : self.pass(next, new Set([...self.state, caller]));
    },
  });
}

/** After each event, `react` may replace the updated generator. */
export function onUpdate(
  react: (generator: OpGenerator, context: Context, event: Op) => OpGenerator,
): Wrapper {
  return wrapper(undefined, {
    next: (self, context) => self.pass(self.inner.next(context)),
    update: (self, context, event) => self.around(react(self.inner.update(context, event), context, event)),
  });
}
