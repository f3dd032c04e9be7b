// Small histories for each form of result, each kind of `--allow`, and each way in which a witness can be wrong.

import { describe, expect, it } from 'vitest';
import { budget } from '../../checker.ts';
import { withKnownCalls } from '../../formats/calls/known-calls.ts';
import { History, type NewOp } from '../../history/history.ts';
import type { Json } from '../../json.ts';
import { kvChecker } from './kv-checker.ts';
import { readKvHistory } from './reading/read-kv-history.ts';
import type { Witness } from './specification/kv-history.ts';
import { verifyKvWitness } from './specification/verify-witness.ts';

/** A result of `lost` is a timeout, and one of `{ error }` a failure. */
type Call = readonly [f: string, key: string, argument: Json | undefined, result: Json];

/** The calls run one after another. */
function historyOf(calls: readonly Call[]): History {
  const ops = calls.flatMap(([f, key, value, result], i) => {
    const call = { f, key, process: result === 'lost' ? i + 1 : 0 };
    const { error: code } = Object(result);
    const end =
      result === 'lost'
        ? { type: 'info' }
        : code === undefined
          ? { type: 'ok', value: result }
          : { type: 'fail', error: { code } };
    return [
      { ...call, type: 'invoke', value },
      { ...call, ...end },
    ];
  });
  return History.of(ops.map((op, time) => ({ ...op, time }) as NewOp));
}

async function verdict(calls: readonly Call[], ...allow: string[]): Promise<string> {
  const { validity, summary } = await kvChecker(allow).check(historyOf(calls), budget({}));
  return `${validity}: ${summary}`;
}

const put = (key: string, value: Json, result: Json): Call => [
  'put',
  key,
  value,
  typeof result === 'number' ? { revision: result } : result,
];
const get = (key: string, result: Json): Call => ['get', key, undefined, result];
const update = (value: Json, ifVersion: Json, result: Json): Call => [
  'update',
  'x',
  { value, ifVersion },
  result,
];
const list = (result: Json, argument?: Json): Call => ['list', '', argument, result];
const watch = (from: Json, ...responses: Json[]): Call => ['watch', '', { from }, { responses }];
const event = (key: string, revision: Json, value?: Json): Json => ({ events: [{ key, revision, value }] });
const [x1, x2, x3] = [put('x', 1, 11), put('x', 2, 12), put('x', 3, 13)] as const;
const [e1, e2, e3] = [event('x', 11, 1), event('x', 12, 2), event('x', 13, 3)] as const;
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
    /^valid.*not checked: 1 conditional write .*SlowDown/,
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
    /^valid.*not checked: unused members \(lease\)/,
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

it.each<[string, Witness, RegExp | undefined]>([
  ['accepts the true order', [{ call: 0, revision: 11 }, { call: 1, revision: 12 }, { call: 2 }], undefined],
  [
    'rejects a missing call',
    [
      { call: 0, revision: 11 },
      { call: 1, revision: 12 },
    ],
    /never takes effect/,
  ],
  [
    'rejects a repeated call',
    [
      { call: 0, revision: 11 },
      { call: 0, revision: 12 },
    ],
    /twice/,
  ],
  [
    'rejects an order against real time',
    [
      { call: 1, revision: 10 },
      { call: 0, revision: 11 },
    ],
    /after its completion/,
  ],
  ['rejects a wrong state', [{ call: 0, revision: 11 }, { call: 2 }], /wrong state of x/],
  [
    'rejects a reused revision',
    [
      { call: 0, revision: 11 },
      { call: 1, revision: 11 },
    ],
    /new revision/,
  ],
  [
    'rejects a revision that the watch did not deliver',
    [{ call: 0, revision: 11 }, { call: 1, revision: 13 }, { call: 2 }],
    /^the watch/,
  ],
])('the verifier %s', (_, witness, expected) => {
  const kv = readKvHistory(historyOf([x1, put('x', 2, 'lost'), get('x', 2), watch(11, e1, e2)]));
  expect(verifyKvWitness(kv, witness)).toEqual(expected && expect.stringMatching(expected));
});

describe('the verifier alone rejects', () => {
  /** Replays the calls in their own order, with the revisions and versions that they returned. */
  function replay(calls: readonly Call[], ...allow: string[]): string | undefined {
    const kv = readKvHistory(historyOf(calls));
    const witness = kv.calls.map(({ revision, version }, call) => ({ call, revision, versions: [version] }));
    return verifyKvWitness(kv, witness, allow);
  }
  const batch: Call = ['batch', '', { x: 1, y: 1 }, { revision: 11 }];
  const versioned = (value: number, version: Json): Call => put('x', value, { version });

  it.each<[Call[], string]>([
    [[['delete', 'x', undefined, true]], 'a key that was absent'],
    [[x1, ['delete', 'x', undefined, false]], 'found nothing to delete'],
    [[x1, update(2, 10, { revision: 12 })], 'condition was false'],
    [[x1, ['create', 'x', 2, { revision: 12 }]], 'condition was false'],
    [[x1, update(2, 11, false)], 'condition was true'],
    [[x1, put('x', 2, null)], 'new revision'],
    [[x1, get('x', { value: 1, revision: 20 }), x2], 'new revision'],
    [[x1, get('x', { value: 1, revision: 10 })], 'old revision'],
    [[x1, get('x', {})], 'wrong state'],
    [[x1, get('x', { value: 1, version: 10 })], 'wrong state'],
    [[versioned(1, 'a'), get('x', { value: 1, version: 'b' })], 'wrong state'],
    [[versioned(1, 2), versioned(1, 2)], 'illegal version'],
    [[versioned(1, 2), versioned(2, 1)], 'illegal version'],
    [[versioned(1, 'a'), versioned(2, 'b'), versioned(3, 'a')], 'illegal version'],
    [[x1, list([])], 'left out x'],
    [[x1, list(['x', 'x'])], 'must not list x'],
    [[x1, list(['x'], { after: 'x' })], 'must not list x'],
    [[x1, ['list', 'y', undefined, ['x']]], 'must not list x'],
    [[x1, list([{ key: 'x', value: 2 }])], 'wrong state'],
    [[watch(11, e1), x1], 'had not happened'],
    [[x1, watch(11, event('x', 11, 2))], 'had not happened'],
    [[x1, watch(11, event('x', 11))], 'had not happened'],
  ])('%j', (calls, reason) => expect(replay(calls)).toContain(reason));

  it.each<[string, Call[]]>([
    ['unordered', [x1, x2, watch(11, e2, e1)]],
    ['unordered', [x1, watch(11, e1, { progress: 10 })]],
    ['unordered', [x1, watch(11, e1, { progress: 20 }, { progress: 19 })]],
    ['duplicated', [x1, watch(11, e1, e1)]],
    ['missed', [x1, x2, watch(11, e2)]],
    ['split', [batch, watch(11, e1, event('y', 11, 1))]],
    ['split', [batch, watch(11, e1)]],
    ['early', [x1, x2, watch(12, e1, e2)]],
    ['overtaken', [x1, watch(11, { progress: 11 }, e1)]],
    ['overtaken', [x1, watch(11, { progress: 11 })]],
  ])('a watch that is %s, unless that is allowed: %j', (kind, calls) => {
    expect(replay(calls)).toContain(`(${kind})`);
    expect(replay(calls, kind)).toBeUndefined();
  });
});

it.each<[Call[], Witness, string]>([
  [[x1], [{ call: 0, revision: 12 }], 'another revision'],
  [[put('x', 1, null)], [{ call: 0, revision: 12 }], 'it got a revision'],
  [[put('x', 1, { version: 1 })], [{ call: 0, versions: [2] }], 'another version'],
  [[put('x', 1, 'lost'), put('x', 2, { version: 0 })], [{ call: 0, versions: [-1] }], 'illegal version'],
  [[['delete', 'x', undefined, 'lost'], x1], [{ call: 0, revision: 5 }], 'the key was absent'],
])('the verifier rejects a witness that invents a number: %j', (calls, witness, reason) => {
  expect(verifyKvWitness(readKvHistory(historyOf(calls)), witness)).toContain(reason);
});
