import { expect, test } from 'vitest';
import { type ScriptedCall, script } from './script.ts';
import { invocations, lines, perfect, type SimulationOptions, simulate } from './simulate.ts';

const write = (time: number, thread: number, value: number): ScriptedCall => ({
  time,
  thread,
  call: { f: 'write', key: 'x', value },
});

const begun = (calls: readonly ScriptedCall[], options?: SimulationOptions) =>
  lines(invocations(perfect(script(calls), options)));

test('each call is made at its time on its thread, in any order of the list', () => {
  const calls = [
    write(500, 1, 3),
    write(100, 0, 1),
    write(500, 0, 2),
    { time: 300, thread: 'nemesis', call: { f: 'kill', value: ['n1'] } },
  ] as const;
  expect(begun(calls)).toEqual([
    '100 p0 invoke write x=1',
    '300 nemesis invoke kill =["n1"]',
    '500 p0 invoke write x=2',
    '500 p1 invoke write x=3',
  ]);
});

test('a call on a busy thread waits for it, without delaying other threads', () => {
  const slow = simulate(script([write(0, 0, 1), write(10, 0, 2), write(20, 1, 3), write(200, 0, 4)]), {
    reply: ({ value }) => ({ afterNanos: value === 1 ? 100 : 5, outcome: { type: 'ok' } }),
  });
  expect(lines(invocations(slow))).toEqual([
    '0 p0 invoke write x=1',
    '20 p1 invoke write x=3',
    '100 p0 invoke write x=2',
    '200 p0 invoke write x=4',
  ]);
});

test('simultaneous calls of a thread keep the order of the list', () => {
  expect(begun([write(7, 0, 1), write(7, 0, 2)])).toEqual([
    '7 p0 invoke write x=1',
    '17 p0 invoke write x=2',
  ]);
});
