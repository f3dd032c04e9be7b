// Cases that random histories rarely show.

import { expect, it } from 'vitest';
import { budget, type CheckResult } from '../checker.ts';
import type { Guarantee } from '../guarantees.ts';
import { done, info, invoke, type ScriptedOp, scripted } from '../history/scripted-history.fixture.ts';
import { keepsLevel } from './keeps-level.ts';
import type { RecordingSettings } from './objects.ts';

async function check(
  model: string,
  level: Guarantee,
  ops: readonly ScriptedOp[],
  settings: RecordingSettings = {},
): Promise<CheckResult> {
  return keepsLevel(model, level, settings).check(scripted(...ops), budget({}));
}

it('checks whether a set contains an element', async () => {
  const contains = (answer: boolean): ScriptedOp[] => [
    ...done(0, 'add', 1),
    invoke(0, 'contains', 1),
    { type: 'ok', process: 0, f: 'contains', value: answer },
  ];
  expect((await check('set', 'read-your-writes', contains(true))).validity).toBe('valid');
  expect((await check('set', 'read-your-writes', contains(false))).validity).toBe('invalid');
});

it.each([
  ['set', 'add'],
  ['list', 'append'],
])('a read of a %s that has an element twice breaks every guarantee', async (model, f) => {
  const ops = (...elements: number[]) => [...done(0, f, 1), ...done(1, 'read', elements)];
  expect((await check(model, 'sequential', ops(1))).validity).toBe('valid');
  for (const level of ['sequential', 'monotonic-reads'] as const)
    expect((await check(model, level, ops(1, 1))).validity).toBe('invalid');
});

it('takes a cas of unknown outcome for done if a later cas found its value', async () => {
  const ops = [
    ...done(0, 'write', 1),
    invoke(1, 'cas', [1, 2]),
    info(1, 'cas'),
    invoke(2, 'cas', [2, 3]),
    info(2, 'cas'),
    ...done(3, 'read', 3),
    ...done(3, 'read', 1),
  ];
  expect((await check('cas-register', 'monotonic-reads', ops)).validity).toBe('invalid');
});

it('does not confuse the initial value with a later write of it', async () => {
  const ops = [
    ...done(1, 'read', 0),
    ...done(0, 'write', 1),
    ...done(1, 'read', 1),
    ...done(0, 'write', 0),
    ...done(1, 'read', 0),
  ];
  expect((await check('register', 'monotonic-reads', ops, { initial: { value: 0 } })).validity).toBe('valid');
});

it('follows only the reads of a writer if it need not see its own writes', async () => {
  const on = (key: string, ops: readonly ScriptedOp[]): ScriptedOp[] => ops.map((op) => ({ ...op, key }));
  const ops = [
    ...on('u', [...done(2, 'write', 1), ...done(2, 'read')]),
    ...on('x', done(0, 'write', 1)),
    ...on('y', done(0, 'read')),
    ...on('z', [...done(0, 'write', 1), ...done(1, 'read', 1)]),
    ...on('x', done(1, 'read')),
  ];
  expect((await check('register', 'read-your-writes', ops)).validity).toBe('invalid');
  expect((await check('register', 'monotonic-writes', ops)).validity).toBe('invalid');
  expect((await check('register', 'writes-follow-reads', ops)).validity).toBe('valid');
});
