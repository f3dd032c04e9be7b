import { describe, expect, it } from 'vitest';
import type { Json } from '../../../checkers/json.ts';
import type { Administration } from '../../core/system.ts';
import { elapsedMs } from '../../core/time/clock.ts';
import { makeFault } from '../registry.ts';
import { FakeCluster, never } from '../testdata/fake-cluster.ts';

/** Three nodes that elect n2 after a few polls. */
function electing(changes: Partial<Administration> = {}) {
  const cluster = new FakeCluster(3);
  cluster.claims = [[], [], [], [{ node: 'n2', term: 2 }]];
  let voters = ['n1', 'n2', 'n3'];
  const administration = {
    voters: async () => voters,
    remove: async ({ name }) => void (voters = voters.filter((voter) => voter !== name)),
    join: async () => {},
    handOver: async () => {},
    snapshots: { take: async () => {} },
    ...changes,
  } as Administration;
  const context = cluster.context({ system: { ...cluster.system(), administration } });
  const call = (fault: string, f: string, value: Json) =>
    makeFault(fault, context).nemesis.invoke({ f, value }, never);
  return { cluster, context, call };
}

const noLeader = { status: 'skipped', reason: 'no node claims to be the leader' };

describe('an administrative call', () => {
  it.each<[string, string, Json, object]>([
    ['transfer', 'transfer-leader', ['n3'], { from: 'n2', targets: ['n3'] }],
    ['snapshot', 'take-snapshot', 'primaries', { targets: ['n2'] }],
    ['snapshot', 'install-snapshot', ['n2', 'n3'], { targets: ['n3'] }],
    ['membership', 'shrink', 'primaries', { targets: ['n2'] }],
  ])('of %s waits for a leader: %s', async (fault, f, value, evidence) => {
    const { cluster, call } = electing();
    expect(await call(fault, f, value)).toMatchObject({ status: 'applied', evidence });
    expect(cluster.claims).toHaveLength(1);
  });

  it('gives up after ten seconds', async () => {
    const { cluster, call } = electing();
    cluster.claims = [[]];
    expect(await call('transfer', 'transfer-leader', 'one')).toMatchObject(noLeader);
    expect(elapsedMs(cluster.timer, 0)).toBeGreaterThanOrEqual(10_000);
  });

  it('does not wait while it keeps a majority from being restarted', async () => {
    const { call } = electing();
    await call('kill', 'kill', ['n1', 'n3']);
    expect(await call('transfer', 'transfer-leader', 'one')).toMatchObject(noLeader);
  });

  it('lets other faults be healed while it waits in the background', async () => {
    const { cluster, context, call } = electing();
    await call('kill', 'kill', ['n1', 'n3']);
    cluster.claims = [[]];
    const { nemesis } = makeFault('transfer', context);
    const begun = await nemesis.invoke({ f: 'begin-transfer-leader', value: ['n3'] }, never);
    expect(begun.evidence).toEqual({ underway: true });
    await call('kill', 'start', ['n1', 'n3']);
    cluster.claims = [[{ node: 'n2', term: 2 }]];
    expect(await nemesis.invoke({ f: 'transfer-leader' }, never)).toMatchObject({ status: 'applied' });
  });

  it.each([
    ['gets no answer', () => new Promise<void>(() => {}), 'timed out, and may have taken effect'],
    ['times out in the store', () => Promise.reject(new Error('transfer timeout')), 'transfer timeout'],
  ])('that %s counts if the leader has stepped down', async (_, handOver, reason) => {
    const inVain = electing({ handOver });
    expect(await inVain.call('transfer', 'transfer-leader', 'one')).toMatchObject({
      status: 'skipped',
      reason,
    });
    const { cluster, call } = electing({ handOver });
    cluster.claims.push([{ node: 'n3', term: 3 }]);
    expect(await call('transfer', 'transfer-leader', 'one')).toMatchObject({
      status: 'applied',
      evidence: { from: 'n2', leaders: ['n3'] },
    });
  });

  it("keeps each node's reason if none takes a snapshot", async () => {
    const take = ({ name }: { name: string }) =>
      name === 'n1' ? new Promise<void>(() => {}) : Promise.reject(new Error(`disk of ${name} is full`));
    expect(await electing({ snapshots: { take } }).call('snapshot', 'take-snapshot', 'all')).toMatchObject({
      status: 'skipped',
      reason: 'n1: timed out, and may have taken effect; n2: disk of n2 is full; n3: disk of n3 is full',
    });
  });
});
