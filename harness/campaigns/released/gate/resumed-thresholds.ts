// Keeps a resumed gate of a released version within its thresholds, as planning does for a new one.

import { isSystemFile } from '../../../plan/user-files/system-file.ts';
import type { Policy, TestCase } from '../../gate/gate.ts';

/** Leaves out the write-once keys, which could fill a quota. A test that a released version planned lists no additions. */
export function resumedWithinThresholds(test: TestCase, { leastAvailability }: Policy): TestCase {
  const { additions, finding, words } = test;
  if (leastAvailability === undefined || (additions ?? finding) !== undefined) return test;
  const hasAdapter = words.some((word, i) => word === '--system' && isSystemFile(words[i + 1]));
  return hasAdapter ? { ...test, words: [...words, '--faultline', '0.6'] } : test;
}
