import { expect, it } from 'vitest';
import type { TestConfig } from '../config/test-config.ts';
import { planTest } from '../plan-test.ts';

const plan = (nemesis: string, more: Partial<TestConfig> = {}) =>
  planTest({
    workload: 'register',
    environment: 'sim',
    system: 'etcd',
    nemesis: nemesis.split(','),
    ...more,
  });

it('gives a storm that is named alone the usual faults, and no others otherwise', () => {
  expect(plan('storm').faults).toEqual(['storm', 'partition', 'pause', 'kill']);
  expect(plan('storm,pause').faults).toEqual(['storm', 'pause']);
});

it.each<[string, Partial<TestConfig>, RegExp]>([
  ['storm,kill:n1,delay', {}, /nothing to strike with/],
  ['storm:n1,kill', {}, /can only be a role/],
  ['storm,kill,corrupt', {}, /corrupt destroys/],
  ['storm', { maxOutageMs: 20_000 }, /--max-outage is not possible/],
  ['storm', { nodes: 2 }, /at least three nodes/],
])('refuses %s with %j', (nemesis, more, message) => {
  expect(() => plan(nemesis, more)).toThrow(message);
});
