// The smoke test calls for each object: a change, and a call that observes it.

import type { Call } from '../../../checkers/history/operation.ts';
import { type Json, sameValue } from '../../../checkers/json.ts';
import { refusesKvCall, replyOf } from '../../../checkers/objects/kv/reading/read-reply.ts';
import { valueOf } from '../clients/call-results.ts';

export interface FirstCalls {
  readonly change: Call;
  /** `undefined`: the change itself returns what is expected. */
  readonly look?: Call;
  /** Whether the value shows the change. */
  readonly shows: (value: Json | undefined) => boolean;
  /** Whether the value shows an unmodified object. By default, that is nothing, 0 or an empty list. */
  readonly isEmpty?: (value: Json | undefined) => boolean;
  /** Whether the value has the wrong form, although `isEmpty` accepts it. */
  readonly isMalformed?: (value: Json | undefined) => boolean;
  /** What `shows` accepts. */
  readonly expected: string;
  /** Undoes the change where another client would have to wait. */
  readonly undo?: Call;
}

const read = { f: 'read' };
const isList = (value: Json | undefined): value is readonly Json[] => Array.isArray(value);
const isOne = (value: Json | undefined): boolean => value === 1;

export const firstCalls: Readonly<Record<string, FirstCalls>> = {
  register: { change: { f: 'write', value: 1 }, look: read, shows: isOne, expected: '1' },
  set: {
    change: { f: 'add', value: 1 },
    look: read,
    shows: (value) => isList(value) && value.includes(1),
    expected: 'the list of its elements, [1]',
  },
  counter: {
    change: { f: 'add', value: 1 },
    look: read,
    shows: (value) => typeof value === 'number' && value >= 1,
    expected: 'the sum, 1',
  },
  queue: { change: { f: 'enqueue', value: 1 }, look: { f: 'dequeue' }, shows: isOne, expected: '1' },
  log: {
    change: { f: 'send', value: 1 },
    look: { f: 'poll', value: 0 },
    shows: (value) =>
      isList(value) &&
      value.some((one) => isList(one) && typeof one[0] === 'number' && sameValue(one[1] ?? null, 1)),
    expected: 'a list of records with their offsets, [[0, 1]]',
  },
  kv: {
    change: { f: 'put', value: 1 },
    look: { f: 'get' },
    shows: (value) => isOne(valueOf(replyOf('get', value).value).value),
    isEmpty: (value) => replyOf('get', value).value === undefined,
    isMalformed: (value) => refusesKvCall({ f: 'get', key: 'k' }, value) !== undefined,
    expected: 'the value with its version, { value: 1, version }',
  },
  lock: {
    change: { f: 'acquire', value: 'first' },
    shows: (value) => value === undefined || typeof value === 'number',
    expected: 'nothing, or a numeric fencing token',
    undo: { f: 'release', value: 'first' },
  },
  fencing: {
    change: { f: 'acquire', value: 'first' },
    shows: (value) => typeof value === 'number',
    expected: 'a numeric fencing token',
    undo: { f: 'release', value: 'first' },
  },
  ids: { change: { f: 'generate' }, shows: (value) => value !== undefined, expected: 'an ID' },
};
