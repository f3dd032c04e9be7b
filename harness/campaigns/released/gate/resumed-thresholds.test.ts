import { expect, it } from 'vitest';
import type { Policy, TestCase } from '../../gate/gate.ts';
import { resumedWithinThresholds } from './resumed-thresholds.ts';

const limited = { leastAvailability: 0.9 };

it.each<[string, Partial<TestCase>, Policy, readonly string[]]>([
  ['a released plan with a threshold', {}, limited, ['--faultline', '0.6']],
  ['a gate without a threshold', {}, {}, []],
  ['a current plan', { additions: [] }, limited, []],
  ['a finding', { finding: { name: 'lost', failedOn: '2026-12-31' } }, limited, []],
  ['a bundled system', { words: ['test', '--system', 'etcd'] }, limited, []],
])('the flags that resuming adds for %s', (_, members, policy, flags) => {
  const test = { words: ['test', '--system', './store.mjs'], ...members } as TestCase;
  expect(resumedWithinThresholds(test, policy).words).toEqual([...test.words, ...flags]);
});
