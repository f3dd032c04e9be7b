import { describe, expect, it } from 'vitest';
import * as fc from '../../../checkers/fast-check.fixture.ts';
import { mergeEffects } from './effects.ts';
import { appendLimits } from './limits.ts';
import type { Effects, Entry, Envelope, Index, Message, Term } from './messages.ts';

const nothing: Effects = { send: [], apply: [], answers: [] };
const noMembers = { voters: [], learners: [], addresses: {} };

function entries(term: Term, ...indices: readonly Index[]): readonly Entry[] {
  return indices.map((index) => ({ index, term, data: `${term}.${index}` }));
}

function append(
  prevIndex: Index,
  sent: readonly Entry[],
  more: { round?: number; term?: Term; commit?: Index } = {},
) {
  const message: Message = {
    kind: 'append',
    term: more.term ?? 1,
    prevIndex,
    prevTerm: prevIndex === 0 ? 0 : 1,
    entries: sent,
    commit: more.commit ?? 0,
    round: more.round ?? 1,
  };
  return message;
}

function to(id: string, message: Message, barrier: Envelope['barrier'] = 'persisted'): Envelope {
  return { from: 'a', to: id, message, barrier };
}

describe('merged persist effects', () => {
  it('are empty if no step persists anything', () => {
    expect(mergeEffects([nothing, nothing])).toEqual(nothing);
    expect(mergeEffects([])).toEqual(nothing);
  });

  it('have the last hard state and all entries in order', () => {
    const merged = mergeEffects([
      { ...nothing, persist: { hardState: { term: 1, votedFor: null }, append: entries(1, 1, 2) } },
      { ...nothing, persist: { append: entries(1, 3) } },
      { ...nothing, persist: { hardState: { term: 2, votedFor: 'b' }, append: [] } },
    ]);
    expect(merged.persist).toEqual({ hardState: { term: 2, votedFor: 'b' }, append: entries(1, 1, 2, 3) });
  });

  it('omit entries that a later step truncates, and truncate only what is on disk', () => {
    const merged = mergeEffects([
      { ...nothing, persist: { append: entries(1, 5, 6, 7) } },
      { ...nothing, persist: { truncateFrom: 6, append: entries(2, 6) } },
    ]);
    expect(merged.persist).toEqual({ append: [...entries(1, 5), ...entries(2, 6)] });
  });

  it('truncate at the lowest index', () => {
    const merged = mergeEffects([
      { ...nothing, persist: { truncateFrom: 5, append: entries(2, 5, 6) } },
      { ...nothing, persist: { truncateFrom: 3, append: entries(3, 3) } },
      { ...nothing, persist: { append: entries(3, 4) } },
    ]);
    expect(merged.persist).toEqual({ truncateFrom: 3, append: entries(3, 3, 4) });
  });

  it('have the latest snapshot and the entries after it', () => {
    const snapshot = (index: Index) => ({ index, term: 1, membership: noMembers, data: `${index}` });
    const merged = mergeEffects([
      { ...nothing, persist: { append: entries(1, 5, 6) } },
      { ...nothing, persist: { snapshot: snapshot(8), append: [] } },
      { ...nothing, persist: { append: entries(1, 9, 10) } },
      { ...nothing, persist: { truncateFrom: 10, append: entries(2, 10) } },
      { ...nothing, persist: { append: [], compactTo: 9 } },
    ]);
    expect(merged.persist).toEqual({
      snapshot: snapshot(8),
      append: [...entries(1, 9), ...entries(2, 10)],
      compactTo: 9,
    });
  });

  it('report the last write once', () => {
    const persisted = (index: Index) => ({ kind: 'persisted', index, term: 1 }) as const;
    const merged = mergeEffects([
      { ...nothing, persist: { append: entries(1, 1) }, whenPersisted: persisted(1) },
      { ...nothing, persist: { append: entries(1, 2) }, whenPersisted: persisted(2) },
      nothing,
    ]);
    expect(merged.whenPersisted).toEqual(persisted(2));
  });

  it('leave the same disk as persisting step by step', async () => {
    const change = fc.record({ keep: fc.nat(8), count: fc.nat(3), cuts: fc.boolean() });
    await fc.assert(
      fc.property(fc.nat(4), fc.array(change, { maxLength: 8 }), (length, changes) => {
        const disk = entries(1, ...Array.from({ length }, (_, position) => position + 1));
        let last = length;
        const steps = changes.map(({ keep, count, cuts }, position): Effects => {
          const kept = cuts ? Math.min(keep, last) : last;
          // A truncation always comes with new entries.
          const size = kept < last ? count + 1 : count;
          const added = entries(
            position + 2,
            ...Array.from({ length: size }, (_, offset) => kept + offset + 1),
          );
          const truncates = kept < last;
          last = kept + added.length;
          return { ...nothing, persist: { ...(truncates && { truncateFrom: kept + 1 }), append: added } };
        });
        expect(persisted(disk, [mergeEffects(steps)])).toEqual(persisted(disk, steps));
      }),
    );
  });
});

/** The resulting log. Checks that it has no gaps and is never cut after its end. */
function persisted(disk: readonly Entry[], steps: readonly Effects[]): readonly Entry[] {
  return steps.reduce((before, { persist }) => {
    if (persist === undefined) return before;
    if (persist.truncateFrom !== undefined) expect(persist.truncateFrom).toBeLessThanOrEqual(before.length);
    const kept = persist.truncateFrom === undefined ? before : before.slice(0, persist.truncateFrom - 1);
    const after = [...kept, ...persist.append];
    expect(after.map(({ index }) => index)).toEqual(after.map((_, position) => position + 1));
    return after;
  }, disk);
}

describe('merged messages', () => {
  const sentBy = (...envelopes: readonly Envelope[]) =>
    mergeEffects(envelopes.map((envelope) => ({ ...nothing, send: [envelope] }))).send;

  it('join consecutive appends to the same peer, with the latest commit index and round', () => {
    expect(
      sentBy(
        to('b', append(1, entries(1, 2))),
        to('c', append(1, entries(1, 2))),
        to('b', append(2, [], { round: 2 })),
        to('b', append(2, entries(1, 3), { round: 2, commit: 1 })),
      ),
    ).toEqual([
      to('b', append(1, entries(1, 2, 3), { round: 2, commit: 1 })),
      to('c', append(1, entries(1, 2))),
    ]);
  });

  it('keep appends apart if the term changes, or a gap or another message is in between', () => {
    const apart = [
      to('b', append(1, entries(1, 2))),
      to('b', append(2, entries(1, 3), { term: 2 })),
      to('b', append(5, entries(1, 6), { term: 2 })),
      to('b', { kind: 'vote', term: 2, granted: true }),
      to('b', append(6, entries(1, 7), { term: 2 })),
    ];
    expect(sentBy(...apart)).toEqual(apart);
  });

  it('keep appends apart above the size limits', () => {
    const full = Array.from({ length: appendLimits.entries }, (_, position) => position + 1);
    const apart = [
      to('b', append(0, entries(1, ...full))),
      to('b', append(full.length, entries(1, full.length + 1))),
    ];
    expect(sentBy(...apart)).toEqual(apart);
  });
});

it('merged effects keep the order of applied entries and answers', () => {
  const [first, second] = entries(1, 1, 2);
  const merged = mergeEffects([
    { ...nothing, apply: entries(1, 1), answers: [{ kind: 'committed', ticket: 1, index: 1 }] },
    { ...nothing, apply: entries(1, 2), answers: [{ kind: 'readable', ticket: 2, index: 2 }] },
  ]);
  expect(merged.apply).toEqual([first, second]);
  expect(merged.answers.map(({ ticket }) => ticket)).toEqual([1, 2]);
});

describe('a message without a barrier', () => {
  const early = { ...nothing, send: [to('b', append(1, []), 'none')] };

  it('is sent before the write', () => {
    const merged = mergeEffects([early, { ...nothing, persist: { append: entries(1, 2) } }]);
    expect(merged.send).toMatchObject([{ barrier: 'none' }]);
  });

  it('waits if a new term or vote is written', () => {
    const hardState = { term: 2, votedFor: 'a' };
    const merged = mergeEffects([early, { ...nothing, persist: { hardState, append: [] } }]);
    expect(merged.send).toMatchObject([{ barrier: 'persisted' }]);
  });
});

describe('a snapshot that a later step installs', () => {
  const restore = { index: 8, term: 1, membership: noMembers, data: '8' };
  const merged = mergeEffects([
    {
      ...nothing,
      apply: entries(1, 5, 6),
      answers: [
        { kind: 'committed', ticket: 1, index: 4 },
        { kind: 'committed', ticket: 2, index: 6 },
        { kind: 'readable', ticket: 3, index: 6 },
      ],
    },
    { ...nothing, restore },
    { ...nothing, apply: entries(1, 9) },
  ]);

  it('replaces entries that were not applied yet', () => {
    expect(merged.restore).toEqual(restore);
    expect(merged.apply).toEqual(entries(1, 9));
  });

  it('makes the results of those entries unknown', () => {
    expect(merged.answers).toEqual([
      { kind: 'committed', ticket: 1, index: 4 },
      { kind: 'abandoned', ticket: 2 },
      { kind: 'readable', ticket: 3, index: 6 },
    ]);
  });
});
