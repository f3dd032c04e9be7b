import { expect, it } from 'vitest';
import { attemptOf, reproduces } from './attempt.ts';

const delivered = [
  { type: 'put', revision: '2' },
  { type: 'delete', revision: '3', isWrong: true },
];

it('keeps the kind of every violation: its shape, its anomaly, or the check that found it', () => {
  const results = {
    verdict: 'violation',
    sentence: 'INVALID: …',
    versions: {},
    result: {
      validity: 'invalid',
      parts: {
        set: {
          validity: 'invalid',
          counterexamples: [{ key: 'k', shape: 'lost-element', sentence: 'lost' }],
        },
        transactions: {
          validity: 'invalid',
          counterexamples: [{ shape: 'cycle', sentence: 'write skew', evidence: { anomaly: 'G2' } }],
        },
        kv: {
          validity: 'invalid',
          counterexamples: [
            {
              shape: 'out-of-order',
              sentence: 'old',
              evidence: { watch: { problem: 'early', written: [], delivered } },
            },
          ],
        },
        crashes: { validity: 'invalid', summary: 'n1 crashed' },
        coverage: { validity: 'valid', summary: 'all' },
      },
    },
  };
  expect(attemptOf(JSON.stringify(results), 'run', 1).violations).toEqual([
    { key: 'k', shape: 'lost-element', sentence: 'lost' },
    { shape: 'G2', sentence: 'write skew' },
    {
      shape: 'out-of-order',
      signature: 'watch: early',
      event: { type: 'delete', revision: '3' },
      sentence: 'old',
    },
    { shape: 'crashes', sentence: 'n1 crashed' },
  ]);
});

const panic = { shape: 'crashes', signature: 'crash: panic: no snapshot' };

it.each([
  [{ shape: 'stale-read' }, { shape: 'lost-write' }, true],
  [{ shape: 'stale-read' }, panic, false],
  [panic, { shape: 'stale-read' }, false],
  [panic, panic, true],
  [panic, { shape: 'crashes', signature: 'crash: SIGSEGV' }, false],
  [{ shape: 'crashes' }, panic, true],
  [{ shape: 'logs' }, panic, false],
])('%j is reproduced by %j: %s', (wanted, found, expected) => {
  expect(reproduces(wanted, found)).toBe(expected);
});
