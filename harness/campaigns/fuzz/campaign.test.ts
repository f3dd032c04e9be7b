import { describe, expect, it } from 'vitest';
import { unchecked } from '../../../checkers/unchecked-item.ts';
import { defined } from '../../core/defined.ts';
import { campaignOf, invalidTrial, plan, validTrial } from './campaign.fixture.ts';
import { concludeCampaign, representativeRun } from './campaign.ts';
import { campaignJunit, campaignPage, campaignSummary, campaignText } from './reports/formats.fixture.ts';

const known = (seed: number) =>
  invalidTrial(seed, 'crash: x', {
    violations: [{ signature: 'crash: x', sentence: 'x', accepted: 'ticket 1' }],
  });
const unknown = (seed: number, note: string) =>
  validTrial(seed, { isUnknown: true, note, faults: ['clock'] });

describe('a campaign', () => {
  it('groups findings by signature, each with its first and its shortest trial', () => {
    const campaign = campaignOf([
      known(1),
      invalidTrial(2, 'stale-read'),
      invalidTrial(3, 'stale-read', { operations: 7 }),
      invalidTrial(4, 'lost-write'),
      invalidTrial(5, 'stale-read', { operations: 50 }),
    ]);
    expect(
      campaign.findings.map(({ signature, trials, first, shortest }) => [
        signature,
        trials,
        first.seed,
        shortest.seed,
      ]),
    ).toEqual([
      ['stale-read', 3, 2, 3],
      ['lost-write', 1, 4, 4],
      ['crash: x', 1, 1, 1],
    ]);
    expect(campaign.verdict.sentence).toBe('INVALID: 2 new findings in 5 trials; 1 known finding');
    expect(representativeRun(campaign)).toBe('runs/seed-3');
  });

  it('counts as valid only the trials that reached that verdict', () => {
    const failed = validTrial(3, { finding: { kind: 'harness', summary: 'no port' } });
    const lines = [validTrial(1), unknown(2, 'too slow'), failed, invalidTrial(4, 'stale-read')];
    expect(campaignOf(lines)).toMatchObject({ trials: 4, validTrials: 1 });
  });

  it('needs a trial in which a fault took effect', () => {
    const faultFree = validTrial(1, { unusedFaults: ['kill'] });
    expect(campaignOf([faultFree]).verdict.sentence).toMatch(
      /^UNKNOWN: .*a verdict under a fault, and none did$/,
    );
    expect(campaignOf([faultFree, validTrial(2)]).verdict.conclusion).toBe('valid');
  });

  it.each([{ crashedAtStartup: true }, { servedNothing: true }])(
    'does not pass on a known finding in a store that did nothing: %j',
    (more) => {
      expect(campaignOf([{ ...known(1), ...more }]).verdict).toMatchObject({
        conclusion: 'unknown',
        sentence: expect.stringContaining('a trial must reach a verdict, and none did'),
      });
      expect(campaignOf([{ ...known(1), ...more }, known(2)]).verdict.conclusion).toBe('valid');
    },
  );

  it('needs a partition that it chose itself to take effect, unlike any other fault', () => {
    const missing = (fault: string) => validTrial(1, { faults: ['kill', fault], unusedFaults: [fault] });
    expect(campaignOf([missing('partition')]).verdict.sentence).toMatch(
      /^UNKNOWN: .*partition never took effect; .*--except partition$/,
    );
    const later = validTrial(2, { faults: ['partition'] });
    expect(campaignOf([missing('partition'), later]).verdict.conclusion).toBe('valid');
    expect(campaignOf([missing('pause')]).verdict.conclusion).toBe('valid');
    const shard = { plan: { ...plan, shard: { index: 1, count: 2 } } };
    expect(campaignOf([missing('partition')], shard).verdict.conclusion).toBe('valid');
  });

  it.each([
    ['partition', 'unknown'],
    ['delay', 'valid'],
  ])('is, if this machine cannot inject %s, %s', (name, conclusion) => {
    const omissions = [unchecked({ level: 'warning', kind: 'fault', name, why: 'not possible here' })];
    expect(campaignOf([validTrial(1)], { omissions }).verdict.conclusion).toBe(conclusion);
  });

  it('needs each fault that the user named to take effect in some trial', () => {
    const partly = validTrial(1, { faults: ['kill', 'pause'], unusedFaults: ['pause'] });
    const named = {
      plan: { ...plan, goals: ['kill', 'pause'].map((name) => ({ kind: 'fault', name }) as const) },
    };
    expect(campaignOf([partly], named).verdict.sentence).toBe(
      'UNKNOWN: no findings in 1 trial; pause never took effect',
    );
    expect(campaignOf([partly, validTrial(2, { faults: ['pause'] })], named).verdict.conclusion).toBe(
      'valid',
    );
    expect(campaignPage(campaignOf([partly]), '.')).toContain('pause (tried, but never took effect)');
  });

  it.each([
    [[true, undefined], 'a rerun of seed 1 was identical'],
    [[true, false], 'a rerun of seed 2 differed'],
    [[false, true], 'a rerun of seed 1 differed'],
  ])('with the reruns %j says that %s', (reruns, remark) => {
    const lines = reruns.map((repeats, i) => invalidTrial(i + 1, 'stale-read', defined({ repeats })));
    expect(campaignSummary(campaignOf(lines), '.')).toContain(remark);
  });

  it('puts the accepting entry into its summary unchanged', () => {
    const summary = campaignSummary(campaignOf([invalidTrial(1, 'log: a | b')]), '.');
    expect(summary).toContain('{"signature":"log: a | b"');
  });

  it('counts trials without a verdict by reason, and not as having exercised anything', () => {
    const { withoutVerdict, exercised } = campaignOf([
      invalidTrial(1, 'stale-read', { faults: ['kill', 'pause'], unusedFaults: ['pause'] }),
      { ...unknown(2, 'no read succeeded on n1'), cause: 'lacks function read ever' },
      { ...unknown(3, 'all reads failed'), cause: 'lacks function read ever' },
      { ...unknown(5, 'n1 did not recover; no read succeeded'), cause: 'n1 did not recover' },
      { ...unknown(6, 'n3 did not recover'), cause: 'n3 did not recover' },
      unknown(4, 'stopped at the CPU limit of 30 s'),
    ]);
    expect(withoutVerdict.map(({ trials, example }) => [trials, example.sentence])).toEqual([
      [2, 'no read succeeded on n1'],
      [2, 'n1 did not recover; no read succeeded'],
      [1, 'stopped at the CPU limit of 30 s'],
    ]);
    expect(exercised['faults']).toEqual({ kill: 1, pause: 0, clock: 0 });
  });

  const broken = validTrial(2, { finding: { kind: 'harness', summary: 'no port' } });
  it.each([
    ['valid', [validTrial(1), known(2)], {}],
    ['unknown', [], {}],
    ['unknown', [unknown(1, 'slow')], {}],
    ['unknown', [validTrial(1), unknown(2, 'slow')], { plan: { ...plan, minTrials: 2 } }],
    ['valid', [validTrial(1)], { plan: { ...plan, minTrials: 2, shard: { index: 1, count: 2 } } }],
    ['unknown', [validTrial(1)], { missing: ['missing shard 2 of 2'] as string[] }],
    ['interrupted', [validTrial(1)], { ended: 'interrupted' }],
    ['harness-failure', [validTrial(1), broken], {}],
    ['violation', [invalidTrial(1, 'x'), broken], { ended: 'interrupted' }],
  ] as const)('is %s (case %#)', (conclusion, lines, changes) => {
    expect(campaignOf(lines, changes).verdict.conclusion).toBe(conclusion);
  });

  it('that was killed is unknown', () => {
    const { ended: _, ...killed } = campaignOf([validTrial(1)]);
    expect(concludeCampaign({ ...killed, shown: [] }).verdict.sentence).toMatch(/^UNKNOWN: .*did not finish/);
  });
});

describe('its reports', () => {
  const reports = [campaignPage, campaignSummary, campaignJunit, campaignText];

  it.each(reports)(
    '%o says how to minimize a finding, and a file that one in real time is not deterministic',
    (report) => {
      const lines = [invalidTrial(1, 'stale-read')];
      const text = (environment: string) =>
        report(campaignOf(lines, { plan: { ...plan, environment } }), 'out').replaceAll(/<\/?span>/g, '');
      expect(text('sim')).toMatch(/faultline why out\/runs\/seed-1.*faultline replay out\/runs\/seed-1/s);
      expect(/not\s+deterministic/i.test(text('local'))).toBe(report !== campaignText);
      expect(text('local')).not.toContain('faultline replay');
    },
  );

  it('names the finding in its commands if its run has another one', () => {
    const violations = ['stale-read', 'lost-write'].map((signature) => ({ signature, sentence: signature }));
    const text = campaignText(campaignOf([invalidTrial(1, 'stale-read', { violations })]), 'out');
    for (const { signature } of violations)
      expect(text).toContain(`why out/runs/seed-1 --signature ${signature}`);
  });

  it.each(reports)("%o keeps a store's text as text", (report) => {
    const text = report(campaignOf([invalidTrial(1, 'crash: <img src=x>\n::error::\u001b[2J')]), 'out');
    expect(text).not.toContain('\u001b');
    if (report === campaignText) expect(text).not.toMatch(/^::error/m);
    else expect(text.replaceAll(/`.*`/g, '')).not.toContain('<img');
  });
});
