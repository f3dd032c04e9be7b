import { expect, it } from 'vitest';
import { testCase } from './gate.fixture.ts';
import { requiredOfCampaign } from './requirements.ts';

it('leaves to the campaign the required faults and workloads that no test has', () => {
  const cells = [{ ...testCase('a'), workload: 'register', faults: ['kill'] }];
  const policy = { requiredFaults: ['kill', 'pause'], requiredWorkloads: ['register', 'set'] };
  expect(requiredOfCampaign({ policy, cells })).toEqual(['pause', 'workload=set']);
});
