import { expect, it } from 'vitest';
import { gateOf, testCase } from './gate.fixture.ts';
import type { Gate, TestCase } from './gate.ts';
import { whyGateNeverValid } from './never-valid.ts';

const planned = (cells: readonly TestCase[], changes: Partial<Gate> = {}): Gate =>
  gateOf([], { cells, ...changes });
const policy = { requiredFaults: ['pause'], requiredWorkloads: ['set'], minAvailability: 0.9 };

it('names the requirements that neither a test nor the campaign can meet', () => {
  const gate = planned([testCase('a')], { policy });
  const [workload, fault] = ['workload set', 'fault pause'].map((text) => expect.stringContaining(text));
  expect(whyGateNeverValid(gate, undefined, false)).toEqual([workload, fault]);
  const search = { system: 'kv', environment: 'sim', space: { workloads: ['register'], faults: ['pause'] } };
  expect(whyGateNeverValid(gate, search, false)).toEqual([workload]);
});

it('counts the tests of other shards', () => {
  const tests = [testCase('a'), testCase('b', { workload: 'set', faults: ['pause'] })];
  expect(
    whyGateNeverValid(planned(tests, { policy, shard: { index: 1, count: 2 } }), undefined, false),
  ).toEqual([]);
});

it.each([
  ['local', 1],
  ['docker', 0],
  ['sim', 0],
])('a required image in %s gives %i reasons', (environment, count) => {
  const gate = planned([testCase('a', { environment })], { policy: { image: 'sha256:81551dadaee9' } });
  expect(whyGateNeverValid(gate, undefined, false)).toHaveLength(count);
});

it('names a test that is never valid, unless a budget may skip it', () => {
  const gate = planned([testCase('a'), testCase('b', { neverValid: ['too short'] })]);
  expect(whyGateNeverValid(gate, undefined, false)).toEqual(['test register: too short']);
  expect(whyGateNeverValid(gate, undefined, true)).toEqual([]);
});
