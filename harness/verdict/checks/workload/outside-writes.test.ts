import { expect, test } from 'vitest';
import { History, type NewOp } from '../../../../checkers/history/history.ts';
import type { CheckedRun } from '../../outcomes/check.ts';
import { withoutOutsideWrites } from './outside-writes.ts';

function call(f: string, key: string, value: number, type: 'ok' | 'fail' = 'ok'): NewOp[] {
  const op = { process: 0, time: 0, f, key };
  return [
    { ...op, type: 'invoke', ...(f === 'write' && { value }) },
    { ...op, type, value },
  ];
}

const history = History.of([
  ...call('write', 'stale', 1),
  ...call('write', 'stale', 2),
  ...call('read', 'stale', 1),
  ...call('write', 'dirty', 1, 'fail'),
  ...call('read', 'dirty', 1),
  ...call('read', 'foreign', 7),
  ...call('write', 'foreign', 7),
  ...call('write', 'relayed', 1),
]);

function uncheckedKeys(isByHand: boolean): readonly unknown[] {
  const plan = { checker: { checker: 'linearizable', model: 'cas-register' }, scenario: { isByHand } };
  const run = { plan, scenario: { outsideKeys: ['relayed', 'unused'] }, timeline: { history } };
  const checkable = withoutOutsideWrites(run as unknown as CheckedRun);
  const keys = new Set([...checkable.history].filter(({ type }) => type === 'info').map(({ key }) => key));
  expect(checkable.gaps).toHaveLength(keys.size);
  return [...keys].map((key, place) => `${key} ${checkable.gaps[place]?.status}`);
}

test('a session by hand leaves out only the keys that another client may have written, and is unknown unless it saw that client', () => {
  expect(uncheckedKeys(true)).toEqual(['foreign not-shown', 'relayed unchecked']);
});

test('any other run checks all keys', () => {
  expect(uncheckedKeys(false)).toEqual([]);
});
