import { describe, expect, it } from 'vitest';
import type { Node } from '../../core/environment.ts';
import type { Administration, Membership } from '../../core/system.ts';
import type { FaultContext } from '../fault-context.ts';
import { makeFault } from '../registry.ts';
import { FakeCluster, never } from '../testdata/fake-cluster.ts';

/** A cluster whose members can be changed. */
class Administered extends FakeCluster {
  voting: string[];
  /** All changes fail. */
  refuses = false;
  /** How often the voters can be queried before there is no leader. */
  answers = Infinity;
  /** Removals stay pending. */
  keepsPending = false;
  readonly done: string[] = [];
  /** Pending removals. Each removes a node, unless it has joined again in the meantime. */
  readonly #pending: (() => void)[] = [];
  readonly #joins = new Map<string, number>();

  constructor(size: number) {
    super(size);
    this.voting = this.nodes.map(({ name }) => name);
    this.claims = [[{ node: 'n1', term: 1 }]];
  }

  administered(): FaultContext {
    return this.context({ system: { ...this.system(), administration: this.administration() } });
  }

  /** Pending removals take effect. */
  completePending(): void {
    for (const remove of this.#pending.splice(0)) remove();
  }

  administration(): Administration {
    const decide = (what: string, node: Node, voting: string[]): void => {
      if (this.refuses) throw new Error('there is no leader');
      this.done.push(`${what} ${node.name}`);
      this.voting = voting.toSorted();
    };
    return {
      voters: async () => {
        if (this.answers === 0) throw new Error('there is no leader');
        this.answers -= 1;
        return this.voting;
      },
      remove: async (node, _, signal) => {
        const others = (): string[] => this.voting.filter((name) => name !== node.name);
        if (!this.keepsPending) return decide('remove', node, others());
        const joined = this.#joins.get(node.name);
        this.#pending.push(() => {
          if (this.#joins.get(node.name) === joined) this.voting = others();
        });
        await new Promise((_, reject) => {
          signal.addEventListener('abort', () => reject(new Error('not decided')));
        });
      },
      join: async (node) => {
        await node.start({ argv: [] });
        this.#joins.set(node.name, (this.#joins.get(node.name) ?? 0) + 1);
        decide('join', node, [...this.voting, node.name]);
      },
      handOver: async (node) => decide('hand over to', node, this.voting),
    };
  }
}

describe('the membership fault', () => {
  it('adds a removed node back even if a stale list of voters still has it', async () => {
    const cluster = new Administered(3);
    const { nemesis } = makeFault('membership', cluster.administered());
    await nemesis.invoke({ f: 'shrink', value: ['n2'] }, never);
    cluster.voting = ['n1', 'n2', 'n3'];
    expect(await nemesis.invoke({ f: 'grow' }, never)).toMatchObject({ status: 'applied' });
    expect(cluster.done.at(-1)).toBe('join n2');
  });

  it('removes a node, and adds it back after killing and wiping it', async () => {
    const cluster = new Administered(5);
    const { nemesis } = makeFault('membership', cluster.administered());
    expect(await nemesis.invoke({ f: 'shrink', value: 'primaries' }, never)).toMatchObject({
      status: 'applied',
      evidence: { targets: ['n1'], voters: ['n2', 'n3', 'n4', 'n5'] },
    });
    expect(await nemesis.invoke({ f: 'grow' }, never)).toMatchObject({
      status: 'applied',
      evidence: { targets: ['n1'], voters: ['n1', 'n2', 'n3', 'n4', 'n5'] },
    });
    expect(cluster.done).toEqual(['remove n1', 'remove n1', 'join n1']);
    expect(cluster.node('n1').received).toEqual(['SIGKILL', 'start']);
    expect(await nemesis.invoke({ f: 'grow' }, never)).toMatchObject({ status: 'skipped' });
  });

  it("allows a removed node's process to exit, and to fail when other faults restart it", async () => {
    const cluster = new Administered(5);
    const context = cluster.administered();
    await makeFault('membership', context).nemesis.invoke({ f: 'shrink', value: ['n2'] }, never);
    const removed = cluster.node('n2');
    removed.program = 'dead';
    removed.stubborn = true;
    const start = { f: 'start', value: ['n2'] };
    expect(await makeFault('kill', context).nemesis.invoke(start, never)).toMatchObject({
      status: 'applied',
    });
    const transfer = makeFault('transfer', context).nemesis;
    expect(await transfer.invoke({ f: 'transfer-leader', value: ['n2'] }, never)).toMatchObject({
      status: 'skipped',
      reason: 'no other node is running',
    });
  });

  it('starts a node again on its data if it cannot be removed', async () => {
    const cluster = new Administered(5);
    const { nemesis } = makeFault('membership', cluster.administered());
    await nemesis.invoke({ f: 'shrink', value: 'primaries' }, never);
    cluster.refuses = true;
    await nemesis.invoke({ f: 'grow' }, never);
    expect(cluster.node('n1').received).toEqual(['SIGKILL', 'start']);
    expect(cluster.node('n1').program).toBe('running');
  });

  it('removes no node if the remaining running voters would not be a majority', async () => {
    const cluster = new Administered(5);
    const context = cluster.administered();
    const { nemesis } = makeFault('membership', context);
    const kill = makeFault('kill', context).nemesis;
    await kill.invoke({ f: 'kill', value: ['n4', 'n5'] }, never);
    expect(await nemesis.invoke({ f: 'shrink', value: 'one' }, never)).toMatchObject({
      status: 'skipped',
      reason: 'no voter can be removed: only 3 of 5 voters are running with intact data',
    });
    const small = new Administered(2);
    const smallFault = makeFault('membership', small.administered()).nemesis;
    expect((await smallFault.invoke({ f: 'shrink', value: 'one' }, never)).status).toBe('skipped');
    expect([...cluster.done, ...small.done]).toEqual([]);
  });

  it('is skipped if other faults prevent it, but the restore fails then', async () => {
    const cluster = new Administered(3);
    const { nemesis } = makeFault('membership', cluster.administered());
    await nemesis.invoke({ f: 'shrink', value: 'one' }, never);
    cluster.refuses = true;
    expect(await nemesis.invoke({ f: 'grow' }, never)).toMatchObject({
      status: 'skipped',
      reason: 'there is no leader',
    });
    expect(await nemesis.restore()).toMatchObject({ status: 'failed', reason: 'there is no leader' });
    cluster.refuses = false;
    expect(await nemesis.restore()).toMatchObject({ status: 'applied' });
    expect(cluster.voting).toEqual(['n1', 'n2', 'n3']);
    expect(cluster.activeFaults()).toEqual([]);
    expect(await nemesis.restore()).toMatchObject({ status: 'skipped' });
  });

  it('waits for a leader at the end of a run only', async () => {
    const cluster = new Administered(3);
    const context = cluster.administered();
    const { nemesis } = makeFault('membership', context);
    await nemesis.invoke({ f: 'shrink', value: 'one' }, never);
    cluster.answers = 0;
    const begun = context.timer.now();
    expect(await nemesis.invoke({ f: 'grow' }, never)).toMatchObject({ status: 'skipped' });
    expect(context.timer.now()).toBe(begun);
    const patient = nemesis.invoke({ f: 'grow', value: 'patient' }, never);
    await context.timer.sleep(3_000);
    cluster.answers = Infinity;
    expect(await patient).toMatchObject({ status: 'applied' });
    expect(cluster.voting).toEqual(['n1', 'n2', 'n3']);
  });

  it('removes a node again whose removal was not confirmed, and lets it join', async () => {
    const cluster = new Administered(3);
    const { nemesis } = makeFault('membership', cluster.administered());
    cluster.keepsPending = true;
    expect(await nemesis.invoke({ f: 'shrink', value: ['n2'] }, never)).toMatchObject({
      status: 'skipped',
      reason: 'timed out after 15 s: not decided',
    });
    cluster.keepsPending = false;
    expect(await nemesis.invoke({ f: 'grow', value: 'patient' }, never)).toMatchObject({
      status: 'applied',
      evidence: { voters: ['n1', 'n2', 'n3'] },
    });
    cluster.completePending();
    expect(cluster.voting).toEqual(['n1', 'n2', 'n3']);
    // It stays alive until it is removed, since the others may need it to decide that.
    expect(cluster.done).toEqual(['remove n2', 'remove n2', 'join n2']);
    expect(cluster.node('n2').received).toEqual(['SIGKILL', 'start']);
  });

  it('removes no other node while a removal is pending', async () => {
    const cluster = new Administered(3);
    const context = cluster.administered();
    const { nemesis } = makeFault('membership', context);
    cluster.keepsPending = true;
    await nemesis.invoke({ f: 'shrink', value: ['n2'] }, never);
    cluster.keepsPending = false;
    expect(await nemesis.invoke({ f: 'shrink', value: ['n3'] }, never)).toMatchObject({
      status: 'skipped',
      reason: 'the removal of n2 may still take effect',
    });
    const kill = makeFault('kill', context).nemesis;
    await kill.invoke({ f: 'kill', value: ['n3'] }, never);
    expect(await nemesis.invoke({ f: 'grow' }, never)).toMatchObject({
      status: 'skipped',
      reason: 'no voter can be removed: only 2 of 3 voters are running with intact data',
    });
    expect(cluster.done).toEqual([]);
    await kill.restore();
    expect(await nemesis.restore()).toMatchObject({ status: 'applied' });
    expect(cluster.done).toEqual(['remove n2', 'remove n2', 'join n2']);
  });

  it('does not count on a voter with corrupt data, which may crash later', async () => {
    const cluster = new Administered(3);
    const context = cluster.administered();
    context.nodeStates.begin('n3', 'corrupt');
    const { nemesis } = makeFault('membership', context);
    expect(await nemesis.invoke({ f: 'shrink', value: ['n2'] }, never)).toMatchObject({
      status: 'skipped',
      reason: 'no voter can be removed: only 2 of 3 voters are running with intact data',
    });
    expect(cluster.done).toEqual([]);
  });

  it('overlaps two removals, and then two joins, if three voters remain', async () => {
    const cluster = new Administered(5);
    const context = cluster.context();
    const members = cluster.administration() as Membership;
    let active = 0;
    const peaks: number[] = [];
    const slowly = async (change: () => Promise<unknown>): Promise<void> => {
      peaks.push(++active);
      await cluster.timer.sleep(100);
      await change();
      active--;
    };
    const administration: Membership = {
      ...members,
      remove: (...args) => slowly(() => members.remove(...args)),
      join: (...args) => slowly(() => members.join(...args)),
    };
    const system = { ...context.system, administration };
    const { nemesis } = makeFault('membership', { ...context, system });
    expect(await nemesis.invoke({ f: 'shrink-twice', value: ['n4', 'n2'] }, never)).toMatchObject({
      status: 'applied',
      evidence: { targets: ['n4', 'n2'], voters: ['n1', 'n3', 'n5'] },
    });
    expect(peaks.splice(0)).toEqual([1, 2]);
    expect(await nemesis.invoke({ f: 'grow' }, never)).toMatchObject({
      status: 'applied',
      evidence: { voters: ['n1', 'n2', 'n3', 'n4', 'n5'] },
    });
    expect(peaks.at(-1)).toBe(2);
    expect(cluster.activeFaults()).toEqual([]);
  });

  it('removes both nodes of abandoned joins before either joins again', async () => {
    const cluster = new Administered(5);
    const context = cluster.context();
    const members = cluster.administration() as Membership;
    let isAbandoned = true;
    const administration: Membership = {
      ...members,
      joinTimeoutMs: 5_000,
      async join(...args) {
        await members.join(...args);
        if (isAbandoned) throw new Error('not ready');
      },
    };
    const system = { ...context.system, administration };
    const { nemesis } = makeFault('membership', { ...context, system });
    await nemesis.invoke({ f: 'shrink-twice', value: ['n2', 'n4'] }, never);
    expect(await nemesis.invoke({ f: 'grow' }, never)).toMatchObject({ reason: 'not ready' });
    isAbandoned = false;
    cluster.done.length = 0;
    expect(await nemesis.invoke({ f: 'grow' }, never)).toMatchObject({ status: 'applied' });
    expect([...new Set(cluster.done)]).toEqual(['remove n2', 'remove n4', 'join n2', 'join n4']);
  });

  it('removes only one node if it cannot spare two', async () => {
    const cluster = new Administered(5);
    const context = cluster.administered();
    await makeFault('kill', context).nemesis.invoke({ f: 'kill', value: ['n5'] }, never);
    const { nemesis } = makeFault('membership', context);
    expect(await nemesis.invoke({ f: 'shrink-twice', value: 'primaries' }, never)).toMatchObject({
      status: 'applied',
      evidence: { targets: ['n1'] },
    });
  });

  it('is skipped if the system has no administration', async () => {
    for (const [name, f] of [
      ['membership', 'shrink'],
      ['transfer', 'transfer-leader'],
    ] as const) {
      const { nemesis } = makeFault(name, new FakeCluster(3).context());
      expect(await nemesis.invoke({ f, value: 'one' }, never)).toMatchObject({
        status: 'skipped',
        reason: 'fake does not support this fault in this configuration',
      });
    }
  });
});

describe('the transfer fault', () => {
  it('transfers the leadership to another running node', async () => {
    const cluster = new Administered(3);
    const context = cluster.administered();
    const { nemesis } = makeFault('transfer', context);
    await makeFault('kill', context).nemesis.invoke({ f: 'kill', value: ['n2'] }, never);
    expect(await nemesis.invoke({ f: 'transfer-leader' }, never)).toMatchObject({
      status: 'applied',
      evidence: { from: 'n1', targets: ['n3'] },
    });
    expect(cluster.done).toEqual(['hand over to n3']);
    expect((await nemesis.invoke({ f: 'settle-leader' }, never)).status).toBe('applied');
    cluster.claims = [[]];
    expect((await nemesis.invoke({ f: 'transfer-leader' }, never)).status).toBe('skipped');
    // A skipped heal would leave the fault active until the end of the run.
    expect((await nemesis.invoke({ f: 'settle-leader' }, never)).status).toBe('applied');
    expect((await nemesis.restore()).status).toBe('skipped');
  });
});
