import { describe, expect, it } from 'vitest';
import { campaignOf, invalidTrial, plan, validTrial } from '../fuzz/campaign.fixture.ts';
import { acceptanceNote, acceptanceOf } from '../runner/expected-violations.ts';
import { concludeGate, trialsAcceptedBy } from './conclude-gate.ts';
import { fuzzOptionsOf } from './fuzz-config.ts';
import { attempt, gateOf, testCase } from './gate.fixture.ts';
import type { Gate } from './gate.ts';
import { parseGateConfig } from './gate-config.ts';

const today = '2026-01-02';

describe('a gate with a fuzz campaign', () => {
  const sentence = (changes: Partial<Gate>, tests = [[testCase('a'), attempt('valid')] as const]) =>
    concludeGate(gateOf(tests, { fuzz: {}, ...changes }), today).sentence;

  it('takes the worse of the two verdicts', () => {
    expect(sentence({ campaign: campaignOf([invalidTrial(1, 'stale-read')]) })).toBe(
      'INVALID: 1 test: 1 valid; fuzzing: 1 finding in 1 trial (systems: the built-in register, my-store)',
    );
    expect(sentence({ campaign: campaignOf([validTrial(1)]) }, [])).toBe(
      'VALID: fuzzing: no findings in 1 trial (system: my-store)',
    );
  });

  it('is unknown if the campaign did not run, or ran too few trials', () => {
    expect(sentence({ ended: 'budget' })).toBe(
      'UNKNOWN: 1 test: 1 valid; fuzzing: not run (system: the built-in register)',
    );
    expect(sentence({ campaign: campaignOf([validTrial(1)], { plan: { ...plan, minTrials: 10 } }) })).toMatch(
      /^UNKNOWN: .*10 trials must reach a verdict, and only 1 did \(systems/,
    );
  });

  it('counts the faults that trials exercised as tested', () => {
    const policy = { requiredFaults: ['kill', 'pause'] };
    expect(sentence({ policy, campaign: campaignOf([validTrial(1)]) })).toMatch(
      /; missing: the required fault pause \(systems/,
    );
  });
});

describe('the configuration', () => {
  it('fuzzes the store of its tests, with its guarantees, unless it names a system', () => {
    const tests = { a: { system: './store.mjs', allow: ['stale'] } };
    expect(fuzzOptionsOf({ tests, fuzz: { for: '1m' } }, 'sub/faultline.config.mjs')).toMatchObject({
      system: './sub/store.mjs',
      allow: ['stale'],
      corpus: 'sub/faultline-corpus',
    });
    const two = { ...tests, b: { system: 'etcd' } };
    expect(fuzzOptionsOf({ tests, fuzz: { for: 40_000 } }, 'c.mjs').for).toBe('40000ms');
    expect(() => fuzzOptionsOf({ tests: two }, 'c.mjs')).toThrow('cannot tell which system to fuzz');
    expect(fuzzOptionsOf({ tests: two, fuzz: { system: 'redis' } }, 'c.mjs').system).toBe('redis');
  });

  it('needs no tests besides a campaign, and rejects unknown options', () => {
    expect(() => parseGateConfig({ fuzz: { for: '1m' } })).not.toThrow();
    expect(() => parseGateConfig({ fuzz: { minTrails: 5 } as never })).toThrow(
      /fuzz: unknown 'minTrails'.*minTrials/,
    );
  });

  it('counts the trials that an entry accepted by their signature', () => {
    const entry = { signature: 'crash: torn page', reason: 'ticket 1', until: today };
    const { signature } = entry;
    const violations = [{ signature, sentence: '', accepted: acceptanceNote(entry) }];
    const campaign = campaignOf([invalidTrial(1, signature, { violations })]);
    expect(trialsAcceptedBy(entry, campaign)).toBe(1);
    expect(trialsAcceptedBy({ ...entry, signature: 'crash: other' }, campaign)).toBe(0);
  });

  it('accepts one crash by its signature, and no other', () => {
    const entry = { signature: 'crash: panic: a', reason: 'ticket 1', until: today };
    const crash = (site: string) => ({ shape: 'crashes', signature: `crash: panic: ${site}`, sentence: '' });
    expect(acceptanceOf({ violations: [crash('a')] }, [entry], today).isAccepted).toBe(true);
    expect(acceptanceOf({ violations: [crash('a')] }, [entry], '2026-01-03').isAccepted).toBe(false);
    expect(
      acceptanceOf({ violations: [{ shape: 'stale-read', sentence: '' }] }, [entry], today).isAccepted,
    ).toBe(false);
    expect(acceptanceOf({ violations: [crash('a'), crash('b')] }, [entry], today)).toMatchObject({
      isAccepted: false,
      entries: [{ signature: 'crash: panic: b', reason: 'known bug', until: '2026-02-01' }],
    });
  });
});
