import { expect, test } from 'vitest';
import { concurrencyLimit, onUpdate, processLimit, untilOk } from './feedback.ts';
import { pipe } from './generator.ts';
import { imperfect, lines, perfectInfo, quick } from './simulate.ts';
import { none, repeat } from './sources.ts';
import { eachThread, onClients } from './threads.ts';

const read = { f: 'read' };

test('untilOk repeats until a call is ok, separately on each thread within eachThread', () => {
  const plan = pipe(eachThread(untilOk(repeat(read))), onClients);
  expect(lines(imperfect(plan))).toEqual([
    '0 p0 invoke read',
    '0 p1 invoke read',
    '10 p0 fail read',
    '10 p1 fail read',
    '10 p0 invoke read',
    '10 p1 invoke read',
    '20 p0 info read',
    '20 p1 info read',
    '20 p2 invoke read',
    '20 p3 invoke read',
    '30 p2 ok read',
    '30 p3 ok read',
  ]);
});

test('processLimit ends before another process is needed', () => {
  const plan = pipe(repeat(read), processLimit(3), onClients);
  expect(lines(perfectInfo(plan))).toEqual([
    '0 p0 invoke read',
    '0 p1 invoke read',
    '10 p0 info read',
    '10 p1 info read',
    '10 p2 invoke read',
    '20 p2 info read',
  ]);
});

test('concurrencyLimit is never exceeded', () => {
  const plan = pipe(repeat(read, 200), concurrencyLimit(3), onClients);
  let open = 0;
  let most = 0;
  for (const op of imperfect(plan, { threads: 10 })) {
    open += op.type === 'invoke' ? 1 : -1;
    most = Math.max(most, open);
  }
  expect(most).toBe(3);
});

test('onUpdate can replace the generator after an event', () => {
  const stopAtFailure = onUpdate((plan, _, event) => (event.type === 'fail' ? none : plan));
  const plan = pipe(repeat(read), stopAtFailure, onClients);
  expect(lines(imperfect(plan, { threads: 1 }))).toEqual(['0 p0 invoke read', '10 p0 fail read']);
  expect(quick(plan, { maxOps: 20 })).toHaveLength(40);
});
