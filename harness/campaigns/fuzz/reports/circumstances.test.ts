import { expect, it } from 'vitest';
import { parseGateConfig } from '../../gate/gate-config.ts';
import { isAbout } from '../../runner/expected-violations.ts';
import type { ExpectedViolation } from '../../runner/policy.ts';
import { campaignOf, invalidTrial, plan } from '../campaign.fixture.ts';
import { Tally } from '../tally.ts';
import { campaignJunit, campaignSummary } from './formats.fixture.ts';

const lost = (seed: number, sync: string, fault: string) =>
  invalidTrial(seed, 'lost-write', { settings: [`sync=${sync}`], faults: [fault] });
const lines = [lost(1, 'lazy', 'power'), lost(2, 'lazy', 'power'), lost(3, 'always', 'disk-error')];
const entry = (more: Partial<ExpectedViolation>) => ({ reason: 'documented', until: '2030-01-01', ...more });

it('keeps and shows a run for each value of a setting', () => {
  const tally = new Tally();
  const saved = lines.map((line) => [tally.isExample(line), tally.add(line)][0]);
  expect(saved).toEqual([true, false, true]);
  expect([...tally.keptRuns()]).toEqual(['runs/seed-1', 'runs/seed-3']);
  expect(campaignJunit(campaignOf(lines), 'out')).toContain(`
    - under power (2 trials), disk-error (1 trial)
    - with sync=lazy (2 trials), as in seed 1 (power); see out/runs/seed-1/report.html
    - with sync=always (1 trial), as in seed 3 (disk-error); see out/runs/seed-3/report.html
`);
});

it("suggests an entry for the settings that a finding needed, and commands that fit the job's artifact", () => {
  const space = { settings: ['sync=lazy', 'sync=always'] };
  const campaign = campaignOf(lines.slice(0, 2), { plan: { ...plan, space, adapter: './store.mjs' } });
  const summary = campaignSummary(campaign, 'faultline-runs/gate/2026/fuzz');
  expect(summary).toContain('{"signature":"lost-write","settings":"sync=lazy",');
  expect(summary).toContain('why faultline-runs/gate/2026/fuzz/runs/seed-1 --system ./store.mjs`');
  expect(summary).toContain("move its directory `2026` into your project's `faultline-runs/gate`");
});

it.each([
  [{ settings: 'sync=lazy' }, true],
  [{ settings: 'cache=0, sync=lazy' }, true],
  [{ settings: 'sync=always' }, false],
  [{ settings: 'sync=lazy,cache=1' }, false],
  [{ faults: ['power'] }, true],
  [{ faults: ['power', 'pause'] }, false],
  [{ faults: ['kill'] }, false],
  [{ fault: 'kill' }, true],
])(
  'an entry with %j applies to a trial with sync=lazy in which only power took effect: %s',
  (more, applies) => {
    const trial = {
      ...plan,
      workload: 'set',
      faults: ['power', 'kill'],
      unusedFaults: ['kill'],
      settings: ['sync=lazy', 'cache=0'],
    };
    expect(isAbout(entry(more), trial)).toBe(applies);
  },
);

it.each([
  [{ settings: 'lazy' }, 'write NAME=VALUE'],
  [{ faults: [] }, 'faults is empty'],
  [{ faults: ['powr'] }, 'powr'],
])('refuses an entry with %j', (more, message) => {
  expect(() => parseGateConfig({ expectedViolations: [entry(more)] })).toThrow(message);
});
