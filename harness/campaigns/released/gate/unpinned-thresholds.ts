// Without a pin, a gate's thresholds count the outage of the first failover, so a gate with thresholds leaves it out. Pure.

import type { Policy } from '../../gate/gate.ts';
import type { PlannedCase } from '../../gate/plan-tests.ts';

const flag = '--failover-timeout';

export function withinThresholds(
  test: PlannedCase,
  { leastAvailability, longestRecoveryMs }: Policy,
): PlannedCase {
  const { missingPin, additions = [], words } = test;
  const hasDefaultFailover = additions.includes('failover') && !words.includes(flag);
  if (!missingPin || !hasDefaultFailover || (leastAvailability ?? longestRecoveryMs) === undefined)
    return test;
  return {
    ...test,
    words: words.toSpliced(words.lastIndexOf('--seed'), 0, flag, '0s'),
    additions: additions.filter((name) => name !== 'failover'),
    missingPin: { ...missingPin, missed: ['failover', ...missingPin.missed] },
  };
}
