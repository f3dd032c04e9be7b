// Ends a run that --fail-fast stops at a missed write: heals the faults and reads the key again, to tell a lost write from a stale read.

import type { Op } from '../../checkers/history/operation.ts';
import { type OpGenerator, type Wrapper, wrapper } from './generator/generator.ts';

/** `look` returns the rest of the run once there is such a violation. A run in its final phase goes on as planned. Needs all events. */
export function switchingTo(look: () => OpGenerator | undefined): Wrapper {
  return wrapper(undefined, {
    next: (self, context) => look()?.next(context) ?? self.pass(self.inner.next(context)),
    update(self, context, event) {
      const inner = self.inner.update(context, event);
      return beginsFinalPhase(event) ? inner : self.around(inner);
    },
  });
}

function beginsFinalPhase({ process, f, value }: Op): boolean {
  return process === 'nemesis' && f === 'phase' && value === 'final';
}
