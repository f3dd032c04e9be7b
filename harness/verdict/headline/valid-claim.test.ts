import { expect, it } from 'vitest';
import type { PlanSummary } from '../../facts/plan-summary.ts';
import { validClaim } from './valid-claim.ts';

const plan = { system: { name: 'my-store' } } as PlanSummary;
const valid = { validity: 'valid', summary: 'fine' } as const;

function claimOf(applied: Record<string, number>, own: object = { claim: 'is linearizable' }): string {
  const faults = Object.fromEntries(
    Object.entries(applied).map(([name, count]) => [name, { applied: count }]),
  );
  return validClaim(plan, {
    ...valid,
    parts: { set: { ...valid, ...own }, coverage: { ...valid, details: { faults } } },
  });
}

it.each([
  [{}, 'without faults'],
  [{ partition: 3, pause: 0, kill: 1 }, 'under 3 partitions and 1 kill'],
  [{ power: 2, 'slow-disk': 1 }, 'under 2 power losses and 1 slow-disk fault'],
  [{ partition: 1, pause: 2, kill: 3, power: 4, clock: 5 }, 'under 15 faults of 5 kinds'],
])('counts the faults that took effect: %j', (applied, text) => {
  expect(claimOf(applied)).toBe(`my-store is linearizable ${text}`);
});

it('names a check that makes no claim of its own', () => {
  expect(claimOf({}, {})).toBe('my-store passed the check "set" without faults');
});

it('says what the test allowed', () => {
  expect(validClaim({ ...plan, allow: ['lost', 'stale'] }, valid)).toMatch(/, with --allow lost,stale$/);
});
