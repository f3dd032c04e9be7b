// Deletes among the other calls on a key. A cache that keeps a deleted value, a delete that takes no lock, or a `cas` that compares
// with a tombstone shows only if calls come before, during and after a delete.

import type { Stream } from '../harness/core/random.ts';
import { type Wrapper, wrapper } from '../harness/generator/generator.ts';
import { marked } from '../harness/generator/marks.ts';

/** Rare enough that most calls find a value, and frequent enough that two deletes meet. */
const deleteShare = 1 / 8;

/** A delete can overlap another change only if two clients change its key, also on a single node. */
export const minWritersPerKey = 2;

/** Deletes make more compare-and-sets fail, so that a short warm-up or recovery could have no successful one. It waits this long for one. */
export const casSuccessTimeoutMs = 10_000;

/** Turns some changes of one key into deletes. The writers still expect its last value, so their next `cas` meets an absent key. */
export function withMixedDeletes(stream: Stream): Wrapper {
  return wrapper<number>(0, {
    next(self, context) {
      const changes = self.state;
      const next = self.inner.next(context);
      if (next.kind !== 'op' || stream.draw(changes) >= deleteShare) return self.pass(next, changes + 1);
      return marked(self.pass(next, changes + 1, { ...next.op, call: { f: 'delete' } }), 'deletes');
    },
  });
}
