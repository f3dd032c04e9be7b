// For faults with a fixed sequence of steps: repeats a step that was skipped, for example because another fault held its node.

import { evidenceIn } from '../../checkers/faults/fault-record.ts';
import type { Call, Op } from '../../checkers/history/operation.ts';
import { exhausted, type OpGenerator, pending, rewrap, type Wrapper } from '../generator/generator.ts';
import { isSkipped, retryDelayNanos } from './fault-schedule.ts';

/** Enough to outlast any other fault. A node that stays down must not block the remaining steps. */
const maxRetries = 8;

interface State {
  readonly retries: number;
  /** The skipped call, and when to repeat it. */
  readonly retry?: { readonly call: Call; readonly due: number };
}

/** `fs` are the calls to repeat. They take no value, and are not repeated if their evidence has `done: true`. */
export function retrySkipped(fs: readonly string[], intervalMs: number): Wrapper {
  const wrap = (inner: OpGenerator, state: State): OpGenerator => {
    const { retries, retry } = state;
    const self: OpGenerator = {
      next(context) {
        if (retry === undefined) return rewrap(inner.next(context), (rest) => wrap(rest, state));
        if (!context.threads.includes('nemesis')) return exhausted;
        if (!context.free.includes('nemesis')) return pending(self, Infinity);
        if (context.time < retry.due) return pending(self, retry.due);
        const op = { time: retry.due, thread: 'nemesis', call: retry.call } as const;
        return { kind: 'op', op, rest: wrap(inner, { retries }) };
      },
      update(context, event) {
        const updated = inner.update(context, event);
        if (event.process !== 'nemesis' || event.type === 'invoke' || !fs.includes(event.f))
          return updated === inner ? self : wrap(updated, state);
        if (!isWorthRetrying(event) || retries === maxRetries) return wrap(updated, { retries: 0 });
        const due = event.time + retryDelayNanos(intervalMs);
        return wrap(updated, { retries: retries + 1, retry: { call: { f: event.f }, due } });
      },
    };
    return self;
  };
  return (generator) => wrap(generator, { retries: 0 });
}

function isWorthRetrying(event: Op): boolean {
  return isSkipped(event) && evidenceIn(event.value).done !== true;
}
