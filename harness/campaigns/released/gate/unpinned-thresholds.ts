// Without a pin, a gate leaves out the additions that could make a correct store miss its thresholds, as `--at-most` does. Pure.

import type { AdditionName } from '../../../facts/additions.ts';
import type { Policy } from '../../gate/gate.ts';
import type { PlannedCase } from '../../gate/plan-tests.ts';

export function withinThresholds(
  test: PlannedCase,
  { leastAvailability, longestRecoveryMs }: Policy,
): PlannedCase {
  let fitted = test;
  if (leastAvailability !== undefined && test.missingPin?.hasAdapter)
    fitted = replacing(fitted, 'write-once-keys', ['witness-key'], ['--faultline', '0.6']);
  if ((leastAvailability ?? longestRecoveryMs) !== undefined)
    fitted = replacing(fitted, 'failover', [], ['--failover-timeout', '0s']);
  return fitted;
}

/** Adds the flag that replaces this addition, unless the user has set it. */
function replacing(
  test: PlannedCase,
  name: AdditionName,
  replacements: readonly AdditionName[],
  [flag, value]: readonly [string, string],
): PlannedCase {
  const { missingPin, additions = [], words } = test;
  if (missingPin === undefined || !additions.includes(name) || words.includes(flag)) return test;
  return {
    ...test,
    words: words.toSpliced(words.lastIndexOf('--seed'), 0, flag, value),
    additions: additions.flatMap((each) => (each === name ? replacements : each)),
    missingPin: { ...missingPin, missed: [name, ...missingPin.missed] },
  };
}
