// A trial times its faults from its start, and checks liveness in its own last phase, in which a minority stays broken. So it has
// none of the calls and waits that Faultline adds to a test, and does not wait for every node to come back.

import type { TestPlan } from '../../../../controller/state/test-plan.ts';
import { additionNames, additions } from '../../../../plan/additions/table.ts';
import type { TestConfig } from '../../../../plan/config/test-config.ts';
import { planTest } from '../../../../plan/plan-test.ts';

const optionalAdditions = additionNames.filter((name) => additions[name].limitedBy === undefined);

/** Throws UsageError for a config that cannot be run. */
export function planWithoutAdditions(config: TestConfig): TestPlan {
  const whole = planTest({ ...config, without: optionalAdditions });
  const { recovery: _recovery, returnTimeoutMs: _returnTimeoutMs, ...plan } = whole;
  const {
    turnedOff: _turnedOff,
    lapCalls: _lapCalls,
    recoveryTimeoutMs: _timeoutMs,
    ...summary
  } = plan.summary;
  const goals = summary.goals.filter(({ kind }) => kind !== 'node');
  return { ...plan, summary: { ...summary, additions: [], goals } };
}
