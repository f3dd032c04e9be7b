// Sessions, snapshots, changes of the membership and transfers of the leadership in a running cluster.

import { expect, test } from 'vitest';
import { AdministeredCluster } from './administered-cluster.fixture.ts';

/** Digests of the state of these nodes. */
function states(cluster: AdministeredCluster, names = cluster.names): ReadonlySet<string | undefined> {
  return new Set(names.map((name) => cluster.world.machine(name).watched?.replica?.hash()));
}

test('a repeated command of a session is executed once, with any leader and after a restart of all nodes', async () => {
  const cluster = await AdministeredCluster.started({ flags: ['--snapshot-every=20'] });
  const { machines } = cluster.world;
  const { session } = await cluster.askUntilOk('n1', 'POST', '/sessions', { idleMs: 3_600_000 });
  const add = (node: string, sequence: number) =>
    cluster.askUntilOk(node, 'POST', `/registers/sum/add?session=${String(session)}&sequence=${sequence}`, 1);
  for (let sequence = 1; sequence <= 50; sequence += 1) {
    expect(await add(cluster.names[sequence % 3] ?? '', sequence)).toEqual({ added: true, value: sequence });
    expect(await add('n1', sequence)).toEqual({ added: true, value: sequence });
    if (sequence !== 25) continue;
    const leader = cluster.leader ?? '';
    cluster.world.machine(leader).kill();
    cluster.start(leader);
  }
  for (const machine of machines) machine.kill();
  cluster.start(...cluster.names);
  expect(await add('n1', 50)).toEqual({ added: true, value: 50 });
  expect(await cluster.askUntilOk('n1', 'GET', '/registers/sum')).toEqual({ value: 50 });
  await cluster.pass(1_000);
  expect(states(cluster).size).toBe(1);
  for (const { watched } of machines) expect(watched?.replica?.snapshotIndex).toBeGreaterThan(20);
});

test('the membership grows by a node that catches up from a snapshot, and shrinks by the leader', async () => {
  const cluster = await AdministeredCluster.started({
    nodes: ['n1', 'n2', 'n3', 'n4'],
    flags: ['--voters=n1,n2,n3', '--snapshot-every=20'],
  });
  for (let i = 0; i < 50; i += 1) await cluster.askUntilOk('n1', 'PUT', `/registers/k${i % 7}`, i);
  expect(await cluster.change('n1', { add: 'n4' })).toMatchObject({
    membership: { voters: ['n1', 'n2', 'n3'], learners: ['n4'] },
  });
  expect(await cluster.change('n1', { promote: 'n4' })).toMatchObject({
    membership: { voters: ['n1', 'n2', 'n3', 'n4'] },
  });
  expect(await cluster.askUntilOk('n4', 'GET', '/registers/k1')).toEqual({ value: 43 });
  await cluster.pass(1_000);
  expect(states(cluster).size).toBe(1);
  const former = cluster.leader ?? '';
  const others = cluster.names.filter((name) => name !== former);
  const [asked = ''] = others;
  await cluster.change(asked, { remove: former });
  cluster.world.machine(former).kill();
  await cluster.askUntilOk(asked, 'PUT', '/registers/k1', 'after');
  await cluster.pass(1_000);
  expect(states(cluster, others).size).toBe(1);
  const { membership } = await cluster.askUntilOk(asked, 'GET', '/status');
  expect((membership as { readonly voters: unknown }).voters).not.toContain(former);
});

test('the membership does not change for invalid requests', async () => {
  const cluster = await AdministeredCluster.started();
  for (const [change, code] of [
    [{ promote: 'n9' }, 'unknown-node'],
    [{ remove: 'n9' }, 'unknown-node'],
    [{ voters: [] }, 'bad-membership'],
    [{ add: 'n9', address: 'nowhere' }, 'bad-request'],
    [{ grow: true }, 'bad-request'],
  ] as const) {
    const { body } = await cluster.ask('n1', 'POST', '/membership', change);
    expect(body, JSON.stringify(change)).toMatchObject({ error: { code, definite: true } });
  }
});

test('the leadership is transferred on request', async () => {
  const cluster = await AdministeredCluster.started();
  for (const to of cluster.names) {
    await cluster.askUntilOk('n1', 'POST', '/transfer', { to });
    await cluster.until(`${to} as the leader`, () => cluster.leader === to);
  }
  const { body } = await cluster.ask('n3', 'POST', '/transfer', { to: 'n9' });
  expect(body).toMatchObject({ error: { code: 'unknown-node' } });
});

test('a node takes a snapshot on request, answers stale reads without a majority, and has metrics', async () => {
  const cluster = await AdministeredCluster.started();
  const { world } = cluster;
  await cluster.askUntilOk('n1', 'PUT', '/registers/a', 1);
  expect(await cluster.askUntilOk('n1', 'GET', '/registers/a')).toEqual({ value: 1 });
  const { applied } = world.machine('n1').watched?.replica ?? {};
  expect(await cluster.askUntilOk('n1', 'POST', '/snapshot')).toEqual({ snapshot: applied });
  for (const name of ['n2', 'n3']) world.machine(name).kill();
  expect(await cluster.askUntilOk('n1', 'GET', '/registers/a?consistency=stale')).toEqual({ value: 1 });
  expect((await cluster.ask('n1', 'GET', '/registers/a')).status).not.toBe(200);
  const attempt = await world.time.runFor(cluster.call('n1', { method: 'GET', path: '/metrics' }));
  const metrics = attempt.kind === 'replied' ? attempt.body : '';
  for (const name of [
    'term',
    'is_leader',
    'commit_index',
    'applied_index',
    'leader_changes_total',
    'elections_started_total',
    'disk_sync_ms_bucket{le="+Inf"}',
    'read_ms_bucket{le="+Inf"}',
    'waiting_proposals',
    'proposals_dropped_total',
    'snapshots_taken_total',
    'snapshots_restored_total',
  ]) {
    expect(metrics).toMatch(new RegExp(`^faultline_register_${name.replace(/[{+}]/g, '\\$&')} \\d+$`, 'm'));
  }
  expect(metrics).toMatch(/^faultline_register_read_ms_count [1-9]/m);
});
