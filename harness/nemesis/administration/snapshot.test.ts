import { describe, expect, it } from 'vitest';
import type { Administration, Snapshots } from '../../core/system.ts';
import { roleTraitsOf } from '../../core/system-roles.ts';
import type { FaultContext } from '../fault-context.ts';
import { makeFault } from '../registry.ts';
import { FakeCluster, never } from '../testdata/fake-cluster.ts';

/** A cluster that can take snapshots. */
class WithSnapshots extends FakeCluster {
  /** The index that each snapshot covers. */
  readonly reach = new Map<string, number>();
  readonly taken: string[] = [];
  /** Nodes that have applied nothing since their last snapshot. */
  readonly idle = new Set<string>();
  readonly silent = new Set<string>();
  /** Nodes that have discarded their logs, so that a lagging node needs a snapshot. */
  readonly forgetting = new Set<string>();
  /** A lagging node finds the missing entries in a log. */
  catchesUpFromLog = false;

  administered(): FaultContext {
    const refuse = async (): Promise<never> => Promise.reject(new Error('not here'));
    const snapshots: Snapshots = {
      index: async ({ name }) => {
        if (this.silent.has(name)) throw new Error(`${name} says nothing`);
        return this.reach.get(name) ?? 0;
      },
      installed: async ({ name }) => {
        const wasAway = this.nodes.find((node) => node.name === name)?.received.at(-1) === 'start';
        return wasAway && this.forgetting.size > 0 && !this.catchesUpFromLog ? 1 : 0;
      },
      take: async ({ name }, _signal, options) => {
        this.taken.push(name);
        if (options?.keepEntries === 0) this.forgetting.add(name);
        if (!this.idle.has(name)) this.reach.set(name, (this.reach.get(name) ?? 0) + 7);
      },
    };
    const administration: Administration = {
      voters: refuse,
      remove: refuse,
      join: refuse,
      handOver: refuse,
      snapshots,
    };
    return this.context({ system: { ...this.system(), administration } });
  }
}

describe('the snapshot fault', () => {
  it('is applied on nodes whose snapshot covers a newer index', async () => {
    const cluster = new WithSnapshots(3);
    cluster.idle.add('n1');
    cluster.silent.add('n3');
    const { nemesis } = makeFault('snapshot', cluster.administered());
    expect(await nemesis.invoke({ f: 'take-snapshot', value: 'all' }, never)).toMatchObject({
      status: 'applied',
      evidence: {
        targets: ['n2'],
        snapshots: { n1: { before: 0, after: 0 }, n2: { before: 0, after: 7 }, n3: 'n3 says nothing' },
      },
    });
    expect(await nemesis.invoke({ f: 'take-snapshot', value: ['n1'] }, never)).toMatchObject({
      status: 'skipped',
      reason: 'no node took a newer snapshot',
    });
    expect(await nemesis.invoke({ f: 'settle-snapshots' }, never)).toMatchObject({
      status: 'applied',
      evidence: { snapshots: { n1: 0, n2: 7, n3: 'n3 says nothing' } },
    });
    expect(await nemesis.restore()).toMatchObject({ status: 'skipped' });
  });
});

describe('the installation of a snapshot', () => {
  it('never starts a node that another fault has reserved', async () => {
    const cluster = threeLedBy('n1');
    const context = cluster.administered();
    const { nemesis } = makeFault('snapshot', context);
    context.nodeStates.set('n2', 'reserved', true);
    expect(await nemesis.invoke({ f: 'install-snapshot', value: ['n2'] }, never)).toMatchObject({
      status: 'skipped',
    });
    cluster.node('n2').program = 'dead';
    await nemesis.invoke({ f: 'settle-snapshots' }, never);
    expect(cluster.node('n2').received).toEqual([]);
    expect(context.nodeStates.has('n2', 'reserved')).toBe(true);
  });

  function threeLedBy(leader: string): WithSnapshots {
    const cluster = new WithSnapshots(3);
    cluster.claims = [[{ node: leader, term: 1 }]];
    return cluster;
  }

  it('happens on a follower that was down while the others discarded their logs', async () => {
    const cluster = threeLedBy('n2');
    const { nemesis } = makeFault('snapshot', cluster.administered());
    const outcome = await nemesis.invoke({ f: 'install-snapshot', value: ['n2', 'n3'] }, never);
    expect(outcome).toMatchObject({
      status: 'applied',
      evidence: {
        targets: ['n3'],
        stopped: { n3: { status: 'applied', now: 'dead' } },
        snapshots: { n1: { before: 0, after: 7 }, n2: { before: 0, after: 7 } },
        started: { n3: { status: 'applied', now: 'running' } },
        installed: { n3: 1 },
      },
    });
    expect([...cluster.forgetting].sort()).toEqual(['n1', 'n2']);
    expect(cluster.nodes.flatMap(({ activeFaults }) => activeFaults)).toEqual([]);
    expect(await nemesis.restore()).toMatchObject({ status: 'skipped', reason: 'no node is stopped' });
  });

  it('is skipped if the other nodes are not a majority', async () => {
    const cluster = threeLedBy('n2');
    const context = cluster.administered();
    await makeFault('kill', context).nemesis.invoke({ f: 'kill', value: ['n1'] }, never);
    const { nemesis } = makeFault('snapshot', context);
    expect(await nemesis.invoke({ f: 'install-snapshot' }, never)).toMatchObject({
      status: 'skipped',
      reason: 'only 2 of 3 nodes are running, so stopping a follower would lose the majority',
    });
    expect(cluster.nodes.map(({ program }) => program)).toEqual(['dead', 'running', 'running']);
  });

  it.each(['settle-snapshots', 'restore'])('is completed after an interruption by %s', async (heal) => {
    const cluster = threeLedBy('n2');
    const { nemesis } = makeFault('snapshot', cluster.administered());
    const n3 = cluster.nodes[2];
    if (n3 === undefined) throw new Error('there are three');
    n3.start = async () => Promise.reject(new Error('no room'));
    expect(await nemesis.invoke({ f: 'install-snapshot', value: ['n3'] }, never)).toMatchObject({
      status: 'failed',
      reason: 'n3: no room',
    });
    expect(n3.program).toBe('dead');
    Reflect.deleteProperty(n3, 'start');
    const outcome = heal === 'restore' ? await nemesis.restore() : await nemesis.invoke({ f: heal }, never);
    expect(outcome).toMatchObject({ status: 'applied', evidence: { started: { n3: { now: 'running' } } } });
  });
});

it('other faults may strike while the snapshots are taken, but cannot start the lagging node', async () => {
  const cluster = new WithSnapshots(3);
  const context = cluster.administered();
  const snapshots = roleTraitsOf(context.system).administration?.snapshots as Snapshots;
  const take = snapshots.take.bind(snapshots);
  let finish = () => {};
  const finished = new Promise<void>((resolve) => (finish = resolve));
  snapshots.take = (...args) => finished.then(() => take(...args));
  const { nemesis } = makeFault('snapshot', context);
  const kill = makeFault('kill', context).nemesis;
  expect(await nemesis.invoke({ f: 'begin-install-snapshot', value: ['n2'] }, never)).toMatchObject({
    evidence: { underway: true },
  });
  expect(await kill.invoke({ f: 'start', value: ['n2'] }, never)).toMatchObject({ status: 'skipped' });
  finish();
  expect(await nemesis.invoke({ f: 'install-snapshot' }, never)).toMatchObject({ status: 'applied' });
  expect(await kill.invoke({ f: 'kill', value: ['n2'] }, never)).toMatchObject({ status: 'applied' });
});
