import { expect, it } from 'vitest';
import { pipe } from '../../generator/generator.ts';
import { any } from '../../generator/parallel.ts';
import { invocations, simulate } from '../../generator/simulate.ts';
import { repeat } from '../../generator/sources.ts';
import { onClients, onNemesis } from '../../generator/threads.ts';
import { delay, timeLimit } from '../../generator/timing.ts';
import { backingOff } from './back-off.ts';

function callTimes(type: 'ok' | 'fail') {
  const writes = pipe(repeat({ f: 'write' }), delay(10), timeLimit(60_000), onClients, backingOff);
  const heal = pipe(repeat({ f: 'await-leader' }, 1), onNemesis);
  const ops = simulate(any(heal, writes), {
    maxOps: 20_000,
    reply: () => ({
      afterNanos: 1e6,
      outcome: type === 'ok' ? { type } : { type, error: { code: 'refused' } },
    }),
  });
  return invocations(ops).map(({ time }) => time / 1e9);
}

it('makes few calls to a stalled cluster, but keeps trying until the end', () => {
  const times = callTimes('fail');
  expect(times.length).toBeLessThan(1_000);
  expect(times.filter((time) => time > 57).length).toBeGreaterThan(8);
});

it('keeps the full rate while writes succeed', () => expect(callTimes('ok')).toHaveLength(6_001));

it('slows down while nothing succeeds, also before any heal', () => {
  const writes = pipe(repeat({ f: 'write' }), delay(10), timeLimit(60_000), onClients, backingOff);
  const reply = () => ({ afterNanos: 1e6, outcome: { type: 'info' } as const });
  expect(invocations(simulate(writes, { maxOps: 20_000, reply })).length).toBeLessThan(1_000);
});
