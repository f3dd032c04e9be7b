// Ends a run that --fail-fast stops at a missed write: heals the faults and reads the key again, to tell a lost write from a stale read.

import type { Op } from '../../../checkers/history/operation.ts';
import { type OpGenerator, type Wrapper, wrapper } from '../../generator/generator.ts';

/** The live check lags behind, so the keys that were read last may have violations that only the final check finds. */
const maxRecentKeys = 6;

/**
 * Once `doubtedKey` has a result, `lookAt` replaces the rest of the run. A run in its final phase goes on as planned. Needs all
 * events.
 */
export function withLastLook(
  doubtedKey: () => string | undefined,
  lookAt: (keys: readonly string[]) => OpGenerator,
): Wrapper {
  return wrapper<readonly string[]>([], {
    next(self, context) {
      const key = doubtedKey();
      if (key === undefined) return self.pass(self.inner.next(context));
      return lookAt([...new Set([key, ...self.state])]).next(context);
    },
    update(self, context, event) {
      const inner = self.inner.update(context, event);
      return beginsFinalPhase(event) ? inner : self.around(inner, recentKeys(self.state, event));
    },
  });
}

function recentKeys(keys: readonly string[], { type, f, key }: Op): readonly string[] {
  if (type !== 'ok' || f !== 'read' || key === undefined || key === keys[0]) return keys;
  return [key, ...keys.filter((other) => other !== key)].slice(0, maxRecentKeys);
}

function beginsFinalPhase({ process, f, value }: Op): boolean {
  return process === 'nemesis' && f === 'phase' && value === 'final';
}
