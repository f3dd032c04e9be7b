// Marks the calls that clients make during the first failover, and until the store has got over it.

import { failoverGraceNanos, healsFailover } from '../../../checkers/faults/first-failover.ts';
import { addedField } from '../../../checkers/history/added-calls.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import { type Context, type Thread, type Wrapper, wrapper } from '../../generator/generator.ts';
import { marked } from '../../generator/marks.ts';

interface Disturbance {
  /** Infinity until the failover's partition is healed. */
  readonly until: number;
  /** The clients that have had no success since that heal. */
  readonly unserved: readonly Thread[];
}

const undisturbed: Disturbance = { until: 0, unserved: [] };

/** A client's marks end when it is served again, when the grace period ends, or when the test's own faults begin. Needs the events of all threads. */
export const markingFailover: Wrapper = wrapper(undisturbed, {
  next(self, context) {
    const { until, unserved } = self.state;
    const next = self.pass(self.inner.next(context));
    const isDisturbed = next.kind === 'op' && context.time < until && unserved.includes(next.op.thread);
    return isDisturbed ? marked(next, 'failover') : next;
  },
  track: disturbanceAfter,
});

function disturbanceAfter(
  state: Disturbance,
  { process, type, f, time, ext }: Op,
  context: Context,
): Disturbance {
  const { until, unserved } = state;
  if (process !== 'nemesis') {
    if (until === Infinity || type !== 'ok' || unserved.length === 0) return state;
    return { until, unserved: unserved.filter((thread) => thread !== context.threadOf(process)) };
  }
  if (type !== 'invoke') return healsFailover(f) ? { until: time + failoverGraceNanos, unserved } : state;
  if (ext?.[addedField] !== 'failover') return undisturbed;
  return { until: Infinity, unserved: context.threads.filter((thread) => thread !== 'nemesis') };
}
