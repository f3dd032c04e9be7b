// Marks the calls that clients make during the first failover, and until the store has got over it.

import { addedField } from '../../../checkers/history/added-calls.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import { type Context, type Thread, type Wrapper, wrapper } from '../generator/generator.ts';
import { marked } from '../generator/marks.ts';

interface Disturbance {
  /** The failover's partition is active, or is being healed. */
  readonly isCut: boolean;
  /** The clients that have had no success since its heal. */
  readonly unserved: readonly Thread[];
}

const undisturbed: Disturbance = { isCut: false, unserved: [] };

/** The marks end once every client has been served again, or when the test's own faults begin. Needs the events of all threads. */
export const markingFailover: Wrapper = wrapper(undisturbed, {
  next(self, context) {
    const next = self.pass(self.inner.next(context));
    return self.state.unserved.length > 0 ? marked(next, 'failover') : next;
  },
  update: (self, context, event) =>
    self.around(self.inner.update(context, event), disturbanceAfter(self.state, event, context)),
});

function disturbanceAfter(state: Disturbance, { process, type, f, ext }: Op, context: Context): Disturbance {
  const { isCut, unserved } = state;
  if (process !== 'nemesis') {
    if (isCut || type !== 'ok' || unserved.length === 0) return state;
    return { isCut, unserved: unserved.filter((thread) => thread !== context.threadOf(process)) };
  }
  if (type !== 'invoke') return f === 'stop-partition' ? { isCut: false, unserved } : state;
  if (ext?.[addedField] !== 'failover') return undisturbed;
  return { isCut: true, unserved: context.threads.filter((thread) => thread !== 'nemesis') };
}
