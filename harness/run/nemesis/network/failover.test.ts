import { expect, it } from 'vitest';
import type { Op } from '../../../../checkers/history/operation.ts';
import { pipe, wrapper } from '../../generator/generator.ts';
import { during } from '../../generator/parallel.ts';
import { invocations, simulate } from '../../generator/simulate.ts';
import { repeat } from '../../generator/sources.ts';
import { onClients, onNemesis } from '../../generator/threads.ts';
import { delay } from '../../generator/timing.ts';
import { WriteEvidence } from '../../leaders/write-evidence.ts';
import { failover } from './failover.ts';

const second = 1e9;
const nodeOf = ({ process }: Op) => `n${(Number(process) % 2) + 1}`;

/** The seconds at which the nemesis calls. Thread 0 writes to n1, and thread 1 to n2. */
function callsWith(
  acknowledges: (node: string, seconds: number) => boolean,
  { isolated = ['n1'], hasLeader = true } = {},
) {
  const writes = new WriteEvidence();
  const observed = wrapper(undefined, {
    next: (self, context) => self.pass(self.inner.next(context)),
    update(self, context, op) {
      writes.observe({ ...op, node: nodeOf(op) });
      return self.around(self.inner.update(context, op));
    },
  });
  const steps = {
    cut: () => (hasLeader ? { f: 'cut' } : undefined),
    heal: { f: 'heal' },
    isolated: () => isolated,
    writes,
  };
  const clients = pipe(repeat({ f: 'write', value: 1 }), delay(100), onClients);
  const ops = simulate(pipe(during(onNemesis(failover(steps, 20_000)), clients), observed), {
    reply: (op) => ({
      afterNanos: 150e6,
      outcome: acknowledges(nodeOf(op), op.time / second)
        ? { type: 'ok' }
        : { type: 'fail', error: { code: 'refused' } },
    }),
  });
  return invocations(ops).flatMap(({ process, f, time }) =>
    process === 'nemesis' ? `${f} ${Math.floor(time / second)}` : [],
  );
}

it.each([1, 12])('keeps the old leader cut off for two seconds after an election of %i s', (seconds) => {
  expect(callsWith((node, at) => node === 'n2' && at >= seconds)).toEqual(['cut 0', `heal ${seconds + 2}`]);
});

it('takes no write of the isolated node for a failover, and heals at the timeout', () => {
  expect(callsWith((node) => node === 'n1')).toEqual(['cut 0', 'heal 20']);
});

it('takes no write that began before the cut for a failover', () => {
  expect(callsWith((_, at) => at <= 0.15)).toEqual(['cut 0', 'heal 20']);
});

it('does not wait if the cut had no effect', () => {
  expect(callsWith(() => false, { isolated: [] })).toEqual(['cut 0', 'heal 0']);
});

it('does nothing without a known leader', () => {
  expect(callsWith(() => true, { hasLeader: false })).toEqual([]);
});
