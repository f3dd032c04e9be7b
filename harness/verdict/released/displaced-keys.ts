// Version 0.7.0 added its write-once keys even to tests with thresholds, and made up for that. Its stored runs keep their verdicts.

import type { History } from '../../../checkers/history/history.ts';
import { isLaterWriteOnceKey, isWriteOnceKey } from '../../../checkers/objects/register/write-once-keys.ts';

/**
 * The keys that a store with a quota may have refused because of the write-once keys: it refused a write to them after it had accepted its last
 * new key. Each key that was written once can have taken the place of one.
 */
export function displacedKeys(history: History): ReadonlySet<string | undefined> {
  const accepted = new Set<string | undefined>();
  const refused = new Set<string | undefined>();
  for (let index = 0; index < history.length; index++) {
    const [type, key] = [history.type(index), history.key(index)];
    if (history.f(index) !== 'write' || accepted.has(key)) continue;
    if (type === 'ok') {
      accepted.add(key);
      refused.clear();
    } else if (type === 'fail') refused.add(key);
  }
  // A store that is full refuses these keys too.
  if (![...refused].some(isLaterWriteOnceKey)) return new Set();
  const taken = [...accepted].filter(isLaterWriteOnceKey).length;
  return new Set([...refused].filter((key) => !isWriteOnceKey(key)).slice(0, taken));
}
