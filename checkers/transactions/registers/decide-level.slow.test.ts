import { expect, it } from 'vitest';
import { checkTransactions } from '../transactional.ts';
import { snapshotStore } from './snapshot-store.fixture.ts';

it('proves snapshot isolation for thousands of transactions of many clients', () => {
  const { verdicts } = checkTransactions(snapshotStore(10_000, 100, 1), 'snapshot-isolation');
  expect(verdicts.strongest).toEqual(['strong-snapshot-isolation']);
  expect(verdicts.get('serializable')).toBe('broken');
});
