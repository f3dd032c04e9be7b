import { expect, it } from 'vitest';
import type { Campaign } from './known-bugs.ts';
import type { CampaignResult } from './run-campaign.ts';
import { campaignRows, totalRows } from './summarize.ts';

const campaign: Campaign = {
  name: 'store',
  package: { from: 'debian', name: 'store', version: '1' },
  system: [],
  bugs: [0, 1, 2].map((number) => ({ number, about: 'a bug', matches: () => false })),
};

/** The CPU seconds until each bug; 0 if it was missed. */
function result(...seconds: readonly number[]): CampaignResult {
  const sightings = seconds.map(
    (each, bug) => [bug, { seed: 1, cpuMs: 1_000 * each, run: undefined }] as const,
  );
  return {
    calls: 0,
    trials: 1,
    cpuMs: 0,
    others: [],
    found: new Map(sightings.filter(([, { cpuMs }]) => cpuMs > 0)),
  };
}

it('compares medians, in which a miss is the longest time, for the bugs that both builds find', () => {
  const own = [result(10, 5, 0), result(0, 5, 1), result(20, 5, 0)];
  const reference = [result(80, 5, 9), result(70, 5, 9), result(90, 5, 9)];
  expect(campaignRows({ campaign, own, reference })[1]).toMatch(
    /found in 2 of 3, median 20 s; reference: in 3 of 3, median 80 s$/,
  );
  expect(totalRows([{ campaign, own, reference }])).toEqual([
    'Found 2 of 3. The reference found 3.',
    expect.stringContaining('the 2 that both found: 0.50 times'),
  ]);
  expect(totalRows([{ campaign, own, reference: [] }])).toEqual(['Found 2 of 3.']);
});
