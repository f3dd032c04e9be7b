import { expect, it } from 'vitest';
import type { Json } from '../../../checkers/json.ts';
import { Stream } from '../../core/random.ts';
import type { RoleSystem } from '../../core/system.ts';
import { elapsedMs } from '../../core/time/clock.ts';
import { corrupt } from '../files/corrupt.ts';
import { power } from '../machine/machine-faults.ts';
import { partition } from '../network/partition.ts';
import { FakeCluster, never } from '../testdata/fake-cluster.ts';
import { kill } from './process-faults.ts';

/** `ends`: how far the log of each node goes. */
function clusterOf(size: number, settings: Partial<RoleSystem> = {}, seed = 7) {
  const cluster = new FakeCluster(size);
  const ends = new Map<string, number>();
  const system: RoleSystem = {
    ...cluster.system(),
    logEnds: async ({ name }) => [ends.get(name) ?? 0],
    ...settings,
  };
  const context = cluster.context({ system, stream: Stream.of(seed) });
  const faults = [corrupt, kill, partition, power].map((fault) => fault.make(context).nemesis);
  const call = (f: string, value?: Json) => {
    const nemesis = faults.find(({ fs }) => fs.includes(f));
    if (nemesis === undefined) throw new Error(`no fault accepts ${f}`);
    return nemesis.invoke({ f, ...(value !== undefined && { value }) }, never);
  };
  return { cluster, ends, call };
}

it('a damaged node starts when all others have the same data', async () => {
  const { cluster, ends, call } = clusterOf(3);
  ends.set('n1', 5);
  void cluster.timer.sleep(3_000).then(() => ends.set('n3', 5));
  expect(await call('corrupt', ['n2'])).toMatchObject({ status: 'applied' });
  expect(elapsedMs(cluster.timer, 0)).toBe(3_000);
});

it('the corruption is undone if the others do not catch up in time', async () => {
  const { cluster, ends, call } = clusterOf(3);
  ends.set('n1', 5);
  expect(await call('corrupt', ['n2'])).toMatchObject({
    status: 'skipped',
    reason: 'n2: could not verify within 10 s that n1, n3 have the same data',
  });
  expect(cluster.activeFaults()).toEqual([]);
  expect(cluster.journal.filter((line) => line.startsWith('ended'))).toEqual([]);
});

it('a majority keeps its data, and can exchange it', async () => {
  const { cluster, call } = clusterOf(3);
  const refuses = async (node: string, reason: string) => {
    const before = cluster.journal.length;
    expect(await call('corrupt', [node])).toMatchObject({
      status: 'skipped',
      reason: expect.stringContaining(`${node}: ${reason}; `),
    });
    expect(cluster.journal.length).toBe(before);
  };
  await call('kill', ['n3']);
  await refuses('n1', 'n3 may be missing data: it is dead');
  await call('start');
  cluster.claims = [[{ node: 'n2', term: 1 }]];
  await call('start-partition', 'leader');
  await refuses('n1', 'the other nodes may be missing data: partition is active');
  // The partition is between this node and the others.
  expect((await call('corrupt', ['n2'])).status).toBe('applied');
  await call('stop-partition');
  await call('mend');
  await refuses('n1', 'a majority must keep its data');
});

it('the others are left alone for a while if the system does not report its logs', async () => {
  const { cluster, call } = clusterOf(3, { logEnds: undefined } as unknown as Partial<RoleSystem>);
  expect(await call('corrupt', ['n2'])).toMatchObject({
    status: 'applied',
    evidence: { nodes: { n2: { othersLeftAloneMs: 5_000, because: expect.stringContaining('logEnd') } } },
  });
  expect(cluster.states()).toBe('running dead running');
});

it('a power loss is handled like corruption if nodes acknowledge before they sync', async () => {
  const { cluster, call } = clusterOf(3, { syncsLater: true });
  await call('power-off', ['n1']);
  expect(await call('power-off', ['n2'])).toMatchObject({
    reason: expect.stringContaining('n2: a majority must keep its data; '),
  });
  await call('kill', ['n3']);
  // Both start: the one with old data comes last.
  expect(await call('start', ['n1'])).toMatchObject({ status: 'skipped' });
  expect(await call('start')).toMatchObject({ status: 'applied' });
  expect(cluster.states()).toBe('running running running');

  const { cluster: sound, call: callSound } = clusterOf(3);
  await callSound('power-off', 'all');
  expect(sound.states()).toBe('dead dead dead');
});

it('a single node is never rolled back, since it could not detect that', async () => {
  for (let seed = 0; seed < 12; seed++) {
    const { evidence } = await clusterOf(1, {}, seed).call('corrupt', 'one');
    expect(evidence).toMatchObject({ nodes: { n1: { damage: 'flipped bit' } } });
  }
});

it('a call with force is made although the others may lack data', async () => {
  const { call } = clusterOf(3);
  await call('kill', ['n3']);
  expect(await call('corrupt', ['n1'])).toMatchObject({
    status: 'skipped',
    reason:
      'n1: n3 may be missing data: it is dead; to make the call anyway, give it the value {"targets":["n1"],"force":true}',
  });
  expect(await call('corrupt', { targets: ['n1'], force: true })).toMatchObject({
    status: 'applied',
    evidence: { force: true, nodes: { n1: { startedAlthough: 'n3 may be missing data: it is dead' } } },
  });
});

it('force does not outlast its call', async () => {
  const { call } = clusterOf(3, { syncsLater: true });
  await call('power-off', { targets: ['n1'], force: true });
  await call('power-on');
  await call('power-off', ['n1']);
  await call('kill', ['n3']);
  expect(await call('power-on', ['n1'])).toMatchObject({ status: 'skipped' });
});

it('nodes restart at once after a majority has lost data, since no wait could save it', async () => {
  const { call } = clusterOf(3, { syncsLater: true });
  const all = (now: string) => ({ evidence: { nodes: { n1: { now }, n2: { now }, n3: { now } } } });
  expect(await call('power-off', 'all')).toMatchObject(all('dead'));
  expect(await call('power-on')).toMatchObject(all('running'));
});
