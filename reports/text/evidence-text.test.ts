import { describe, expect, it } from 'vitest';
import { wordsOf } from './evidence-text.ts';

describe('evidence in words', () => {
  it('members with equal values are grouped', () => {
    expect(wordsOf({ 'n1→n2': 'silent', 'n1→n3': 'silent', 'n2→n1': 'open' })).toBe(
      'n1→n2, n1→n3: silent; n2→n1 open',
    );
  });

  it('different durations become a range, and other numbers prevent grouping', () => {
    expect(
      wordsOf({
        'n1→n2': 'arrived in 3.5 ms, answered in 9 ms',
        'n1→n3': 'arrived in 4 ms, answered in 9 ms',
      }),
    ).toBe('n1→n2, n1→n3: arrived in 3.5–4 ms, answered in 9 ms');
    expect(wordsOf({ n1: 'pid 16', n2: 'pid 17' })).toBe('n1 pid 16, n2 pid 17');
  });

  it('many names are counted instead of listed', () => {
    const links = Object.fromEntries(Array.from({ length: 20 }, (_, i) => [`l${i}`, 'open']));
    expect(wordsOf(links)).toBe('l0, l1, l2, l3, l4, l5, l6, l7 and 12 more: open');
  });

  it('configured times prevent grouping and are shown in seconds', () => {
    const read = { roundTripMs: 0.4, 'read by': 'program' };
    expect(
      wordsOf({
        n1: { byMs: -30_000, offsetMs: -29_998, ...read },
        n2: { byMs: 11, offsetMs: 12, ...read },
      }),
    ).toBe(
      'n1 (by -30 seconds, offset -29.998 seconds, roundTrip 0.4 ms, read by program), ' +
        'n2 (by 0.011 seconds, offset 0.012 seconds, roundTrip 0.4 ms, read by program)',
    );
    expect(wordsOf({ targets: 'primaries', byMs: -30_000 })).toBe('targets primaries, by -30 seconds');
  });

  it('other data stay readable', () => {
    expect(wordsOf([['n1'], ['n2', 'n3']])).toBe('(n1), (n2, n3)');
    expect(wordsOf({ a: 1, b: true, c: null })).toBe('a 1, b, c');
    expect(wordsOf('\u001b[2J')).toBe('␛[2J');
    expect([wordsOf(null), wordsOf(undefined), wordsOf({}), wordsOf(0)]).toEqual(['', '', '', '0']);
  });
});
