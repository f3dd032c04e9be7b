import { describe, expect, it } from 'vitest';
import { invocations, simulate } from '../../generator/simulate.ts';
import type { Intent } from '../fault-context.ts';
import { FakeCluster, never } from '../testdata/fake-cluster.ts';
import { partition } from './partition.ts';

function cut(cluster: FakeCluster, size = cluster.nodes.length) {
  return Array.from({ length: size }, (_, i) => `n${i + 1}`).map((hearer) =>
    cluster.nodes
      .filter(({ name }) => cluster.net.fares(name, hearer) === 'silent')
      .map(({ name }) => name)
      .join(),
  );
}

describe('the partition fault', () => {
  it('cuts the links of the shape and heals them, with grudge, links and leader in the evidence', async () => {
    const cluster = new FakeCluster(3);
    cluster.claims = [[{ node: 'n2', term: 4 }]];
    const { nemesis } = partition.make(cluster.context());
    const applied = await nemesis.invoke({ f: 'start-partition', value: 'leader' }, never);
    expect(applied).toEqual({
      status: 'applied',
      evidence: {
        shape: 'leader',
        note: 'the leader n2 is isolated',
        grudge: { n1: ['n2'], n2: ['n1', 'n3'], n3: ['n2'] },
        links: { 'n2→n1': 'silent', 'n1→n2': 'silent', 'n3→n2': 'silent', 'n2→n3': 'silent' },
        ms: 0,
      },
    });
    expect(cut(cluster)).toEqual(['n2', 'n1,n3', 'n2']);
    const healed = await nemesis.invoke({ f: 'stop-partition' }, never);
    expect(healed.status).toBe('applied');
    expect(Object.values(healed.evidence['links'] ?? {})).toEqual(Array.from({ length: 6 }, () => 'passes'));
    expect(cut(cluster)).toEqual(['', '', '']);
  });

  it('fails if a probe sees traffic on a cut link', async () => {
    const cluster = new FakeCluster(5);
    cluster.net.cutsDoNothing = true;
    const { nemesis } = partition.make(cluster.context());
    const outcome = await nemesis.invoke({ f: 'start-partition', value: 'halves' }, never);
    expect(outcome).toMatchObject({
      status: 'failed',
      reason: 'the partition could not be verified on every link',
    });
    expect(outcome.evidence['links']).toMatchObject({ 'n1→n4': 'passes' });
  });

  it('records why a cut has no effect on the system', async () => {
    const cluster = new FakeCluster(3);
    cluster.net.unused = 'n1 and n2 were not using the links between them';
    const { nemesis } = partition.make(cluster.context());
    const outcome = await nemesis.invoke({ f: 'start-partition', value: 'one' }, never);
    expect(outcome).toMatchObject({ status: 'applied', evidence: { unused: cluster.net.unused } });
    expect(cluster.net.rules.size).toBeGreaterThan(0);
    const healed = await nemesis.invoke({ f: 'stop-partition' }, never);
    expect(healed.status).toBe('applied');
    expect(healed.evidence).not.toHaveProperty('unused');
  });

  it('a heal fails if a link stays silent, and can be repeated', async () => {
    const cluster = new FakeCluster(5);
    const { nemesis } = partition.make(cluster.context());
    await nemesis.invoke({ f: 'start-partition', value: 'bridge' }, never);
    cluster.net.healsDoNothing = true;
    expect(await nemesis.invoke({ f: 'stop-partition' }, never)).toMatchObject({ status: 'failed' });
    cluster.net.healsDoNothing = false;
    expect(await nemesis.restore()).toMatchObject({ status: 'applied' });
    expect(cluster.net.rules.size).toBe(0);
  });

  it('records the grudge before the cut, and a half-done cut is healed', async () => {
    const cluster = new FakeCluster(3);
    const intents: Intent[] = [];
    const intend = async (intent: Intent) => {
      expect(cluster.journal).toEqual([]);
      intents.push(intent);
    };
    const { nemesis } = partition.make(cluster.context({ run: { intend } }));
    cluster.net.breaksHalfWay = true;
    const outcome = await nemesis.invoke({ f: 'start-partition', value: [['n1'], ['n2', 'n3']] }, never);
    expect(intents).toEqual([
      { f: 'start-partition', targets: { n1: ['n2', 'n3'], n2: ['n1'], n3: ['n1'] } },
    ]);
    expect(outcome).toMatchObject({ status: 'failed', reason: 'no rule could be set on n1' });
    expect(cluster.net.rules.size).toBe(1);
    expect(await nemesis.invoke({ f: 'stop-partition' }, never)).toMatchObject({ status: 'applied' });
    expect(cluster.net.rules.size).toBe(0);
  });

  it('does nothing if its intent cannot be recorded', async () => {
    const cluster = new FakeCluster(3);
    const intend = async () => {
      throw new Error('disk full');
    };
    const { nemesis } = partition.make(cluster.context({ run: { intend } }));
    expect(await nemesis.invoke({ f: 'start-partition', value: 'halves' }, never)).toMatchObject({
      status: 'failed',
      reason: 'not started: disk full',
    });
    expect(cluster.journal).toEqual([]);
  });

  it('isolates the leader of the highest term, or a random node if there is none', async () => {
    const cluster = new FakeCluster(5);
    cluster.claims = [
      [
        { node: 'n1', term: 3 },
        { node: 'n5', term: 8 },
        { node: 'n2', term: 7 },
      ],
      [],
    ];
    const { nemesis } = partition.make(cluster.context());
    const outcome = await nemesis.invoke({ f: 'start-partition', value: 'leader' }, never);
    expect(outcome.evidence['note']).toBe('the leader n5 is isolated');
    await nemesis.invoke({ f: 'stop-partition' }, never);
    const none = await nemesis.invoke({ f: 'start-partition', value: 'leader' }, never);
    expect(none.status).toBe('applied');
    expect(none.evidence['note']).toMatch(/^no leader is known, so a random node, n\d, is isolated$/);
  });

  it('isolates each leader in turn, without ever reconnecting all nodes', async () => {
    const cluster = new FakeCluster(3);
    cluster.claims = [
      [{ node: 'n1', term: 1 }],
      [
        { node: 'n1', term: 1 },
        { node: 'n3', term: 2 },
      ],
    ];
    const { nemesis } = partition.make(cluster.context());
    const next = { f: 'start-partition', value: 'each-leader' };
    await nemesis.invoke(next, never);
    expect(cut(cluster)).toEqual(['n2,n3', 'n1', 'n1']);
    expect((await nemesis.invoke(next, never)).evidence).toMatchObject({
      note: 'the leader n3 is isolated',
      replaces: true,
    });
    expect(cut(cluster)).toEqual(['n3', 'n3', 'n1,n2']);
    expect(cluster.journal.map((entry) => entry.split(' ')[0])).toEqual(['cut', 'cut', 'free']);
    expect(await nemesis.invoke({ f: 'start-partition', value: 'one' }, never)).toMatchObject({
      status: 'skipped',
      reason: 'a partition is already active',
    });
    const recorded = { n1: ['n2', 'n3'], n2: ['n1'], n3: ['n1'] };
    await nemesis.invoke({ f: 'start-partition', value: recorded }, never);
    expect(cut(cluster)).toEqual(['n2,n3', 'n1', 'n1']);
    expect(await nemesis.invoke({ f: 'stop-partition' }, never)).toMatchObject({ status: 'applied' });
    expect(cluster.activeFaults()).toEqual([]);
  });

  it("heals both leaders' links if the second cut fails, and restores other faults' rules", async () => {
    const cluster = new FakeCluster(3);
    cluster.claims = [[{ node: 'n1', term: 1 }], [{ node: 'n3', term: 2 }]];
    const context = cluster.context();
    const { nemesis } = partition.make(context);
    const links = [{ from: 'n1', to: 'n2' }];
    const rule = { kind: 'delay', delayMs: 50 } as const;
    await cluster.net.shape(links, rule);
    context.linkRules.set({ fault: 'delay', rule, links });
    const next = { f: 'start-partition', value: 'each-leader' };
    await nemesis.invoke(next, never);
    cluster.net.breaksHalfWay = true;
    expect(await nemesis.invoke(next, never)).toMatchObject({ status: 'failed' });
    cluster.net.breaksHalfWay = false;
    expect(await nemesis.invoke({ f: 'stop-partition' }, never)).toMatchObject({ status: 'applied' });
    expect([...cluster.net.rules]).toEqual([['n1→n2', 'delay']]);
  });

  it('heals an each-leader partition after a few leaders', () => {
    const { generator } = partition.make({ ...new FakeCluster(3).context(), targets: ['each-leader'] });
    const ops = invocations(simulate(generator, { maxOps: 200 })).map(({ f }) => f);
    const rounds = ops.join().split('stop-partition').slice(0, -1);
    const isolated = rounds.map((round) => round.split('start-partition').length - 1);
    expect(Math.min(...isolated)).toBe(1);
    expect(Math.max(...isolated)).toBeGreaterThan(4);
  });

  it('does nothing on one node, for an unknown shape, and when aborted', async () => {
    const alone = new FakeCluster(1);
    expect(
      await partition.make(alone.context()).nemesis.invoke({ f: 'start-partition', value: 'one' }, never),
    ).toMatchObject({ status: 'skipped', reason: 'this shape cuts no links on 1 nodes' });
    const cluster = new FakeCluster(3);
    const { nemesis } = partition.make(cluster.context());
    expect(await nemesis.invoke({ f: 'start-partition', value: 'thirds' }, never)).toMatchObject({
      status: 'failed',
      reason: 'unknown shape "thirds"',
    });
    expect(await nemesis.invoke({ f: 'start-partition', value: 'one' }, AbortSignal.abort())).toMatchObject({
      status: 'skipped',
      reason: 'interrupted',
    });
    expect([...alone.journal, ...cluster.journal]).toEqual([]);
  });

  it('chooses another node each time, and the same ones for the same seed', async () => {
    const chosen = async () => {
      const { nemesis } = partition.make(new FakeCluster(5).context());
      const notes: unknown[] = [];
      for (let i = 0; i < 12; i++) {
        notes.push((await nemesis.invoke({ f: 'start-partition', value: 'one' }, never)).evidence['note']);
        await nemesis.invoke({ f: 'stop-partition' }, never);
      }
      return notes;
    };
    expect(new Set(await chosen()).size).toBeGreaterThan(2);
    expect(await chosen()).toEqual(await chosen());
  });

  it('its schedule isolates the leader most often, and uses all shapes', () => {
    const { generator, recovery } = partition.make(new FakeCluster(5).context());
    const ops = invocations(simulate(generator, { maxOps: 400 }));
    const shapes = ops.filter(({ f }) => f === 'start-partition').map(({ value }) => value);
    expect(shapes.filter((shape) => shape === 'leader').length / shapes.length).toBeGreaterThan(0.35);
    expect(new Set(shapes).size).toBe(7);
    expect(invocations(simulate(recovery)).map(({ f, process }) => [f, process])).toEqual([
      ['stop-partition', 'nemesis'],
    ]);
  });
});
