import { expect, test } from 'vitest';
import type { Json } from '../../checkers/json.ts';
import { Stream } from '../core/random.ts';
import type { Context, Next, OpGenerator } from './generator.ts';
import { none, repeat } from './sources.ts';
import { Roster } from './thread-roster.ts';
import { askNext, GeneratorError } from './validate.ts';

function context(): Context {
  const roster = new Roster(2, Stream.of(0));
  roster.take(1);
  roster.take('nemesis');
  return roster.context(500);
}

function answering(answer: unknown): OpGenerator {
  return { next: () => answer as Next, update: () => none };
}

function op(op: unknown): unknown {
  return { kind: 'op', op, rest: none };
}

test.each<[string, unknown, string]>([
  ['a thread that is busy', op({ time: 0, thread: 1, call: { f: 'read' } }), 'thread 1 is not free'],
  [
    'a thread that does not exist',
    op({ time: 0, thread: 9, call: { f: 'read' } }),
    'thread 9 does not exist',
  ],
  ['a call without f', op({ time: 0, thread: 0, call: { value: 3 } }), 'a call must have f'],
  ['no call', op({ time: 0, thread: 0 }), 'an op must have a call'],
  [
    'a key that is not a string',
    op({ time: 0, thread: 0, call: { f: 'read', key: 3 } }),
    'key must be a string',
  ],
  [
    'a value that is not JSON',
    op({ time: 0, thread: 0, call: { f: 'w', value: Number.NaN } }),
    'must be JSON',
  ],
  ['a function as value', op({ time: 0, thread: 0, call: { f: 'w', value: [() => 1] } }), 'must be JSON'],
  ['no time', op({ thread: 0, call: { f: 'read' } }), "an op's time"],
  ['no op', { kind: 'op', rest: none }, 'must have an op'],
  ['an unknown kind', { kind: 'done' }, '{"kind":"done"}'],
  ['nothing', undefined, 'returned undefined'],
  ['a rest that is not a generator', { kind: 'pending', rest: {} }, '"rest" must be a generator'],
  [
    'an until that is not a number',
    { kind: 'pending', rest: none, until: Number.NaN },
    '"until" must be a number',
  ],
])('%s is refused with the rule that it breaks', (_, answer, rule) => {
  const ask = () => askNext(answering(answer), context());
  expect(ask).toThrow(GeneratorError);
  expect(ask).toThrow(rule);
});

test('an error thrown by a generator is reported with the time and its cause', () => {
  const cause = new Error('no such key');
  const failing: OpGenerator = {
    next: () => {
      throw cause;
    },
    update: () => none,
  };
  const ask = () => askNext(failing, context());
  expect(ask).toThrow('the generator threw in next at 500 ns: no such key');
  expect(ask).toThrow(expect.objectContaining({ cause }));
});

test.each<[string, Json]>([
  ['null', null],
  ['a list', [1, 'a', null]],
  ['an object', { a: [true] }],
])('an op with %s as its value is accepted', (_, value) => {
  const seen = askNext(repeat({ f: 'write', key: 'k', value }), context());
  expect(seen.kind === 'op' && seen.op).toEqual({
    time: 500,
    thread: 0,
    call: { f: 'write', key: 'k', value },
  });
});
