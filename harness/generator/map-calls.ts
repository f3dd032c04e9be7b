import type { Call } from '../../checkers/history/operation.ts';
import { type Wrapper, wrapper } from './generator.ts';

/** Changes each call. */
export function map(change: (call: Call) => Call): Wrapper {
  return wrapper(undefined, {
    next(self, context) {
      const next = self.inner.next(context);
      if (next.kind !== 'op') return self.pass(next);
      return self.pass(next, undefined, { ...next.op, call: change(next.op.call) });
    },
  });
}

/** The test is considered stuck once a filter drops this many consecutive calls. */
const MAX_SKIPPED = 100_000;

/** Drops calls for which `wanted` is false. Throws if an endless generator has no other calls. */
export function filter(wanted: (call: Call) => boolean): Wrapper {
  return wrapper(undefined, {
    next(self, context) {
      let current = self.inner;
      for (let i = 0; i < MAX_SKIPPED; i++) {
        const next = current.next(context);
        if (next.kind !== 'op' || wanted(next.op.call)) return self.pass(next);
        current = next.rest;
      }
      throw new Error(`filter: rejected ${MAX_SKIPPED} calls in a row`);
    },
  });
}
