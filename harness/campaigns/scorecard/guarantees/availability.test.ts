import { expect, it } from 'vitest';
import type { ExperimentResult, Round } from '../scorecard.ts';
import { availability } from './availability.ts';
import { tolerateOverload } from './conclusions.ts';

const speed = { perSecond: 100, p50Ms: 1, p99Ms: 1 };
const round: Round = {
  fault: 'kill',
  target: 'one',
  hasMajority: true,
  hitLeader: true,
  hitMajority: false,
  healthy: speed,
  faulty: speed,
  interruptionMs: 300,
  recoveredMs: 400,
  repair: {},
  withoutMajority: 0,
};
const outage: Round = { ...round, hasMajority: false, faulty: { perSecond: 0 } };
const { recoveredMs: _, ...stuck } = round;

it.each([
  ['held', 'a run found a violation', 'violation', [round, outage]],
  [
    'not-shown',
    'operations succeeded without a majority',
    'violation',
    [round, { ...outage, withoutMajority: 3 }],
  ],
  ['broken', 'the rate did not come back', 'valid', [round, stuck, outage]],
] as const)('is %s if %s', (standing, _reason, conclusion, rounds) => {
  const result: ExperimentResult = {
    name: 'availability-kill',
    conclusion,
    sentence: '',
    reason: '',
    rounds,
  };
  expect(availability.assess([result]).standing).toBe(standing);
});

it('shows nothing about a bound that an overloaded machine has broken', () => {
  const result: ExperimentResult = {
    name: 'availability-kill',
    conclusion: 'valid',
    sentence: '',
    reason: '',
    rounds: [stuck, outage],
    overload: 'this machine is overloaded',
  };
  expect(tolerateOverload(availability).assess([result])).toMatchObject({
    standing: 'not-shown',
    sentence: expect.stringMatching(/^this machine is overloaded, and in 1 of 1 round/),
  });
});
