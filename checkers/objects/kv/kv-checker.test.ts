// Small histories for each form of result and each kind of `--allow`.

import { afterEach, describe, expect, it, vi } from 'vitest';
import { budget } from '../../checker.ts';
import { withKnownCalls } from '../../formats/calls/known-calls.ts';
import { History } from '../../history/history.ts';
import { ignoredText } from '../../ignored.ts';
import { kvChecker } from './kv-checker.ts';
import { WitnessSearch } from './search/witness-search.ts';
import {
  type Call,
  e1,
  e2,
  e3,
  event,
  get,
  historyOf,
  list,
  poll,
  put,
  update,
  watch,
  x1,
  x2,
  x3,
} from './sequential-calls.fixture.ts';

async function verdict(calls: readonly Call[], ...allow: string[]): Promise<string> {
  const { validity, summary, ignored } = await kvChecker(allow).check(historyOf(calls), budget({}));
  return `${validity}: ${summary}${ignored === undefined ? '' : `; not checked: ${ignoredText(ignored)}`}`;
}

const large = (n: number): string => `900000000000000000${n}`;

it.each<[string, Call[], RegExp]>([
  [
    'a batch that is half kept',
    [['batch', '', { x: 1, y: 1 }, 'lost'], get('x', 1), get('y', {})],
    /^invalid: stale read/,
  ],
  [
    'a timed-out write without a free revision',
    [x1, put('x', 9, 'lost'), put('y', 2, 12), get('x', { value: 9, revision: 12 })],
    /^invalid/,
  ],
  [
    'a timed-out write with a free revision',
    [x1, put('x', 9, 'lost'), put('y', 2, 13), get('x', { value: 9, revision: 13 })],
    /^valid/,
  ],
  [
    'one timed-out delete for two absences',
    [x1, ['delete', 'x', undefined, 'lost'], get('x', {}), put('x', 2, 20), get('x', {})],
    /^invalid/,
  ],
  [
    'a skipped delete without a revision',
    [x1, ['delete', 'x', undefined, true], x3, watch(11, e1, e3)],
    /skipped the delete of x and delivered revision 13/,
  ],
  [
    'an event for a delete that cannot have found the key',
    [['delete', 'x', undefined, 'lost'], watch(1, event('x', 5))],
    /^invalid/,
  ],
  [
    'a tombstone for an absent key',
    [['delete', 'x', undefined, { revision: 5 }], watch(1, event('x', 5))],
    /^valid/,
  ],
  [
    'a conditional delete of another version',
    [x1, x2, ['delete', 'x', { ifVersion: 11 }, { deleted: 1 }], get('x', {})],
    /^invalid/,
  ],
  [
    'a conditional delete that is wrongly refused',
    [x1, ['delete', 'x', { if_version: 11 }, false], get('x', 1)],
    /spurious rejection/,
  ],
  [
    'an ETag that a timed-out write would have to reuse',
    [
      put('x', 1, { ETag: 'a' }),
      put('x', 2, { etag: 'b' }),
      put('x', 3, 'lost'),
      update(4, 'a', { etag: 'c' }),
    ],
    /^invalid/,
  ],
  [
    'succeeded: false',
    [x1, update(2, 11, { succeeded: false, header: { revision: '11' } }), get('x', 1)],
    /spurious rejection/,
  ],
  ['status 412', [x1, update(2, 11, { error: '412' }), get('x', 1)], /spurious rejection/],
  [
    'another error',
    [x1, update(2, 11, { error: 'SlowDown' }), get('x', 1)],
    /^valid.*not checked: error SlowDown \(1 time\)/,
  ],
  [
    'version 0 for an absent key',
    [update(1, 0, { revision: 5 }), update(2, 0, { revision: 6 }), get('x', 2)],
    /^invalid/,
  ],
  ['a counter from 0', [put('x', 1, { version: 0 }), update(2, 0, { version: 1 }), get('x', 2)], /^valid/],
  [
    'a counter that goes back',
    [put('x', 1, { version: 5 }), put('x', 2, { version: 4 }), get('x', 2)],
    /^invalid/,
  ],
  ['a counter beside mod_revision', [x1, x2, get('x', { version: 2, mod_revision: 12, value: 2 })], /^valid/],
  ['a list of names', [x1, put('y', 1, 12), list(['x'])], /stale read: process 0 returned y absent/],
  [
    'two pages',
    [x1, put('y', 1, 12), list({ entries: ['x'], more: true }), list({ entries: ['y'] }, { after: 'x' })],
    /^valid/,
  ],
  [
    'a page with a hole',
    [x1, put('y', 1, 12), list({ entries: ['y'], more: true }, { limit: 1 })],
    /^invalid/,
  ],
  [
    'a later page of an old snapshot',
    [
      x1,
      put('y', 1, 12),
      list({ items: ['x'], continue: 't', revision: 12 }),
      put('z', 1, 13),
      list({ items: ['y'], revision: 12 }, { continue: 't' }),
    ],
    /^valid/,
  ],
  [
    'a bookmark',
    [x1, watch(11, { events: [{ type: 'BOOKMARK', resourceVersion: '11' }] }, e1)],
    /premature progress/,
  ],
  [
    '64-bit revisions',
    [
      put('x', 1, { revision: large(1) }),
      put('x', 2, { revision: large(2) }),
      watch(large(1), event('x', large(2), 2)),
    ],
    /skipped .* at revision 9000000000000000001 and/,
  ],
  [
    'a gap after a failed poll',
    [
      x1,
      x2,
      x3,
      watch(11, e1),
      ['poll', '', undefined, { error: 'timeout' }],
      ['poll', '', undefined, { responses: [e3] }],
    ],
    /^valid/,
  ],
  [
    'no watch after a compaction',
    [x1, watch(11, e1), ['compact', '', 11, null]],
    /^valid.*not checked: opening a watch after a compaction/,
  ],
  [
    'an unused member',
    [x1, get('x', { value: 1, lease: 7 })],
    /^valid.*not checked: member lease \(1 time\)/,
  ],
  [
    'creates without a rival',
    [
      ['create', 'x', 1, null],
      ['create', 'y', 1, null],
    ],
    /^unknown: nothing to check/,
  ],
  [
    'a race of creates',
    [
      ['create', 'x', 1, null],
      ['create', 'x', 2, false],
    ],
    /^valid.*each conditional write/,
  ],
  ...[null, { succeeded: true }, { revision: 13 }].map((result): [string, Call[], RegExp] => [
    `a second conditional delete that returns ${JSON.stringify(result)}`,
    [x1, ['delete', 'x', { ifVersion: 11 }, { revision: 12 }], ['delete', 'x', { ifVersion: 11 }, result]],
    /^invalid/,
  ]),
  [
    'a delete on the condition that the key is absent',
    [['delete', 'x', { ifVersion: 0 }, null], x1, get('x', 1)],
    /^valid/,
  ],
  ...[-1, '*'].flatMap((any): [string, Call[], RegExp][] => [
    [`version ${any} of a key that exists`, [x1, update(2, any, { revision: 12 }), get('x', 2)], /^valid/],
    [`version ${any} of an absent key`, [update(2, any, { revision: 12 }), get('x', 2)], /^invalid/],
  ]),
  [
    'an ETag with and without quotes',
    [put('x', 1, { etag: '"a"' }), list([{ key: 'x', etag: 'a' }])],
    /^valid/,
  ],
  ['"not found" for a key that exists', [x1, get('x', { error: 'NoSuchKey' })], /^invalid: stale read/],
  [
    '"not found" for a deleted key',
    [x1, ['delete', 'x', undefined, true], get('x', { error: '404 Not Found' })],
    /^valid[^(]*$/,
  ],
  [
    'a rejection with details',
    [x1, update(2, 11, { error: 'nats: wrong last sequence: 4' }), get('x', 1)],
    /spurious/,
  ],
  [
    'a rejected write that took effect',
    [x1, update(2, 9, false), get('x', 2)],
    /^invalid: failed write took effect: process 0 saw x = 2, though the update by process 0 had reported no effect/,
  ],
  ['a value from the future', [get('x', 1), x1], /which no client had requested yet/],
  [
    'a response whose other members are 0',
    [x1, x2, x3, watch(11, e1, { ...Object(e3), started: 0, progress: 0, compacted: 0 })],
    /^invalid: missed event/,
  ],
  ['a watch from now that skips its first event', [watch(null), x1, x2, poll(e2)], /skipped the put of 1/],
  ['the same for a write without a revision', [watch(null), put('x', 1, null), x2, poll(e2)], /^invalid/],
  ['a watch from now that skips the past', [x1, watch(null), x2, poll(e2)], /^valid/],
  [
    'two states at one revision',
    [
      x1,
      list({ entries: ['x'], revision: 11 }),
      ['delete', 'x', undefined, true],
      get('x', { revision: 11 }),
    ],
    /^invalid: two states at one revision/,
  ],
  [
    'a lost update whose versions could also be counters',
    [put('x', 1, 1), put('x', 2, 2), update(3, 1, { revision: 3 }), get('x', { value: 3, version: 3 })],
    /^invalid/,
  ],
  [
    'a stale read beside counters that are no revisions',
    [x1, get('x', { value: 1, version: 1 }), x2, get('x', { value: 1, version: 1 })],
    /^invalid: stale read.*assuming that version counts/,
  ],
  ['revisions that are always 0', [put('x', 1, 0), put('x', 2, 0), get('x', 2)], /^valid.*revision 0 means/],
  ['a revision that falls to 0', [x1, put('x', 2, 0), get('x', 2)], /^invalid/],
  [
    'a condition on a counter that no result shows',
    [x1, update(2, 1, { revision: 12 }), get('x', 2)],
    /^unknown.* valid with --assume version-is-counter/,
  ],
  ['writes alone', [x1, x2], /^unknown: nothing to check/],
  [
    'an unknown type of event',
    [x1, watch(11, { events: [{ type: 'ERROR', key: 'x', revision: 11 }] })],
    /^unknown.*its type must be/,
  ],
])('%s', async (_, calls, expected) => {
  expect(await verdict(calls)).toMatch(expected);
});

describe('pages', () => {
  const writes = (...keys: string[]): Call[] => keys.map((key, i) => put(key, 1, 11 + i));
  /** Each page continues the one before it with a token. */
  const pages = (...all: string[][]): Call[] =>
    all.map((entries, i) =>
      list(
        { entries, next: i + 1 < all.length ? `t${i + 1}` : null },
        { limit: 2, next: i === 0 ? null : `t${i}` },
      ),
    );

  it.each<[string, Call[], RegExp]>([
    ['lose no key between them', [...writes('a', 'b', 'c'), ...pages(['a'], ['c'])], /returned b absent/],
    ['nor around an empty one', [...writes('a', 'b', 'c'), ...pages(['a'], [], ['c'])], /returned b absent/],
    [
      'nor after a full last one',
      [...writes('a', 'b', 'c', 'd'), ...pages(['a'], ['b', 'c'])],
      /returned d absent/,
    ],
    ['nor in another order', [...writes('a', 'b', 'c'), ...pages(['c'], ['a'])], /^invalid/],
    [
      'nor if their tokens were not recorded',
      [...writes('a', 'b', 'c'), list({ entries: ['a'], more: true }), list(['c'], { continue: 't' })],
      /returned b absent/,
    ],
    ['repeat no key', [...writes('a', 'b'), ...pages(['a', 'b'], ['b'])], /listed b twice/],
    [
      'may be in any order',
      [...writes('a', 'b', 'c'), ...pages(['c', 'a'], ['b'])],
      /^valid.*not in byte order/,
    ],
    [
      'may miss a key that is written between them',
      [...writes('a', 'c'), ...pages(['a'], ['c']).toSpliced(1, 0, put('b', 1, 20))],
      /^valid/,
    ],
  ])('%s', async (_, calls, expected) => {
    expect(await verdict(calls)).toMatch(expected);
  });
});

it("does not reinterpret an adapter's results, and does not expect its watch to be ready", async () => {
  const inRun = async (calls: readonly Call[]) => {
    const mark = { type: 'info', process: 'nemesis', f: 'phase', value: 'main', time: 0 } as const;
    const ops = Array.from(historyOf(calls), ({ index: _index, ...op }) => op);
    return (await kvChecker().check(History.of([mark, ...ops]), budget({}))).validity;
  };
  const lostValue = [x1, get('x', { version: 11 })];
  expect(await verdict(lostValue)).toMatch(/^unknown.* valid with --assume gets-omit-values/);
  expect(await inRun(lostValue)).toBe('invalid');
  expect(await inRun([watch(null), x1, x2, poll(e2)])).toBe('valid');
});

it('reads pages as one snapshot only if they have one revision', async () => {
  const first = list({ entries: [{ key: 'a', value: 0 }], revision: 11, more: true }, { limit: 1 });
  const withSecond = (value: number, revision: number) =>
    verdict([
      put('a', 0, 10),
      x1,
      first,
      x2,
      x3,
      list({ entries: [{ key: 'x', value }], revision, more: false }, { limit: 1, after: 'a' }),
    ]);
  expect(await withSecond(1, 11)).toMatch(/^valid/);
  expect(await withSecond(3, 13)).toMatch(/^valid/);
  expect(await withSecond(2, 12)).toMatch(/^invalid: revision decreased/);
  // Together, these pages are not the state at either revision.
  const second = list({ entries: ['x'], revision: 12, more: false }, { after: 'a' });
  expect(
    await verdict([
      put('a', 0, 10),
      x1,
      first,
      ['delete', 'a', undefined, { deleted: true, revision: 12 }],
      second,
    ]),
  ).toMatch(/^valid/);
});

it('lets a watch start only at a revision that the store has reached', async () => {
  const from = (started: number, ...events: (typeof e1)[]) => [
    x1,
    watch(null, { started }),
    x2,
    x3,
    poll(...events),
  ];
  expect(await verdict(from(11, e2, e3))).toMatch(/^valid/);
  expect(await verdict(from(12, e3))).toMatch(
    /^invalid: watch started in the future: .* revision 12, .* got revision 12/,
  );
  expect(await verdict(from(12, e3), 'decreased')).toMatch(/^valid: only allowed anomalies \(1 decreased/);
  expect(await verdict([x1, watch(13), x2, x3, poll(e3)])).toMatch(/^valid/);
});

it.each(['time', 'memory'] as const)('stops before the search if its %s has run out', async (cause) => {
  const history = historyOf(Array.from({ length: 5000 }, (_, n) => put('x', n, n + 1)));
  const search = vi.spyOn(WitnessSearch.prototype, 'quickly');
  let polls = 0;
  const { lacks } = await kvChecker().check(history, { giveUp: () => (++polls === 2 ? cause : undefined) });
  expect(lacks).toEqual([{ of: cause }]);
  expect(search).not.toHaveBeenCalled();
  search.mockRestore();
});

describe('the result', () => {
  const check = (calls: readonly Call[], limits = budget({})) => kvChecker().check(historyOf(calls), limits);
  const valid = [x1, x2, put('y', 1, 13), get('x', 2), list(['x', 'y'])];
  afterEach(() => void vi.restoreAllMocks());

  it('is unknown if the verifier rejects the witness', async () => {
    vi.spyOn(WitnessSearch.prototype, 'quickly').mockReturnValue([]);
    expect(await verdict(valid)).toBe(
      'unknown: the verifier rejected the order that the checker found: operation 0 never takes effect',
    );
  });

  it('is valid if only the thorough search finds a witness, and unknown if that gives up', async () => {
    vi.spyOn(WitnessSearch.prototype, 'quickly').mockReturnValue(undefined);
    expect(await verdict(valid)).toMatch(/^valid/);
    vi.spyOn(WitnessSearch.prototype, 'thoroughly').mockReturnValue({ kind: 'gave-up', cause: 'time' });
    expect(await check(valid, budget({ timeMs: 600_000 }))).toMatchObject({
      validity: 'unknown',
      summary: 'the check of the kv ran out of time (10 min allowed)',
      lacks: [{ of: 'time' }],
    });
  });

  it('says how far the search got, whenever its time runs out', async () => {
    const history = historyOf(Array.from({ length: 1200 }, (_, n) => put('x', n, n + 1)));
    const summaries = new Set<string>();
    for (let polls = 2; polls < 10; polls++) {
      let left = polls;
      const result = await kvChecker().check(history, { giveUp: () => (--left > 0 ? undefined : 'time') });
      summaries.add(result.summary);
    }
    expect(summaries).toContain(
      'the check of the kv ran out of time; the search got as far as operation 1000, 41% of the way through the history',
    );
  });

  it('is unknown if the check is interrupted', async () => {
    expect(await check(valid, budget({ interrupted: () => true }))).toEqual({
      validity: 'unknown',
      summary: 'the check of the kv was interrupted',
      lacks: [],
    });
  });

  it('counts the operations on each key', async () => {
    expect((await check(valid)).details).toMatchObject({
      keys: { total: 2, valid: 2 },
      perKey: [
        { key: 'x', operations: 3 },
        { key: 'y', operations: 1 },
      ],
      kv: { operations: 5, stale: 0 },
    });
  });

  it('counts each kind of violation, and shows the operations of the first', async () => {
    expect(await check([x1, x2, get('x', 1), watch(11, e1, e1)])).toMatchObject({
      summary: expect.stringMatching(/\(in all: 1 stale and 1 duplicated\)$/),
      details: { stale: 1, duplicated: 1 },
      counterexamples: [{ culprit: 4 }, { culprit: 6, evidence: { kind: 'elements', watch: {} } }],
    });
  });
});

describe('--allow waives one guarantee', () => {
  const batch: Call = ['batch', '', { x: 1, y: 1 }, { revision: 11 }];
  const examples: Record<string, Call[]> = {
    unexpected: [x1, watch(11, e1, event('x', 12)), get('x', { revision: 12 })],
    decreased: [x1, x2, get('x', { value: 1, version: 11, revision: 11 })],
    conflicting: [x1, get('x', { value: 1, version: 12 })],
    unchanged: [put('x', 1, { version: 3 }), put('x', 1, { version: 3 }), get('x', { value: 1, version: 3 })],
    stale: [x1, x2, get('x', 1)],
    spurious: [x1, update(2, 11, { error: 'PreconditionFailed' }), get('x', 1)],
    inconsistent: [
      x1,
      get('x', { value: 1, revision: 11 }),
      put('x', 2, 'lost'),
      get('x', { value: 2, version: 12, revision: 11 }),
    ],
    unordered: [x1, x2, watch(11, e2, e1)],
    duplicated: [x1, watch(11, e1, e1)],
    missed: [x1, x2, watch(11, e2)],
    split: [batch, watch(11, e1, event('y', 11, 1))],
    early: [x1, x2, watch(12, e1, e2)],
    overtaken: [x1, watch(11, { progress: 11 }, e1)],
  };
  const twoWinners: Call[] = [
    ['create', 'z', 1, null],
    ['create', 'z', 2, null],
  ];

  it.each(Object.entries(examples))('%s', async (kind, calls) => {
    expect(await verdict(calls, kind)).toMatch(new RegExp(`^valid: only allowed anomalies \\(1 ${kind}\\)`));
    expect(await verdict([...calls, ...twoWinners], kind)).toMatch(/^invalid: no valid order/);
    for (const other of [[], ...Object.keys(examples).map((each) => [each])].filter(
      ([each]) => each !== kind,
    ))
      expect(await verdict(calls, ...other), other.join()).toMatch(/^invalid/);
  });

  it('lets a write of the current value keep a revision that only reads return', async () => {
    const read = (value: number) => get('x', { value, ModifyIndex: 7 });
    const calls = [put('x', 1, true), read(1), put('x', 1, true), read(1)];
    expect(await verdict(calls)).toMatch(/^invalid/);
    expect(await verdict(calls, 'unchanged')).toMatch(/^valid/);
    expect(await verdict([...calls, put('x', 2, true), read(2)], 'unchanged')).toMatch(/^invalid/);
  });

  it('lets a write of the current value return its old revision', async () => {
    const calls = [x1, put('y', 1, 12), x1, watch(11, e1, event('y', 12, 1))];
    expect(await verdict(calls)).toMatch(/^invalid: revision did not increase/);
    expect(await verdict(calls, 'unchanged')).toMatch(/^valid/);
  });
});

it('a file with a member that the checker does not understand is refused by name and line', () => {
  const read = (call: Call) => () =>
    withKnownCalls(
      { history: historyOf([x1, call]), notes: [], lineOf: (index: number) => index + 1 } as never,
      'h.jsonl',
      'kv',
    );
  expect(read(list({ entries: [] }, { delimiter: '/' }))).toThrow(
    /3: the argument of the list has delimiter/,
  );
  expect(read(get('x', { value: 1, expired: true }))).toThrow(/4: the result of the get has expired/);
});
