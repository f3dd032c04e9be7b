import { expect, it } from 'vitest';
import type { Op } from '../../../checkers/history/operation.ts';
import { pipe, type Wrapper, wrapper } from '../../generator/generator.ts';
import { map } from '../../generator/map-calls.ts';
import { during } from '../../generator/parallel.ts';
import { invocations, simulate } from '../../generator/simulate.ts';
import { repeat } from '../../generator/sources.ts';
import { onClients, onNemesis } from '../../generator/threads.ts';
import { delay } from '../../generator/timing.ts';
import { awaitingWrites } from '../await-write.ts';
import { failover } from './failover.ts';

const second = 1e9;
const nodeOf = ({ process }: Op) => `n${(Number(process) % 2) + 1}`;

/** The seconds at which the nemesis calls. Thread 0 writes to n1, and thread 1 to n2. `suspects` are the nodes that may lead. */
function callsWith(
  acknowledges: (node: string, seconds: number) => boolean,
  { hasEffect = true, suspects = ['n1'], times = { tookMs: 0 }, companions = [] as Wrapper[] } = {},
) {
  let cutOff: readonly string[] = [];
  const withDetails = wrapper(undefined, {
    next: (self, context) => self.pass(self.inner.next(context)),
    update(self, context, op) {
      if (op.process !== 'nemesis')
        return self.around(self.inner.update(context, { ...op, node: nodeOf(op) }));
      if (op.type === 'invoke') cutOff = op.f === 'cut' && hasEffect ? [op.value as string] : [];
      const value = { status: 'applied', evidence: { minority: cutOff } };
      return self.around(self.inner.update(context, { ...op, value }));
    },
  });
  const steps = {
    cut(tried: readonly string[]) {
      const value = suspects.find((node) => !tried.includes(node));
      return value === undefined ? undefined : { f: 'cut', value };
    },
    heal: { f: 'heal' },
    isolated: () => cutOff,
    times,
  };
  const waits = awaitingWrites({ nodes: ['n1', 'n2', 'n3'], writes: ['write'], timeoutMs: 0 });
  const clients = pipe(repeat({ f: 'write', value: 1 }), delay(100), onClients);
  const ops = simulate(
    pipe(during(waits(onNemesis(failover(steps, 20_000, companions))), clients), withDetails),
    {
      reply: (op) => ({
        afterNanos: 150e6,
        outcome: acknowledges(nodeOf(op), op.time / second)
          ? { type: 'ok' }
          : { type: 'fail', error: { code: 'refused' } },
      }),
    },
  );
  return invocations(ops).flatMap(({ process, f, time }) =>
    process === 'nemesis' ? `${f} ${Math.floor(time / second)}` : [],
  );
}

it.each([1, 12])('keeps the old leader cut off for two seconds after an election of %i s', (seconds) => {
  expect(callsWith((node, at) => node === 'n2' && at >= seconds)).toEqual(['cut 0', `heal ${seconds + 2}`]);
});

it.each([
  [1, 1_150],
  [30, Infinity],
])('measures the outage of an election of %i s', (seconds, outageMs) => {
  const times = { tookMs: 0 };
  callsWith((node, at) => node === 'n2' && at >= seconds, { times });
  expect(times).toMatchObject({ outageMs: expect.closeTo(outageMs, -3) });
});

it('repeats itself with a companion, unless the store has not failed over', () => {
  const companions = [map((call) => (call.f === 'heal' ? { f: 'other heal' } : call))];
  expect(callsWith((node) => node === 'n2', { companions })).toEqual([
    'cut 0',
    'heal 2',
    'cut 3',
    'other heal 6',
  ]);
  expect(callsWith((node) => node === 'n1', { companions })).toEqual(['cut 0', 'heal 20']);
});

it('takes no write of the isolated node for a failover, and heals at the timeout', () => {
  expect(callsWith((node) => node === 'n1')).toEqual(['cut 0', 'heal 20']);
});

it('takes no write that began before the cut for a failover', () => {
  expect(callsWith((_, at) => at <= 0.15)).toEqual(['cut 0', 'heal 20']);
});

it('does not wait if the cut had no effect', () => {
  expect(callsWith(() => false, { hasEffect: false })).toEqual(['cut 0', 'heal 0']);
});

it('does nothing if no node may lead', () => {
  expect(callsWith(() => true, { suspects: [] })).toEqual([]);
});

it('isolates each node that may lead in turn', () => {
  expect(callsWith(() => true, { suspects: ['n1', 'n2'] })).toEqual(['cut 0', 'heal 2', 'cut 2', 'heal 4']);
});

it('isolates no further node after a wait has run out', () => {
  expect(callsWith((node) => node === 'n1', { suspects: ['n1', 'n2'] })).toEqual(['cut 0', 'heal 20']);
});
