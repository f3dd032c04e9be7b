import { expect, it } from 'vitest';
import type { Op } from '../../../checkers/history/operation.ts';
import { backingOff } from '../../controller/phases/back-off.ts';
import { Stream } from '../../core/random.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import { pipe } from '../../generator/generator.ts';
import { any } from '../../generator/parallel.ts';
import { script } from '../../generator/script.fixture.ts';
import { invocations, type Reply, simulate } from '../../generator/simulate.ts';
import { fromFunction } from '../../generator/sources.ts';
import { onClients } from '../../generator/threads.ts';
import { pacedByStorms } from './storm-clients.ts';

const nodes = ['n1', 'n2', 'n3'];
const nodeOf = ({ process }: Op): string => nodes[Number(process) % 3] ?? '';
const grudge = { n1: ['n2', 'n3'], n2: ['n1'], n3: ['n1'] };

/** Clients take turns from 1 s to 200 s. A call from 3 s to 4 s cuts n1 off. */
function callsWith(serves: (node: string, ms: number) => boolean) {
  const faults = [
    [1_000, { f: 'start-storm', value: { electionMs: 500, clients: 'turns' } }],
    [3_000, { f: 'start-partition' }],
    [200_000, { f: 'stop-storm' }],
  ] as const;
  const nemesis = script(faults.map(([ms, call]) => ({ time: ms * nanosPerMs, thread: 'nemesis', call })));
  const readOf = (key: string) => ({ f: 'read', key });
  const paced = pacedByStorms({ rate: 20, nodes, servers: nodes, readOf, stream: Stream.of(1) });
  const writes = fromFunction((n) => ({ f: 'write', key: `k${n}`, value: n }));
  function reply(op: Op): Reply {
    const value = { status: 'applied', evidence: { grudge } };
    if (op.f === 'start-partition') return { afterNanos: 1e9, outcome: { type: 'ok', value } };
    const node = nodeOf(op);
    const fails = op.f === 'read' && !serves(node, op.time / nanosPerMs);
    return {
      afterNanos: nanosPerMs,
      outcome: fails ? { type: 'fail', node, error: { code: 'refused' } } : { type: 'ok', node },
    };
  }
  const clients = pipe(writes, onClients, paced, backingOff);
  const ops = simulate(any(nemesis, clients), { threads: 6, reply, maxTimeMs: 203_000 });
  const calls = invocations(ops).filter(({ process }) => process !== 'nemesis');
  return (fromMs: number, toMs: number): readonly Op[] =>
    calls.filter(({ time }) => time >= fromMs * nanosPerMs && time < toMs * nanosPerMs);
}

it('follows each write with a pause and a read of its key, on the node that serves', () => {
  const calls = callsWith((node) => node === 'n2')(1_050, 3_000);
  expect(calls.map(({ f }) => f[0]).join('')).toMatch(/^(rw){15,20}$/);
  expect(new Set(calls.map(nodeOf))).toEqual(new Set(['n2']));
  expect(calls[2]?.key).toBe(calls[1]?.key);
});

it('asks every node and writes nothing while reads fail, until the storm ends', () => {
  const between = callsWith((_, ms) => ms < 2_000);
  expect(new Set(between(2_010, 200_000).map(({ f }) => f))).toEqual(new Set(['read']));
  expect(new Set(between(195_000, 200_000).map(nodeOf))).toEqual(new Set(nodes));
  expect(between(200_000, 203_000)[0]?.f).toBe('write');
});

it('is silent during a fault call, and reads the next write from the isolated node at once', () => {
  const between = callsWith((node) => node !== 'n3');
  expect(between(3_001, 4_000)).toEqual([]);
  const calls = between(4_000, 4_005);
  const write = calls.find(({ f }) => f === 'write');
  expect(calls.filter(({ f, key }) => f === 'read' && key === write?.key).map(nodeOf)).toContain('n1');
});
