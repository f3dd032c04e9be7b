// With the real etcd: three members on this machine.

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Call, Outcome } from '../../../checkers/history/operation.ts';
import {
  type ProcessNode,
  type ProcessNodes,
  processNodes,
  testsNeed,
} from '../../built-in/scenarios/process-node.fixture.ts';
import { etcdSystem } from './etcd-system.ts';

const within = (ms: number): AbortSignal => AbortSignal.timeout(ms);
const timeoutMs = 60_000;

const isHere = testsNeed(['etcd'], 'etcd-server');

describe.runIf(isHere)('three etcd members', () => {
  const system = etcdSystem();
  let all: ProcessNodes;
  let nodes: readonly ProcessNode[];

  const ready = () => Promise.all(nodes.map((node) => system.awaitReady(node, within(timeoutMs))));
  const invoke = async (i: number, object: string, call: Call, how = system): Promise<Outcome> => {
    const client = await how.openClient(at(i), within(10_000), object);
    try {
      return await client.invoke({ key: 'a', ...call }, within(10_000));
    } finally {
      await client.close();
    }
  };
  const at = (i: number) => nodes[i] as ProcessNode;

  beforeAll(async () => {
    all = await processNodes(['n1', 'n2', 'n3'], system.ports);
    ({ nodes } = all);
    for (const node of nodes) await system.setUp(node, nodes);
    await Promise.all(nodes.map((node) => system.start(node, nodes)));
    await ready();
  }, 2 * timeoutMs);

  afterAll(() => all?.cleanUp());

  test('answer reads, writes and cas on every node', async () => {
    expect(await invoke(0, 'register', { f: 'read' })).toEqual({ type: 'ok' });
    for (const i of nodes.keys()) {
      expect(await invoke(i, 'register', { f: 'write', value: i })).toEqual({ type: 'ok' });
      for (const other of nodes.keys()) {
        expect(await invoke(other, 'register', { f: 'read' })).toEqual({ type: 'ok', value: i });
      }
    }
    expect(await invoke(0, 'register', { f: 'cas', value: [2, 7] })).toEqual({ type: 'ok' });
    const mismatch = await invoke(1, 'register', { f: 'cas', value: [1, 2] });
    expect(mismatch).toMatchObject({ type: 'fail', error: { code: 'cas-mismatch' } });
    const absent = await invoke(2, 'register', { f: 'cas', key: 'absent', value: [1, 2] });
    expect(absent).toMatchObject({ type: 'fail', error: { code: 'cas-mismatch' } });
  });

  test('keep sets, also beside a set whose name begins alike', async () => {
    for (const value of [1, 2])
      expect(await invoke(value, 'set', { f: 'add', value })).toEqual({ type: 'ok' });
    expect(await invoke(0, 'set', { f: 'add', key: 'ab', value: 3 })).toEqual({ type: 'ok' });
    expect(await invoke(0, 'set', { f: 'read' })).toEqual({ type: 'ok', value: [1, 2] });
  });

  test('have one holder of a lock, whose token grows', async () => {
    const acquire = { f: 'acquire', key: 'lock', value: 'one' };
    const first = await invoke(0, 'fencing', acquire);
    const token = first.type === 'ok' ? Number(first.value) : 0;
    expect(token).toBeGreaterThan(0);
    expect(await invoke(1, 'fencing', { ...acquire, value: 'two' })).toMatchObject({ type: 'fail' });
    expect(await invoke(1, 'fencing', { f: 'put', key: 'lock', value: token })).toEqual({ type: 'ok' });
    expect(await invoke(2, 'lock', { f: 'release', key: 'lock', value: 'two' })).toMatchObject({
      type: 'fail',
    });
    expect(await invoke(2, 'lock', { f: 'release', key: 'lock', value: 'one' })).toEqual({ type: 'ok' });
    expect(await invoke(1, 'fencing', { f: 'put', key: 'lock', value: token })).toMatchObject({
      type: 'fail',
    });
    const second = await invoke(1, 'fencing', { ...acquire, value: 'two' });
    expect(second.type === 'ok' && Number(second.value)).toBeGreaterThan(token);
  });

  test('execute transactions', async () => {
    const txn = (value: readonly (readonly [string, number, number | null])[]) =>
      invoke(0, 'append', { f: 'txn', value });
    expect(await txn([['append', 1, 5]])).toMatchObject({ type: 'ok', value: [['append', 1, 5]] });
    const both = await txn([
      ['r', 1, null],
      ['append', 1, 6],
      ['r', 1, null],
      ['r', 2, null],
    ]);
    expect(both).toMatchObject({
      value: [
        ['r', 1, [5]],
        ['append', 1, 6],
        ['r', 1, [5, 6]],
        ['r', 2, null],
      ],
    });
  });

  test('refuse large values definitely', async () => {
    const value = 'x'.repeat(2_000_000);
    const refused = await invoke(0, 'register', { f: 'write', key: 'large', value });
    expect(refused).toMatchObject({ type: 'fail', error: { code: 'refused' } });
    expect(await invoke(0, 'register', { f: 'read', key: 'large' })).toEqual({ type: 'ok' });
  });

  test('remove a member, and add it back empty as a voter', async () => {
    const { administration } = system;
    const voters = async () => (await administration?.voters?.(nodes, within(timeoutMs)))?.toSorted();
    expect(await invoke(0, 'register', { f: 'write', key: 'moved', value: 3 })).toEqual({ type: 'ok' });
    await administration?.remove?.(at(2), nodes, within(timeoutMs));
    expect(await voters()).toEqual(['n1', 'n2']);
    await at(2).signal('SIGKILL');
    await administration?.join?.(at(2), nodes, within(timeoutMs));
    expect(await voters()).toEqual(['n1', 'n2', 'n3']);
    expect(await invoke(2, 'register', { f: 'read', key: 'moved' })).toEqual({ type: 'ok', value: 3 });
  }, 120_000);

  test('keep acknowledged writes, and answer only serializable reads without a majority', async () => {
    expect(await invoke(1, 'register', { f: 'write', key: 'kept', value: 7 })).toEqual({ type: 'ok' });
    await Promise.all(nodes.map((node) => node.signal('SIGKILL')));
    await expect(invoke(1, 'register', { f: 'read', key: 'kept' })).rejects.toThrow('nothing is listening');
    await Promise.all(nodes.map((node) => system.start(node, nodes)));
    await ready();
    for (const i of nodes.keys()) {
      expect(await invoke(i, 'register', { f: 'read', key: 'kept' })).toEqual({ type: 'ok', value: 7 });
    }
    await Promise.all([at(0), at(1)].map((node) => node.signal('SIGKILL')));
    // etcd takes seconds to give up.
    const unanswered = await Promise.all([
      invoke(2, 'register', { f: 'read', key: 'kept' }),
      invoke(2, 'register', { f: 'write', key: 'other', value: 2 }),
    ]);
    expect(unanswered.map(({ type }) => type)).toEqual(['fail', 'info']);
    const serializable = etcdSystem({ serializable: true });
    serializable.adopt?.(nodes);
    const found = await invoke(2, 'register', { f: 'read', key: 'kept' }, serializable);
    expect(found).toEqual({ type: 'ok', value: 7 });
  }, 120_000);

  test('end', async () => {
    await system.stop(at(2));
    expect(await at(2).state()).toBe('dead');
  });
});
