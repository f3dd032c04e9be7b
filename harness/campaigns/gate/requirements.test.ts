import { describe, expect, it } from 'vitest';
import { campaignOf, invalidTrial, validTrial } from '../fuzz/campaign.fixture.ts';
import { acceptanceNote } from '../runner/expected-violations.ts';
import type { ExpectedViolation } from '../runner/policy.ts';
import { concludeGate } from './conclude-gate.ts';
import { attempt, gateOf, testCase } from './gate.fixture.ts';
import type { Gate } from './gate.ts';
import { mergedGate } from './merge-gates.ts';
import { requirementsOf } from './requirements.ts';

const known = { reason: 'reads are local', until: '2027-01-01' };
const policyOf = (...entries: Partial<ExpectedViolation>[]) => ({
  expectedViolations: entries.map((entry) => ({ ...known, ...entry })),
});
const invalid = (...shapes: string[]) =>
  attempt('violation', { violations: shapes.map((shape) => ({ shape, sentence: '' })) });
const trial = (seed: number, ...shapes: string[]) =>
  invalidTrial(seed, '', {
    violations: shapes.map((shape) => ({
      shape,
      signature: shape,
      sentence: '',
      accepted: acceptanceNote(known),
    })),
  });
const detailsOf = (gate: Gate) =>
  requirementsOf(gate.policy, concludeGate(gate, '2026-05-01').tests, gate.campaign).map(
    ({ detail }) => detail,
  );

describe('the tests in which an expected violation occurred', () => {
  const [a, b] = [testCase('a'), testCase('b')];

  it('are counted for each entry, also after a merge', () => {
    const policy = policyOf(
      { signature: 'stale-read' },
      { signature: 'reads-backwards' },
      { signature: 'crash: never' },
    );
    const first = gateOf(
      [
        [a, invalid('stale-read')],
        [b, undefined],
      ],
      { policy },
    );
    const second = gateOf(
      [
        [a, undefined],
        [b, invalid('stale-read', 'reads-backwards')],
      ],
      { policy },
    );
    expect(
      detailsOf(
        mergedGate([
          ['1', first],
          ['2', second],
        ]),
      ),
    ).toEqual([
      'stale-read occurred in 2 of 2 tests',
      'reads-backwards occurred in 1 of 2 tests',
      'crash: never occurred in 0 of 2 tests',
    ]);
  });

  it('include a test that missed a threshold', () => {
    const policy = { ...policyOf({ signature: 'stale-read' }), minAvailability: 0.9 };
    expect(detailsOf(gateOf([[a, invalid('stale-read')]], { policy }))).toContain(
      'stale-read occurred in 1 of 1 test',
    );
  });
});

describe('the fuzz trials in which an expected violation occurred', () => {
  const campaign = campaignOf([
    trial(1, 'stale-read'),
    trial(2, 'stale-read', 'reads-backwards'),
    validTrial(3),
  ]);
  const details = (...entries: Partial<ExpectedViolation>[]) =>
    detailsOf(gateOf([], { campaign, policy: policyOf(...entries) }));

  it.each(['kind', 'signature'])('are counted for each %s, although the entries share a reason', (field) => {
    const entries = ['stale-read', 'reads-backwards', 'reads-disagree'].map((name) => ({
      system: 'my-store',
      [field]: name,
    }));
    expect(details(...entries)).toEqual(
      [2, 1, 0].map((count) => expect.stringContaining(`occurred in ${count} of 3`)),
    );
  });

  it('are an upper bound if the entry accepts several findings', () => {
    expect(details({ workload: 'register' })).toEqual(['occurred in at most 3 of 3 fuzz trials']);
  });

  it('are an upper bound if several entries accept the finding', () => {
    const signature = 'stale-read';
    const narrow = [
      { signature, fault: 'kill' },
      { signature, fault: 'pause', reason: 'other' },
    ];
    expect(details({ signature: 'reads-backwards' }, ...narrow)).toEqual([
      'reads-backwards occurred in 1 of 3 fuzz trials',
      'stale-read occurred in at most 2 of 3 fuzz trials',
      'stale-read occurred in at most 2 of 3 fuzz trials',
    ]);
  });
});

it.each([
  ['kill', 'valid'],
  ['pause', 'unknown'],
])(
  'a scenario that takes kill and pause, and only kills, leaves a gate that requires %s %s',
  (fault, conclusion) => {
    const test = testCase('a', { scenario: 'incident', faults: ['kill', 'pause'] });
    const checklist = [{ kind: 'fault', name: 'kill', status: 'met', detail: '' } as const];
    const gate = gateOf([[test, attempt('valid', { checklist })]], { policy: { requiredFaults: [fault] } });
    expect(concludeGate(gate, '2026-05-01').conclusion).toBe(conclusion);
  },
);
