import { describe, expect, it } from 'vitest';
import type { Call } from '../../../checkers/history/operation.ts';
import type { Node } from '../../../harness/core/environment.ts';
import { roleTraitsOf } from '../../../harness/core/system-roles.ts';
import type { FaultContext } from '../../../harness/nemesis/fault-context.ts';
import { makeFault } from '../../../harness/nemesis/registry.ts';
import { FakeCluster, never } from '../../../harness/nemesis/testdata/fake-cluster.ts';
import type { Store, StoreNode } from '../adapter.ts';
import { validateStore } from '../validate-adapter.ts';
import { storeAdministration } from './store-administration.ts';

const small: Store = { name: 'small', start: () => ['store'], read: () => 0, write: () => 0 };

/** A store with these functions on three nodes, of which the first leads. */
function administered(functions: Partial<Store>, startAgain = (node: Node) => node.start({ argv: [] })) {
  const cluster = new FakeCluster(3);
  cluster.claims = [[{ node: 'n1', term: 1 }]];
  for (const node of cluster.nodes) {
    const time = Object.assign(cluster.timer, { timeout: () => never });
    Object.assign(node, { time });
  }
  const context = cluster.context();
  const { system, environment } = context;
  const { administration } = storeAdministration(
    { ...small, ...functions },
    {
      absences: new Map(),
      nodes: environment.nodes,
      viewOf({ name }, { firstPeer } = {}) {
        const peers = [firstPeer ?? [], environment.nodes].flat().filter((peer) => peer.name !== name);
        return { name, peers } as unknown as StoreNode;
      },
      startAgain,
    },
    async (nodes, signal) => (await system.leaders?.(nodes, signal)) ?? [],
  );
  const own: FaultContext = { ...context, system: { ...system, ...(administration && { administration }) } };
  return {
    cluster,
    invoke: (name: string, f: string) => makeFault(name, own).nemesis.invoke({ f }, never),
    own,
  };
}

describe('the administration of a store', () => {
  it('removes a node and lets it join again, empty, also if the store refuses that at first', async () => {
    const left: string[] = [];
    const { own, cluster } = administered({
      leave({ name }) {
        left.push(name);
        if (left.length < 3) throw new Error('unhealthy cluster');
      },
    });
    const { nemesis } = makeFault('membership', own);
    expect(await nemesis.invoke({ f: 'shrink', value: ['n2'] }, never)).toMatchObject({
      status: 'applied',
      evidence: { voters: ['n1', 'n3'] },
    });
    expect(left).toEqual(['n2', 'n2', 'n2']);
    // As stores do whose members end when they are removed.
    cluster.node('n2').program = 'dead';
    expect(cluster.node('n2').excused).toBe(true);
    expect(await nemesis.invoke({ f: 'grow' }, never)).toMatchObject({
      status: 'applied',
      evidence: { voters: ['n1', 'n2', 'n3'] },
    });
    expect(cluster.activeFaults()).toEqual([]);
  });

  it('removes another node if leave declines the leader, and none if it declines all', async () => {
    const some = administered({ leave: ({ name }) => (name === 'n3' ? undefined : 'declined') });
    const { nemesis } = makeFault('membership', some.own);
    expect(await nemesis.invoke({ f: 'shrink', value: 'primaries' }, never)).toMatchObject({
      status: 'applied',
      evidence: { targets: ['n3'] },
    });
    expect(await nemesis.invoke({ f: 'grow' }, never)).toMatchObject({ evidence: { targets: ['n3'] } });
    expect(some.cluster.node('n1').excused).toBe(false);

    const all = administered({ leave: () => 'declined' });
    expect(await all.invoke('membership', 'shrink')).toMatchObject({ status: 'skipped' });
    expect(all.cluster.activeFaults()).toEqual([]);
  });

  it('counts a removal only once the members have changed', async () => {
    let members = ['n1', 'n2', 'n3'];
    let polls = 0;
    const { own } = administered({
      leave: () => undefined,
      members: () => {
        if (++polls > 5) members = ['n1', 'n3'];
        return members;
      },
    });
    const shrink = { f: 'shrink', value: ['n2'] };
    expect(await makeFault('membership', own).nemesis.invoke(shrink, never)).toMatchObject({
      status: 'applied',
    });
    expect(polls).toBeGreaterThan(5);
    const { own: stubborn } = administered({ leave: () => undefined, members: () => ['n1', 'n2', 'n3'] });
    expect(await makeFault('membership', stubborn).nemesis.invoke(shrink, never)).toMatchObject({
      status: 'skipped',
      reason: 'timed out after 15 s: leave returned, but members still lists n2',
    });
  });

  it('asks another node for the members if the new one has not caught up', async () => {
    let members = ['n1', 'n2', 'n3'];
    let hasRejoined = false;
    const { own } = administered(
      {
        leave: () => void (members = ['n2', 'n3']),
        members: ({ name }) => (hasRejoined && name === 'n1' ? [] : members),
      },
      (node) => {
        hasRejoined = true;
        members = ['n1', 'n2', 'n3'];
        return node.start({ argv: [] });
      },
    );
    const { nemesis } = makeFault('membership', own);
    await nemesis.invoke({ f: 'shrink', value: ['n1'] }, never);
    expect(await nemesis.invoke({ f: 'grow' }, never)).toMatchObject({
      status: 'applied',
      evidence: { targets: ['n1'], voters: ['n1', 'n2', 'n3'] },
    });
  });

  it('does not take a failed leave for a removal while some node still lists the member', async () => {
    let leaves = 0;
    const { own } = administered({
      leave() {
        if (++leaves < 3) throw new Error('not the leader');
      },
      members: ({ name }) => (name === 'n3' && leaves < 3 ? ['n1', 'n2', 'n3'] : ['n1', 'n3']),
    });
    const { nodes } = own.environment;
    await roleTraitsOf(own.system).administration?.remove?.(nodes[1] as Node, nodes, never);
    expect(leaves).toBe(3);
  });

  it('names the function that a timeout waited for', async () => {
    const hang = () => new Promise<never>(() => {});
    expect(await administered({ leave: hang }).invoke('membership', 'shrink')).toMatchObject({
      reason: 'timed out after 15 s: leave did not return in time',
    });
    expect(await administered({ leave() {}, members: hang }).invoke('membership', 'shrink')).toMatchObject({
      reason: 'timed out after 15 s: members did not return in time',
    });
  });

  describe('after an abandoned join that members does not show', () => {
    async function abandoned() {
      const store = { members: ['n1', 'n2', 'n3'], canLeave: true, canJoin: false, done: [] as string[] };
      const { own, cluster } = administered(
        {
          members: () => store.members,
          leave({ name }) {
            if (!store.canLeave) throw new Error('no leader');
            store.done.push('leave');
            store.members = store.members.filter((member) => member !== name);
          },
        },
        async (node) => {
          await node.start({ argv: [] });
          if (store.canJoin) store.members.push(node.name);
        },
      );
      cluster.node('n2').wipe = async () => void store.done.push('wipe');
      const { nemesis } = makeFault('membership', own);
      const grow = () => nemesis.invoke({ f: 'grow' }, never);
      await nemesis.invoke({ f: 'shrink', value: ['n2'] }, never);
      expect(await grow()).toMatchObject({ reason: 'timed out after 5 s: members does not list n2' });
      Object.assign(store, { canLeave: false, canJoin: true, done: [] });
      return { store, own, grow };
    }

    it('wipes the node only once leave has returned', async () => {
      const { store, own, grow } = await abandoned();
      const partition = makeFault('partition', own).nemesis;
      await partition.invoke({ f: 'start-partition', value: 'halves' }, never);
      expect(await grow()).toMatchObject({ status: 'skipped' });
      expect(store.done).toEqual([]);
      store.canLeave = true;
      expect(await grow()).toMatchObject({ status: 'applied' });
      expect(store.done).toEqual(['leave', 'wipe']);
    });

    it('assumes that it was never added if leave keeps failing in a healthy cluster', async () => {
      const { grow } = await abandoned();
      expect(await grow()).toMatchObject({ status: 'applied' });
    });
  });

  describe('after a request to an isolated leader', () => {
    /** n2 succeeds n1. */
    function cutOff(functions: Partial<Store>, startAgain?: (node: Node) => Promise<void>) {
      const { own, cluster } = administered(functions, startAgain);
      cluster.claims = [[{ node: 'n1', term: 1 }], [{ node: 'n2', term: 2 }]];
      const wiped: string[] = [];
      for (const node of cluster.nodes) node.wipe = async () => void wiped.push(node.name);
      const { nemesis } = makeFault('membership', own);
      const ask = (value: string[]) => nemesis.invoke({ f: 'shrink-cut-off', value }, never);
      const grow = (call: Call = { f: 'grow', value: 'patient' }) => nemesis.invoke(call, never);
      return { cluster, wiped, ask, grow };
    }

    it('leaves a node alone that leave has declined', async () => {
      const { wiped, ask, grow } = cutOff({ leave: ({ name }) => (name === 'n3' ? 'declined' : undefined) });
      expect(await ask(['n2', 'n3'])).toMatchObject({ status: 'applied', evidence: { targets: ['n2'] } });
      expect(await grow()).toMatchObject({ status: 'applied', evidence: { voters: ['n1', 'n2', 'n3'] } });
      expect(wiped).toEqual(['n2']);
      expect(await ask(['n3'])).toMatchObject({ reason: 'the system refused to remove n3' });
    });

    it.each([{}, { members: () => ['n1', 'n2', 'n3'] }])(
      'keeps the successor if leave declines to remove a leader, with %o',
      async (functions) => {
        let calls = 0;
        const leave = () => (calls++ === 0 ? undefined : 'declined');
        const { cluster, wiped, ask, grow } = cutOff({ ...functions, leave });
        await ask(['n2']);
        expect(await grow()).toMatchObject({ status: 'applied', evidence: { voters: ['n1', 'n2', 'n3'] } });
        expect([...wiped, ...cluster.activeFaults()]).toEqual([]);
      },
    );

    it('keeps a leader that leave declines after one error', async () => {
      let calls = 0;
      const { cluster, own } = administered({
        members: () => ['n1', 'n2', 'n3'],
        leave() {
          if (calls++ === 0) throw new Error('no leader');
          return 'declined';
        },
      });
      const { nemesis } = makeFault('membership', own);
      expect(await nemesis.invoke({ f: 'shrink', value: ['n1'] }, never)).toMatchObject({
        status: 'skipped',
      });
      expect(await nemesis.invoke({ f: 'grow' }, never)).toMatchObject({ status: 'applied' });
      expect([calls, cluster.activeFaults()]).toEqual([3, []]);
    });

    it('waits for a leave that ignores its signal, which would remove the node after its rejoin', async () => {
      let calls = 0;
      let wipedByThen: readonly string[] | undefined;
      const { cluster, wiped, ask, grow } = cutOff({
        async leave() {
          if (calls++ > 0) return;
          await cluster.timer.sleep(10_000, never);
          wipedByThen = [...wiped];
        },
      });
      await ask(['n3']);
      expect(await grow()).toMatchObject({ status: 'applied' });
      expect([wipedByThen, wiped]).toEqual([[], ['n3']]);
    });

    it('does not let members ask a peer first that may have been removed', async () => {
      let members = ['n1', 'n2', 'n3'];
      const { ask, grow } = cutOff(
        {
          leave: () => void (members = ['n1', 'n3']),
          // n2 never learns of its removal.
          members: ({ peers }) => (peers[0]?.name === 'n2' ? ['n1', 'n2', 'n3'] : members),
        },
        (node) => {
          members = ['n1', 'n2', 'n3'];
          return node.start({ argv: [] });
        },
      );
      await ask(['n2']);
      expect(await grow()).toMatchObject({ status: 'applied', evidence: { membersAgree: true } });
    });

    it('wipes no node that only the former leader omits', async () => {
      let isAsked = false;
      const { wiped, ask, grow } = cutOff({
        leave() {
          isAsked = true;
          throw new Error('no leader');
        },
        members: ({ name }) => (isAsked && name === 'n1' ? ['n1', 'n2'] : ['n1', 'n2', 'n3']),
      });
      await ask(['n2', 'n3']);
      expect(await grow({ f: 'grow' })).toMatchObject({ status: 'skipped' });
      expect(wiped).toEqual([]);
    });

    it('restores the cluster if all removals took effect, and the removed nodes keep exiting', async () => {
      const members = new Set(['n1', 'n2', 'n3']);
      const { cluster, ask, grow } = cutOff(
        {
          members: () => [...members],
          leave({ name }) {
            if (!members.delete(name)) throw new Error('no such member');
            Object.assign(cluster.node(name), { program: 'dead', stubborn: true });
          },
        },
        (node) => {
          members.add(node.name);
          cluster.node(node.name).stubborn = false;
          return node.start({ argv: [] });
        },
      );
      await ask(['n2', 'n3']);
      expect(await grow()).toMatchObject({ status: 'applied' });
      expect(cluster.states()).toBe('running running running');
    });
  });

  it('transfers leadership, which counts once another node is the leader', async () => {
    const { cluster, invoke } = administered({
      leads: () => true,
      transferLeadership(leader, to) {
        expect(leader.name).toBe('n1');
        cluster.claims = [[], [{ node: to.name, term: 2 }]];
      },
    });
    expect(await invoke('transfer', 'transfer-leader')).toMatchObject({ status: 'applied' });
    const { invoke: inVain } = administered({ leads: () => true, transferLeadership: () => undefined });
    expect(await inVain('transfer', 'transfer-leader')).toMatchObject({ status: 'skipped' });
  });

  it('takes snapshots, which count once the function has returned', async () => {
    const taken: string[] = [];
    const { invoke } = administered({ takeSnapshot: ({ name }) => taken.push(name) });
    expect(await invoke('snapshot', 'install-snapshot')).toMatchObject({ status: 'applied' });
    expect(taken).toHaveLength(2);
    const { invoke: inVain } = administered({ takeSnapshot: () => Promise.reject(new Error('disk full')) });
    expect(await inVain('snapshot', 'take-snapshot')).toMatchObject({ status: 'skipped' });
  });

  it.each<[Partial<Store>, string]>([
    [{ rejoin: () => 0 }, 'defines rejoin, which also requires leave'],
    [{ transferLeadership: () => 0 }, 'defines transferLeadership, which also requires leads'],
  ])('%o is refused', (functions, message) => {
    expect(validateStore({ ...small, ...functions })).toBe(message);
  });
});
