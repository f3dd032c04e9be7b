import { expect, test } from 'vitest';
import type { Condition, Operation, Transaction } from './command.ts';
import { RegisterMap, type RegisterResult } from './register.ts';

const txn = (
  conditions: readonly Condition[],
  then: readonly Operation[],
  otherwise: readonly Operation[] = [],
): Transaction => ({ op: 'txn', if: conditions, then, else: otherwise });
const add = (key: string, amount: number): Operation => ({ op: 'add', key, amount });
const read = (key: string): Operation => ({ op: 'read', key });

function found(result: RegisterResult): readonly unknown[] {
  if (result.kind !== 'transacted') throw new Error(result.kind);
  return result.results.map((one) => ('found' in one ? one.found : one.kind));
}

test('a transaction sees its own changes, and changes several keys', () => {
  const map = new RegisterMap();
  const append: Operation = { op: 'append', key: 'l', value: 1 };
  const steps: readonly Operation[] = [
    add('a', -3),
    add('b', 3),
    append,
    append,
    read('a'),
    read('l'),
    { op: 'delete', key: 'b' },
    read('b'),
  ];
  expect(found(map.apply(txn([], steps)))).toEqual([
    'added',
    'added',
    'appended',
    'appended',
    { value: -3, version: 1 },
    { value: [1, 1], version: 1 },
    'deleted',
    {},
  ]);
  expect([map.read('a'), map.read('b'), map.read('l')]).toEqual([{ value: -3 }, {}, { value: [1, 1] }]);
});

test('an impossible operation leaves all keys as they were', () => {
  const map = new RegisterMap();
  map.apply({ op: 'write', key: 'text', value: 'x' });
  const before = [...map.entries()];
  expect(map.apply(txn([], [add('a', 1), add('text', 1)]))).toEqual({
    kind: 'impossible',
    branch: 'then',
    operation: 1,
    reason: 'no-integer',
  });
  expect(map.entries()).toEqual(before);
});

test('all conditions must hold', () => {
  const map = new RegisterMap();
  map.apply({ op: 'write', key: 'a', value: null });
  const branch = (...conditions: readonly Condition[]): unknown => {
    const result = map.apply(txn(conditions, []));
    return 'branch' in result && result.branch;
  };
  expect(branch()).toBe('then');
  expect(branch({ key: 'a', value: null }, { key: 'b', absent: true })).toBe('then');
  expect(branch({ key: 'a', value: null }, { key: 'b', value: null })).toBe('else');
  expect(branch({ key: 'a', absent: true })).toBe('else');
  expect(branch({ key: 'a', version: 0 })).toBe('then');
  expect(branch({ key: 'b', version: 0 })).toBe('else');
});

test('a version is not used again, whichever command changes the key', () => {
  const map = new RegisterMap();
  const version = (): unknown => found(map.apply(txn([], [read('a')])))[0];
  map.apply(txn([], [add('a', 1)]));
  const seen = [version()];
  map.apply({ op: 'write', key: 'a', value: 1 });
  seen.push(version());
  map.apply(txn([], [{ op: 'delete', key: 'a' }]));
  map.apply({ op: 'cas', key: 'a', from: 1, to: 2 });
  map.apply({ op: 'add', key: 'a', amount: 1 });
  seen.push(version());
  expect(new Set(seen.map((one) => JSON.stringify(one))).size).toBe(3);
});
