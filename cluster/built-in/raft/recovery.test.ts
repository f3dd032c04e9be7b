import { describe, expect, it } from 'vitest';
import type { Entry, Membership } from './messages.ts';
import { recoverState } from './recovery.ts';
import { paperRules } from './rules.ts';

const begun: Membership = { voters: ['a', 'b'], learners: [], addresses: {} };
const later: Membership = { voters: ['a', 'b', 'c'], learners: [], addresses: {} };
const snapshot = { index: 4, term: 2, membership: later, data: 'state' };

function entries(first: number, ...terms: readonly number[]): readonly Entry[] {
  return terms.map((term, offset) => ({ index: first + offset, term, data: `${term}` }));
}

function recover(log: readonly Entry[]) {
  return recoverState(
    { hardState: { term: 3, votedFor: null }, snapshot, entries: log, membership: begun },
    paperRules,
  );
}

describe('recovery from disk', () => {
  it.each([
    { name: 'nothing behind the snapshot', log: [], base: 4, last: 4 },
    { name: 'the entries right behind it', log: entries(5, 2, 3), base: 4, last: 6 },
    { name: 'some that it covers, too', log: entries(2, 1, 2, 2, 3), base: 2, last: 5 },
    { name: 'only such that it covers, up to its last', log: entries(2, 1, 2, 2), base: 2, last: 4 },
    { name: 'a log that ends before it: it came from a leader', log: entries(1, 1, 1), base: 4, last: 4 },
    { name: 'a log that conflicts with it, likewise', log: entries(3, 1, 1, 1), base: 4, last: 4 },
  ])('$name', ({ log, base, last }) => {
    const recovered = recover(log);
    expect([recovered.log.base.index, recovered.log.lastIndex]).toEqual([base, last]);
    expect(recovered.memberships.current).toEqual(later);
  });

  it('a gap between snapshot and log stops the node', () => {
    expect(() => recover(entries(6, 3))).toThrow(
      'broken: nothing is missing between snapshot and log (snapshot 4, first 6)',
    );
  });

  it('takes the membership from the log, else from the snapshot, else the initial one', () => {
    const newest: Membership = { voters: ['c'], learners: [], addresses: {} };
    const change = { index: 5, term: 2, data: '', membership: newest };
    const stale = { index: 4, term: 2, data: '', membership: begun };
    expect(recover([change]).memberships.current).toEqual(newest);
    expect(recover([stale]).memberships.current).toEqual(later);
    const empty = { hardState: { term: 0, votedFor: null }, entries: [], membership: begun };
    expect(recoverState(empty, paperRules).memberships.current).toEqual(begun);
  });
});
