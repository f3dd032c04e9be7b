import { expect, test } from 'vitest';
import { withoutSchedule } from '../config/saved-config.ts';
import { withRecordedStop } from './recorded-stop.ts';

const plain = { workload: 'register', system: './store.mjs' };
const config = { ...plain, failFast: true };

test('a run of 0.8.0 is repeated without the stop, which its saved finding does not mention', () => {
  const repeated = withRecordedStop(config, { declaresRaft: true, additions: ['last-look'] });
  expect(repeated).toEqual({ ...config, without: ['raft-stop'] });
  expect(withoutSchedule(repeated)).toEqual(plain);
});

test('other runs keep their tests', () => {
  expect(withRecordedStop(config, { declaresRaft: true, additions: ['raft-stop'] })).toBe(config);
  expect(withRecordedStop(config, {})).toBe(config);
  expect(withRecordedStop(plain, { declaresRaft: true })).toBe(plain);
});
