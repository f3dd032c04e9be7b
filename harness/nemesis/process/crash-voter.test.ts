import { describe, expect, it } from 'vitest';
import { Stream } from '../../core/random.ts';
import { makeFault } from '../registry.ts';
import { FakeCluster, never } from '../testdata/fake-cluster.ts';

const hit = { f: 'crash-voter', value: ['n2'] };

describe('the crash-voter fault', () => {
  it('partitions the others, restarts all nodes, and restarts the voter several times', async () => {
    for (let seed = 0; seed < 20; seed++) {
      const cluster = new FakeCluster(3);
      const { nemesis } = makeFault('crash-voter', cluster.context({ stream: Stream.of(seed) }));
      expect(await nemesis.invoke(hit, never)).toMatchObject({
        status: 'applied',
        evidence: { targets: ['n2'], programs: { n2: { now: 'running', crashes: expect.any(Number) } } },
      });
      const starts = (name: string) => cluster.journal.filter((entry) => entry === `start ${name}`).length;
      expect([starts('n1'), starts('n3')]).toEqual([1, 1]);
      expect(starts('n2')).toBeGreaterThan(1);
      expect([cluster.net.fares('n1', 'n3'), cluster.net.fares('n3', 'n1')]).toEqual(['silent', 'silent']);
      expect([cluster.net.fares('n1', 'n2'), cluster.net.fares('n2', 'n3')]).toEqual(['passes', 'passes']);
      expect(await nemesis.invoke({ f: 'end-crash-voter' }, never)).toMatchObject({ status: 'applied' });
      expect(cluster.activeFaults()).toEqual([]);
      expect(await nemesis.restore()).toMatchObject({ status: 'skipped' });
    }
  });

  it('starts what an interruption left dead', async () => {
    const cluster = new FakeCluster(3);
    const { nemesis } = makeFault('crash-voter', cluster.context());
    await nemesis.invoke(hit, never);
    await cluster.node('n1').signal('SIGKILL');
    expect(await nemesis.restore()).toMatchObject({ status: 'applied' });
    expect(cluster.activeFaults()).toEqual([]);
  });

  it('is skipped while it is active, or without two candidates', async () => {
    const cluster = new FakeCluster(3);
    const { nemesis } = makeFault('crash-voter', cluster.context());
    expect(await nemesis.invoke({ ...hit, value: 'majority' }, never)).toMatchObject({ status: 'skipped' });
    await nemesis.invoke(hit, never);
    expect(await nemesis.invoke(hit, never)).toMatchObject({
      status: 'skipped',
      reason: 'it is already active',
    });
  });

  it('heals its cut if it is skipped because no node is running', async () => {
    const cluster = new FakeCluster(3);
    const context = cluster.context();
    await makeFault('kill', context).nemesis.invoke({ f: 'kill', value: 'all' }, never);
    expect(await makeFault('crash-voter', context).nemesis.invoke(hit, never)).toMatchObject({
      status: 'skipped',
      evidence: { cut: expect.any(Object) },
    });
    expect([cluster.net.fares('n1', 'n3'), cluster.net.fares('n3', 'n1')]).toEqual(['passes', 'passes']);
  });

  it('fails if a node does not restart', async () => {
    const cluster = new FakeCluster(3);
    const { nemesis } = makeFault('crash-voter', cluster.context());
    cluster.node('n2').stubborn = true;
    expect(await nemesis.invoke(hit, never)).toMatchObject({ status: 'failed' });
  });
});
