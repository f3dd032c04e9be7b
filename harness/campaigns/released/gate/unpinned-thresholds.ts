// Without a pin, a gate's thresholds count the outage of the first failover, so a gate with thresholds leaves it out. Pure.

import type { Policy, TestCase } from '../../gate/gate.ts';

const flag = '--failover-timeout';

export function withinThresholds(test: TestCase, { leastAvailability, longestRecoveryMs }: Policy): TestCase {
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
