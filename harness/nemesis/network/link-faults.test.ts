import { describe, expect, it } from 'vitest';
import { invocations, simulate } from '../../generator/simulate.ts';
import type { Intent } from '../fault-context.ts';
import { makeFault } from '../registry.ts';
import { FakeCluster, never } from '../testdata/fake-cluster.ts';
import { linkFaults } from './link-faults.ts';
import { partition } from './partition.ts';

/** `slow` has three speeds. */
const rules: Readonly<Record<string, object>> = {
  loss: { kind: 'loss', share: 0.2 },
  slow: { kind: 'limit', bytesPerSecond: expect.toSatisfy((rate: number) => speeds.includes(rate)) },
  delay: { kind: 'delay', delayMs: 50, jitterMs: 10 },
  'long-delay': { kind: 'delay', delayMs: 1_500, jitterMs: 300 },
  reset: { kind: 'reset' },
  duplicate: { kind: 'duplicate', share: 0.2 },
  reorder: { kind: 'reorder', share: 0.2, delayMs: 50 },
};
const speeds = [125_000, 32_000, 8_000];

function everyLink(cluster: FakeCluster): string[] {
  const all = cluster.nodes.map(({ name }) => name);
  return all.flatMap((from) => all.filter((to) => to !== from).map((to) => cluster.net.fares(from, to)));
}

describe.each(linkFaults.map(({ description }) => description.name))('the link fault %s', (name) => {
  const start = (value: string | string[]) => ({ f: `start-${name}`, value });
  const stop = { f: `stop-${name}` };
  const kind = name === 'slow' ? 'limit' : name.replace('long-', '');

  it('changes the links of the chosen nodes in both directions, and restores them', async () => {
    const cluster = new FakeCluster(3);
    const { nemesis } = makeFault(name, cluster.context());
    const outcome = await nemesis.invoke(start(['n2']), never);
    expect(outcome).toMatchObject({
      status: 'applied',
      evidence: {
        targets: ['n2'],
        rule: rules[name],
        links: { 'n1→n2': kind, 'n2→n1': kind, 'n2→n3': kind, 'n3→n2': kind },
      },
    });
    expect(cluster.net.fares('n1', 'n3')).toBe('passes');
    expect(await nemesis.invoke(stop, never)).toMatchObject({ status: 'applied' });
    expect(new Set(everyLink(cluster))).toEqual(new Set(['passes']));
    expect(await nemesis.invoke(stop, never)).toMatchObject({ status: 'skipped' });
  });

  it('fails if a probe does not confirm the rule or its removal', async () => {
    const cluster = new FakeCluster(3);
    const { nemesis } = makeFault(name, cluster.context());
    cluster.net.shapesDoNothing = true;
    expect(await nemesis.invoke(start('all'), never)).toMatchObject({
      status: 'failed',
      reason: 'the rule could not be verified on every link',
      evidence: { links: { 'n1→n2': 'passes' } },
    });
    cluster.net.shapesDoNothing = false;
    await nemesis.restore();
    await nemesis.invoke(start('all'), never);
    cluster.net.shapesDoNothing = true;
    expect(await nemesis.invoke(stop, never)).toMatchObject({
      status: 'failed',
      reason: 'not every link could be verified as healed',
    });
    cluster.net.shapesDoNothing = false;
    expect(await nemesis.restore()).toMatchObject({ status: 'applied' });
    expect(cluster.activeFaults()).toEqual([]);
  });

  it('records its intent first, and a half-done fault is undone', async () => {
    const cluster = new FakeCluster(3);
    const intents: Intent[] = [];
    const intend = async (intent: Intent) => {
      expect(cluster.journal).toEqual([]);
      intents.push(intent);
    };
    cluster.net.breaksHalfWay = true;
    const { nemesis } = makeFault(name, cluster.context({ run: { intend } }));
    expect(await nemesis.invoke(start(['n1']), never)).toMatchObject({
      status: 'failed',
      reason: 'no rule could be set on n2',
    });
    expect(intents).toEqual([{ f: `start-${name}`, targets: ['n1'] }]);
    expect(cluster.net.rules.size).toBe(1);
    cluster.net.breaksHalfWay = false;
    expect(await nemesis.restore()).toMatchObject({ status: 'applied' });
    expect(cluster.activeFaults()).toEqual([]);
  });

  it("starts with the leader's links, and ends with its heal", () => {
    const { generator, recovery } = makeFault(name, new FakeCluster(5).context());
    const values = invocations(simulate(generator, { maxOps: 200 })).map(({ value }) => value);
    expect(values[0]).toBe('primaries');
    expect(new Set(values)).toEqual(new Set(['primaries', 'one', 'minority', 'all', undefined]));
    expect(invocations(simulate(recovery)).map(({ f }) => f)).toEqual([`stop-${name}`]);
  });
});

describe('a link fault', () => {
  it('does nothing if it is already active, for unknown targets, on one node, or when aborted', async () => {
    const cluster = new FakeCluster(3);
    const { nemesis } = makeFault('delay', cluster.context());
    await nemesis.invoke({ f: 'start-delay', value: 'one' }, never);
    cluster.journal.length = 0;
    expect(await nemesis.invoke({ f: 'start-delay', value: 'all' }, never)).toMatchObject({
      status: 'skipped',
      reason: 'the delay fault is already active',
    });
    const other = makeFault('reset', cluster.context()).nemesis;
    expect(await other.invoke({ f: 'start-reset', value: 'some' }, never)).toMatchObject({
      status: 'failed',
      reason: 'unknown targets "some"',
    });
    expect(await other.invoke({ f: 'start-reset', value: 'all' }, AbortSignal.abort())).toMatchObject({
      status: 'skipped',
      reason: 'interrupted',
    });
    const alone = new FakeCluster(1);
    const { nemesis: single } = makeFault('slow', alone.context());
    expect(await single.invoke({ f: 'start-slow', value: 'all' }, never)).toMatchObject({
      status: 'skipped',
      reason: 'there is no such link',
    });
    expect([...cluster.journal, ...alone.journal]).toEqual([]);
  });

  it('slow draws one of several speeds from the seed', async () => {
    const drawn = async () => {
      const { nemesis } = makeFault('slow', new FakeCluster(3).context());
      const seen: unknown[] = [];
      for (let i = 0; i < 20; i++) {
        seen.push((await nemesis.invoke({ f: 'start-slow', value: 'one' }, never)).evidence['rule']);
        await nemesis.invoke({ f: 'stop-slow' }, never);
      }
      return seen;
    };
    const seen = await drawn();
    expect(new Set(seen.map((rule) => JSON.stringify(rule))).size).toBe(3);
    expect(seen).toEqual(await drawn());
  });
});

describe('combined network faults', () => {
  it("a heal fails if another fault's rule is not restored", async () => {
    const cluster = new FakeCluster(3);
    const context = cluster.context();
    const cutting = partition.make(context).nemesis;
    await makeFault('delay', context).nemesis.invoke({ f: 'start-delay', value: ['n1'] }, never);
    await cutting.invoke({ f: 'start-partition', value: [['n1', 'n2'], ['n3']] }, never);
    cluster.net.shapesDoNothing = true;
    expect(await cutting.invoke({ f: 'stop-partition' }, never)).toMatchObject({ status: 'failed' });
    cluster.net.shapesDoNothing = false;
    expect(await cutting.invoke({ f: 'stop-partition' }, never)).toMatchObject({ status: 'applied' });
    expect(cluster.net.fares('n1', 'n3')).toBe('delay');
  });
});

describe('a partition that cuts off clients', () => {
  it('cuts off the clients of nodes without a majority, and reconnects them', async () => {
    const cluster = new FakeCluster(5);
    const intents: Intent[] = [];
    const intend = async (intent: Intent) => void intents.push(intent);
    const { nemesis } = partition.make(cluster.context({ settings: { cutClients: true }, run: { intend } }));
    const groups = [
      ['n1', 'n4'],
      ['n2', 'n3', 'n5'],
    ];
    expect(await nemesis.invoke({ f: 'start-partition', value: groups }, never)).toMatchObject({
      status: 'applied',
      evidence: {
        clients: ['n1', 'n4'],
        links: { 'clients→n1': 'silent', 'clients→n4': 'silent', 'n1→n2': 'silent' },
      },
    });
    expect(intents).toMatchObject([{ targets: { grudge: {}, clients: ['n1', 'n4'] } }]);
    expect([...cluster.net.clientsCut]).toEqual(['n1', 'n4']);
    expect(await nemesis.invoke({ f: 'stop-partition' }, never)).toMatchObject({ status: 'applied' });
    expect(cluster.activeFaults()).toEqual([]);
  });

  it('restores the rules of other faults after the heal', async () => {
    const cluster = new FakeCluster(3);
    const context = cluster.context({ settings: { cutClients: true } });
    const delay = makeFault('delay', context).nemesis;
    const cutting = partition.make(context).nemesis;
    await delay.invoke({ f: 'start-delay', value: ['n1'] }, never);
    await cutting.invoke({ f: 'start-partition', value: [['n1', 'n2'], ['n3']] }, never);
    expect([...cluster.net.clientsCut]).toEqual(['n3']);
    expect(await cutting.invoke({ f: 'stop-partition' }, never)).toMatchObject({ status: 'applied' });
    expect(cluster.net.clientsCut.size).toBe(0);
    expect(everyLink(cluster).filter((fares) => fares === 'delay')).toHaveLength(4);
  });
});

it('a slow link can be given its rate, which other faults refuse', async () => {
  const cluster = new FakeCluster(3);
  const value = { targets: ['n2'], bytesPerSecond: 5_000 };
  const injected = (name: string) =>
    makeFault(name, cluster.context()).nemesis.invoke({ f: `start-${name}`, value }, never);
  expect(await injected('slow')).toMatchObject({
    status: 'applied',
    evidence: { rule: { kind: 'limit', bytesPerSecond: 5_000 } },
  });
  expect(await injected('loss')).toMatchObject({ status: 'failed' });
});
