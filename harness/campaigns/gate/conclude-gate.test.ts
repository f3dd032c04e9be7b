import { describe, expect, it } from 'vitest';
import type { Conclusion } from '../../../checkers/checklist.ts';
import type { Policy } from '../runner/policy.ts';
import { concludeGate } from './conclude-gate.ts';
import { attempt, gateOf, testCase } from './gate.fixture.ts';
import type { Gate } from './gate.ts';

function gateWith(conclusions: readonly (Conclusion | undefined)[], changes: Partial<Gate> = {}): Gate {
  return gateOf(
    conclusions.map((conclusion, i) => [
      testCase(`c${i}`, { seed: i }),
      conclusion &&
        attempt(conclusion, {
          availability: 0.9,
          recoveryMs: 500,
          violations: conclusion === 'violation' ? [{ shape: 'stale-read', sentence: 'a stale read' }] : [],
        }),
    ]),
    changes,
  );
}

function verdictOf(gate: Gate): string {
  return concludeGate(gate, '2026-05-01').sentence;
}

describe("a gate's verdict", () => {
  it.each([
    [['valid', 'unknown', 'harness-failure', 'violation'], 'violation'],
    [['valid', 'unknown', 'harness-failure'], 'harness-failure'],
    [['valid', 'unknown'], 'unknown'],
    [['valid', 'valid'], 'valid'],
    [['valid', undefined], 'unknown'],
    [[], 'unknown'],
  ] as const)('for %j is %s', (conclusions, expected) => {
    expect(concludeGate(gateWith(conclusions), '2026-05-01').conclusion).toBe(expected);
  });

  it('is valid if the budget skipped some tests, but not if it skipped all', () => {
    expect(verdictOf(gateWith(['valid', undefined], { ended: 'budget' }))).toBe(
      'VALID: 2 tests: 1 valid, 1 not run (skipped by --budget) (system: the built-in register)',
    );
    expect(concludeGate(gateWith([undefined], { ended: 'budget' }), '').conclusion).toBe('unknown');
  });

  it('keeps a violation that is followed by an interruption or another attempt', () => {
    const gate = gateWith(['valid', undefined], { ended: 'interrupted' });
    expect(concludeGate(gate, '').conclusion).toBe('interrupted');
    const results = { ...gate.results, c1: { attempts: [attempt('violation'), attempt('valid')] } };
    expect(concludeGate({ ...gate, results }, '').conclusion).toBe('violation');
  });

  it('covers only the tests in its shard', () => {
    const gate = gateWith(['valid', undefined, undefined, 'valid'], { shard: { index: 1, count: 2 } });
    expect(verdictOf(gate)).toBe('VALID: part 1 of 2: 2 tests: 2 valid (system: the built-in register)');
  });
});

describe("a gate's policy", () => {
  it.each<readonly [Policy, string]>([
    [{ minAvailability: 0.9, maxRecoveryMs: 500 }, 'VALID: 1 test: 1 valid'],
    [{ minAvailability: 0.95 }, 'INVALID: 1 test: 1 missed a threshold'],
    [{ maxRecoveryMs: 499 }, 'INVALID: 1 test: 1 missed a threshold'],
    [{ requiredWorkloads: ['register'], requiredFaults: ['partition'] }, 'VALID: 1 test: 1 valid'],
    [
      { requiredWorkloads: ['set'], requiredFaults: ['kill'] },
      'UNKNOWN: 1 test: 1 valid; missing: the required workload set, the required fault kill',
    ],
  ])('%j', (policy, sentence) =>
    expect(verdictOf(gateWith(['valid'], { policy }))).toBe(`${sentence} (system: the built-in register)`),
  );

  it.each<readonly [Policy, string]>([
    [{ minAvailability: 0.95 }, 'availability was 90 %, below the required 95 %'],
    [{ maxRecoveryMs: 499 }, 'recovery took 500 ms, more than the allowed 499 ms'],
  ])('%j says by how much it was missed', (policy, note) => {
    expect(concludeGate(gateWith(['valid'], { policy }), '').tests[0]).toMatchObject({ note });
  });

  it.each([
    ['sha256:0123456789ab', 'VALID: 1 test: 1 valid'],
    ['0123456789ab', 'VALID: 1 test: 1 valid'],
    [
      'sha256:ffffffffffff',
      'UNKNOWN: 1 test: 1 valid; missing: a test of the image sha256:ffffffffffff instead of store:1 (sha256:0123456789abcdef)',
    ],
  ])('requires a test of the release image %s', (image, sentence) => {
    const tested = attempt('valid', { image: 'store:1 (sha256:0123456789abcdef)' });
    expect(verdictOf(gateOf([[testCase('c0'), tested]], { policy: { image } }))).toBe(
      `${sentence} (system: the built-in register)`,
    );
    expect(verdictOf(gateWith(['valid'], { policy: { image } }))).toContain('missing: a test of the image');
  });

  it('accepts a known violation until its last day, and no other', () => {
    const known = { workload: 'register', fault: 'partition', reason: 'bug 7', until: '2026-05-01' };
    const gate = gateWith(['violation', 'valid'], { policy: { expectedViolations: [known] } });
    expect(concludeGate(gate, '2026-05-01').conclusion).toBe('valid');
    expect(concludeGate(gate, '2026-05-02').tests[0]).toMatchObject({
      state: 'violation',
      note: 'was accepted until 2026-05-01: bug 7',
    });
    const other = { ...gate, policy: { expectedViolations: [{ ...known, fault: 'kill' }] } };
    expect(concludeGate(other, '2026-05-01').conclusion).toBe('violation');
  });

  it('reports an unexpected pass', () => {
    const known = { workload: 'register', reason: 'bug 7', until: '2026-05-01' };
    const verdict = concludeGate(
      gateWith(['valid'], { policy: { expectedViolations: [known] } }),
      '2026-05-01',
    );
    expect(verdict).toMatchObject({
      conclusion: 'valid',
      notes: ['an expected violation did not occur: bug 7'],
    });
  });
});

describe('an expected violation', () => {
  const entry = { workload: 'register', reason: 'ticket 123', until: '2026-05-01' };
  const checked = (found: readonly string[], ...expectedViolations: readonly object[]) => {
    const violations = found.map((shape) => ({ shape, sentence: shape }));
    const gate = gateOf([[testCase('c0'), attempt('violation', { violations })]], {
      policy: { expectedViolations } as Policy,
    });
    return concludeGate(gate, '2026-05-01').tests[0];
  };

  it.each([
    [['stale-read'], 'expected', entry],
    [['lost-element'], 'violation', entry],
    [['stale-read', 'crashes'], 'violation', entry],
    [['lost-element'], 'expected', { ...entry, kind: 'lost-element' }],
    [['lost-element'], 'expected', { ...entry, kind: 'lost element' }],
    [['stale-read'], 'violation', { ...entry, kind: 'lost-element' }],
    [['stale-read', 'lost-element'], 'violation', { ...entry, kind: 'lost-element' }],
  ] as const)('%j is %s for %j', (found, state, known) => {
    expect(checked(found, known)?.state).toBe(state);
  });

  it('of several kinds needs an entry for each', () => {
    const [stale, lost] = ['stale-read', 'lost-element'].map((kind) => ({ ...entry, kind }));
    expect(checked(['stale-read', 'lost-element'], stale as object, lost as object)?.state).toBe('expected');
  });

  it('of another kind comes with the entry that would accept it', () => {
    expect(checked(['stale-read', 'lost-element'], entry)).toMatchObject({
      note: 'the expected violation "ticket 123" does not cover lost-element',
      entries: [{ ...entry, kind: 'lost-element', reason: 'known bug', until: '2026-05-31' }],
    });
  });
});
