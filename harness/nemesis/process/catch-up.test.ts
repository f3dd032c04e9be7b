import { describe, expect, it } from 'vitest';
import { invocations, simulate } from '../../generator/simulate.ts';
import { makeFault } from '../registry.ts';
import { FakeCluster, never } from '../testdata/fake-cluster.ts';

function ledByN1() {
  const cluster = new FakeCluster(3);
  cluster.claims = [[{ node: 'n1', term: 1 }]];
  const context = cluster.context();
  return { cluster, context, nemesis: makeFault('catch-up', context).nemesis };
}

const transfer = ['cut', 'SIGKILL n1', 'SIGKILL n2', 'start n1', 'start n2', 'heal'];

describe('the catch-up fault', () => {
  it.each([
    ['isolate', []],
    ['isolate-then-kill-receiver', ['SIGKILL n3', 'start n3']],
    ['isolate-then-kill-sender', ['SIGKILL n1', 'start n1']],
    ['isolate-then-cut-again', ['cut', 'heal']],
  ])('%s restarts the others before it reconnects the node, and then does %j', async (f, strike) => {
    const { cluster, nemesis } = ledByN1();
    expect(await nemesis.invoke({ f, value: ['n3'] }, never)).toMatchObject({
      status: 'applied',
      evidence: { targets: ['n3'] },
    });
    expect([...cluster.net.rules.keys()].toSorted()).toEqual(['n1→n3', 'n2→n3', 'n3→n1', 'n3→n2']);
    expect(await nemesis.invoke({ f: 'catch-up' }, never)).toMatchObject({ status: 'applied' });
    expect(cluster.journal).toEqual([...transfer, ...strike]);
    expect(cluster.activeFaults()).toEqual([]);
    expect(await nemesis.invoke({ f: 'catch-up' }, never)).toMatchObject({ status: 'skipped' });
  });

  it('is skipped if the other nodes cannot make progress', async () => {
    const { cluster, context, nemesis } = ledByN1();
    await makeFault('kill', context).nemesis.invoke({ f: 'kill', value: ['n1'] }, never);
    expect(await nemesis.invoke({ f: 'isolate', value: ['n3'] }, never)).toMatchObject({ status: 'skipped' });
    expect(cluster.net.rules.size).toBe(0);
  });

  it('does not start a node that another fault has killed', async () => {
    const { cluster, context, nemesis } = ledByN1();
    await nemesis.invoke({ f: 'isolate', value: ['n3'] }, never);
    await makeFault('kill', context).nemesis.invoke({ f: 'kill', value: ['n2'] }, never);
    await nemesis.invoke({ f: 'catch-up' }, never);
    expect(cluster.activeFaults()).toEqual(['n2: dead']);
  });

  it('fails if the links are not cut, or if a node does not restart', async () => {
    const uncut = ledByN1();
    uncut.cluster.net.cutsDoNothing = true;
    expect(await uncut.nemesis.invoke({ f: 'isolate' }, never)).toMatchObject({ status: 'failed' });

    const { cluster, nemesis } = ledByN1();
    await nemesis.invoke({ f: 'isolate', value: ['n3'] }, never);
    cluster.node('n2').stubborn = true;
    expect(await nemesis.invoke({ f: 'catch-up' }, never)).toMatchObject({
      status: 'failed',
      reason: 'restart: kill: n2: it is running after kill',
    });
  });

  it('gives the others two seconds to get ahead, however short the interval is', () => {
    const context = new FakeCluster(3).context({ pace: { shortestWaitMs: 10, intervalMs: 100 } });
    const times = invocations(simulate(makeFault('catch-up', context).generator, { maxOps: 6 })).map(
      ({ time }) => time / 1e6,
    );
    expect(times[0]).toBeLessThanOrEqual(100);
    expect(Math.min(...times.slice(1).map((time, i) => time - (times[i] ?? 0)))).toBeGreaterThanOrEqual(
      2_000,
    );
  });

  it('is restored without a restart', async () => {
    const { cluster, nemesis } = ledByN1();
    await nemesis.invoke({ f: 'isolate-then-kill-receiver' }, never);
    expect(await nemesis.restore()).toMatchObject({ status: 'applied' });
    expect(cluster.journal).toEqual(['cut', 'heal']);
  });
});
