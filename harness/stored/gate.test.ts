import { expect, it } from 'vitest';
import { migrateTrialLine } from './campaign.ts';
import { migrateGate } from './gate.ts';

it("gives a gate today's names for its thresholds, systems and mutants", () => {
  const gate = {
    format: 1,
    policy: { leastAvailability: 0.5, longestRecoveryMs: 900 },
    cells: [{ name: 'a', words: ['test', 'register', '--system', 'redis-multi'] }],
    notes: ['mine is not pinned to a version; a pin would add deletes', 'no Docker'],
    fuzz: { mutant: 'half-is-enough' },
    omissions: [{ kind: 'fault', name: 'power' }],
  };
  expect(migrateGate(gate)).toEqual({
    format: 2,
    policy: { minAvailability: 0.5, maxRecoveryMs: 900 },
    cells: [{ name: 'a', words: ['test', 'register', '--system', 'redis'] }],
    notes: ['no Docker'],
    fuzz: { mutant: 'minority-quorum' },
    omissions: [{ status: 'unchecked', level: 'warning', kind: 'fault', name: 'power' }],
  });
});

it('gives an invalid test that has only its sentence a violation and a checklist', () => {
  const attempt = { conclusion: 'violation', sentence: 'INVALID: n1 crashed', violations: [] };
  const gate = {
    format: 1,
    cells: [{ name: 'a', workload: 'set' }],
    results: { a: { attempts: [attempt] } },
  };
  expect(Object(migrateGate(gate)).results.a.attempts).toMatchObject([
    {
      reason: 'n1 crashed',
      violations: [{ sentence: 'n1 crashed' }],
      checklist: [{ kind: 'check', name: 'set', status: 'violated' }],
    },
  ]);
});

it.each([
  [
    { finding: { kind: 'violation', summary: 'INVALID: stale read on key k3: n1 (9 operations recorded)' } },
    { violations: [{ signature: 'stale read', sentence: 'stale read on key k3: n1' }] },
  ],
  [
    { note: 'UNKNOWN: n1 did not recover; no read succeeded (5 operations recorded, seed 5)' },
    { note: 'n1 did not recover; no read succeeded', cause: 'n1 did not recover' },
  ],
  [
    { violations: [{ signature: 'a' }, { signature: 'a' }, { signature: 'a', accepted: 'known' }] },
    { violations: [{ signature: 'a' }, { signature: 'a', accepted: 'known' }] },
  ],
])('completes the trial %j', (line, expected) => {
  expect(migrateTrialLine(line)).toEqual({ ...line, ...expected });
});
