import { expect, it } from 'vitest';
import type { ExperimentResult, Round } from '../scorecard.ts';
import { slowMinority } from './slow-minority.ts';

/** Ratios of the median latency and of the 99th percentile in each round. */
function checked(medians: readonly number[], percentiles: readonly number[]) {
  const healthy = { perSecond: 1_000, p50Ms: 1, p99Ms: 1 };
  const rounds = medians.map((p50Ms, i) => {
    const faulty = { perSecond: 1_000, p50Ms, p99Ms: percentiles[i] };
    return { fault: 'slow', hitLeader: false, healthy, faulty } as unknown as Round;
  });
  const result: ExperimentResult = {
    name: 'slow-minority-slow',
    conclusion: 'valid',
    sentence: '',
    reason: '',
    rounds,
  };
  return slowMinority.assess([result]).standing;
}

const calm = [1, 1.1, 1, 1.1, 1];

it.each([
  ['held', calm, calm],
  ['broken', [1.6, 12.8, 12.1, 1.8, 1.1], calm],
  ['not-shown', calm, [2, 1.6, 1.5, 1.3, 1.9]],
  ['broken', calm, [4, 4.4, 5.3, 4.8, 4.5]],
])('is %s with these ratios: %j, %j', (standing, medians, percentiles) => {
  expect(checked(medians, percentiles)).toBe(standing);
});

it.each([
  ['under the fault', { perSecond: 1_000, p50Ms: 1, p99Ms: 1 }],
  ['since the fault before', { perSecond: 0 }],
])('is broken if nothing succeeds in most rounds %s', (_, healthyLater) => {
  const steady = { perSecond: 1_000, p50Ms: 1, p99Ms: 1 };
  const rounds = [steady, healthyLater, healthyLater, healthyLater, healthyLater].map((healthy, i) => ({
    fault: 'slow',
    hitLeader: false,
    interruptionMs: i === 0 ? 2 : 2_000,
    healthy,
    faulty: i === 0 ? steady : { perSecond: 0 },
  })) as unknown as readonly Round[];
  const result: ExperimentResult = {
    name: 'slow-minority-slow',
    conclusion: 'valid',
    sentence: '',
    reason: '',
    rounds,
  };
  expect(slowMinority.assess([result]).standing).toBe('broken');
});

it('is broken if one of several faults slows the rest', () => {
  const speed = { perSecond: 1_000, p50Ms: 1, p99Ms: 1 };
  const resultWith = (name: string, faulty: Round['faulty'], count: number) => {
    const round = { fault: name, hitLeader: false, healthy: speed, faulty } as unknown as Round;
    return {
      name,
      conclusion: 'valid',
      sentence: '',
      reason: '',
      rounds: Array.from({ length: count }, () => round),
    } as const;
  };
  const results = [resultWith('slow-cpu', speed, 7), resultWith('slow', { ...speed, perSecond: 500 }, 3)];
  expect(slowMinority.assess(results).standing).toBe('broken');
});
