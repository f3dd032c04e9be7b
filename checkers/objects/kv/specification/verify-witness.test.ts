// Each way in which a witness can be wrong.

import { describe, expect, it } from 'vitest';
import type { Json } from '../../../json.ts';
import { readKvHistory } from '../reading/read-kv-history.ts';
import {
  type Call,
  e1,
  e2,
  event,
  get,
  historyOf,
  list,
  put,
  update,
  watch,
  x1,
  x2,
} from '../sequential-calls.fixture.ts';
import type { Witness } from './kv-history.ts';
import { verifyKvWitness } from './verify-witness.ts';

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
    [[x1, ['list', 'x', undefined, []]], 'left out x'],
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
  [[put('x', 1, 'lost'), x2], [{ call: 0, revision: 11.5 }], 'a new revision'],
  [[put('x', 1, 'lost'), put('x', 2, { version: 2 })], [{ call: 0, versions: [1.5] }], 'illegal version'],
  [[put('x', 1, 'lost'), put('x', 2, { version: 'a' })], [{ call: 0, versions: [1] }], 'illegal version'],
  [[put('x', 1, null)], [{ call: 0, versions: [1] }], 'illegal version'],
  [[x1], [{ call: 1 }], 'there is no call 1'],
  [[get('x', {})], [{ call: 0, key: 'x' }], 'at one point'],
  [[list({ entries: [], revision: 5 })], [{ call: 0, key: 'x' }], 'at one point'],
])('the verifier rejects a witness that invents a number or a point: %j', (calls, witness, reason) => {
  expect(verifyKvWitness(readKvHistory(historyOf(calls)), witness)).toContain(reason);
});
