// Trial lines and campaigns for tests.

import { type Campaign, campaignFormat, concludeCampaign } from './campaign.ts';
import { Tally } from './tally.ts';
import type { CampaignPlan, TrialLine } from './trial-line.ts';

export const plan: CampaignPlan = {
  system: 'my-store',
  environment: 'sim',
  seeds: '1..',
  minTrials: 1,
  id: 'campaign',
  flags: {},
  goals: [],
  space: { faults: ['kill', 'pause', 'clock'], workloads: ['register'] },
};

export function validTrial(seed: number, changes: Partial<TrialLine> = {}): TrialLine {
  const drawn = { workload: 'register', faults: ['kill'], atMs: seed * 1_000 };
  return { seed, digest: `d${seed}`, simulatedMs: 20_000, events: 1, isUnknown: false, ...drawn, ...changes };
}

export function invalidTrial(seed: number, signature: string, changes: Partial<TrialLine> = {}): TrialLine {
  const sentence = `${signature} with seed ${seed}`;
  return validTrial(seed, {
    finding: { kind: 'violation', summary: sentence },
    violations: [{ signature, sentence }],
    operations: 100,
    run: `runs/seed-${seed}`,
    ...changes,
  });
}

export function campaignOf(lines: readonly TrialLine[], changes: Partial<Campaign> = {}): Campaign {
  const tally = new Tally();
  for (const line of lines) tally.add(line);
  return concludeCampaign({
    format: campaignFormat,
    startedAt: '2026-01-02T03:04:05.000Z',
    plan,
    ended: 'finished',
    missing: [],
    notes: [],
    elapsedMs: 1_000 * (lines.length + 1),
    ...tally.totals(plan.space),
    ...changes,
  });
}
