import { expect, it } from 'vitest';
import { type TestConfig, withDefaults } from '../config/test-config.ts';
import { failoverTimeoutOf } from './failover-timeout.ts';

it.each<[Partial<TestConfig>, number]>([
  [{ timeLimitMs: 20_000 }, 20_000],
  [{ timeLimitMs: 15_000 }, 15_000],
  [{ faultCalls: '[]' }, 0],
  [{ timeLimitMs: 600_000 }, 20_000],
  [{ timeLimitMs: 10_000 }, 0],
  [{ nemesisIntervalMs: 5_000 }, 0],
  [{ atMost: 'failed=10%' }, 0],
  [{ workload: 'actions' }, 0],
  [{ failoverTimeoutMs: 0 }, 0],
  [{ failoverTimeoutMs: 40_000, nemesisIntervalMs: 5_000 }, 40_000],
])('a test with %j waits %i ms for a failover', (config, ms) => {
  expect(failoverTimeoutOf(withDefaults({ workload: 'register', ...config }), false)).toBe(ms);
});

it('the built-in register gets none', () => {
  expect(failoverTimeoutOf(withDefaults({ workload: 'register' }), true)).toBe(0);
});
