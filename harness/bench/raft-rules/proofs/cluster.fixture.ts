// Three nodes of the store in memory, and the harm that their user would see. Nodes take a snapshot every five entries.

import { type Random, Stream } from '../../../core/random.ts';
import { Disk } from './disk.fixture.ts';
import { type Id, ids, type Link, links, Network } from './network.fixture.ts';
import type { RaftNode, Store } from './store.fixture.ts';
import { Timers } from './timers.fixture.ts';

export type Harm = 'lost write' | 'stale read' | 'divergence' | 'crash' | 'no progress' | 'stuck follower';

export class Cluster {
  readonly network = new Network();
  readonly nodes = new Map<Id, RaftNode>();
  readonly harms = new Set<Harm>();
  /** Each write has a key of its own. */
  readonly acknowledged: string[] = [];
  /** Fixes the random part of a node's election timeouts, from 0 (the shortest) to below 1. */
  draws: Partial<Record<Id, number>> = {};
  readonly #disks = { a: new Disk(), b: new Disk(), c: new Disk() };
  readonly #hashes = new Map<number, string>();
  readonly #store: Store;
  readonly #random: Random;
  #writes = 0;

  constructor(store: Store, seed = 1) {
    this.#store = store;
    this.#random = Stream.of(seed).source();
    this.restart(...ids);
  }

  get leaders(): Id[] {
    return ids.filter((id) => this.nodes.get(id)?.leader);
  }

  kill(id: Id): void {
    this.nodes.delete(id);
    this.network.disconnect(id);
  }

  restart(...chosen: readonly Id[]): void {
    const { Raft, Storage, Machine } = this.#store;
    for (const id of chosen) {
      this.kill(id);
      const node = new Raft({
        id,
        peers: ids.filter((peer) => peer !== id),
        storage: new Storage(this.#disks[id], 'data'),
        transport: { send: (to: Id, message: object) => this.network.send(id, to, message) },
        machine: new Machine(),
        timers: new Timers(),
        random: () => this.draws[id] ?? this.#random.next(),
        log: () => {},
        snapshotEntries: 5,
        preVote: true,
      });
      this.nodes.set(id, node);
    }
  }

  powerCycle(...chosen: readonly Id[]): void {
    for (const id of chosen) this.#disks[id].losePower();
    this.restart(...chosen);
  }

  run(ms: number): void {
    for (let elapsed = 0; elapsed < ms; elapsed++) {
      for (const id of ids) this.#step(id, (node) => node.timers.tick());
      this.network.tick((id, message) => this.#step(id, (node) => node.receive(message)));
    }
  }

  /** Gives up after two seconds, since a correct store prevents some of what a schedule tries. */
  runUntil(id: Id, isReached: (node: RaftNode) => boolean): void {
    for (let elapsed = 0; elapsed < 2_000 && !this.#step(id, isReached); elapsed++) this.run(1);
  }

  /** Leaves only the links from `id` to the voters, and stops before the winner's first append arrives. */
  campaign(id: Id, ...voters: readonly Id[]): void {
    this.network.only(...voters.map((voter): Link => `${id}${voter}`));
    this.runUntil(id, ({ role }) => role === 'leader');
  }

  elect(id: Id, ...voters: readonly Id[]): void {
    this.campaign(id, ...voters);
    this.run(10);
  }

  write(id: Id, count = 1): void {
    for (let i = 0; i < count; i++) {
      const key = `k${++this.#writes}`;
      this.#submit(id, { op: 'write', key, value: 1 }, () => this.acknowledged.push(key));
    }
  }

  /** Reads the key of the last acknowledged write. */
  read(id: Id, count = 1): void {
    const key = this.acknowledged.at(-1);
    for (let i = 0; i < count; i++)
      this.#submit(id, { op: 'read', key }, (value) => {
        if (key !== undefined && value === null) this.harms.add('stale read');
      });
  }

  /** Heals the network, gives the running nodes many election timeouts to recover, and returns all harm. */
  finish(): Harm[] {
    this.network.release();
    this.network.only(...links);
    this.run(3_000);
    for (const id of this.leaders) this.write(id);
    this.run(500);
    const [first, ...others] = [...this.nodes.values()].sort((x, y) => y.lastApplied - x.lastApplied);
    const state = first?.machine.dump() ?? {};
    if (this.leaders.length === 0 || !this.acknowledged.includes(`k${this.#writes}`))
      this.harms.add('no progress');
    else if (this.acknowledged.some((key) => !(key in state))) this.harms.add('lost write');
    if (others.some(({ lastApplied }) => lastApplied !== first?.lastApplied))
      this.harms.add('stuck follower');
    return [...this.harms];
  }

  #submit(id: Id, command: object, resolve: (result: unknown) => void): void {
    this.#step(id, ({ leader }) => leader?.submit(command, { resolve, reject: () => {} }));
    this.run(4);
  }

  #step<T>(id: Id, action: (node: RaftNode) => T): T | undefined {
    const node = this.nodes.get(id);
    if (node === undefined) return undefined;
    const before = node.lastApplied;
    try {
      const result = action(node);
      if (node.lastApplied !== before) this.#compareState(node);
      return result;
    } catch {
      this.harms.add('crash');
      this.kill(id);
      return undefined;
    }
  }

  #compareState({ lastApplied, machine }: RaftNode): void {
    const hash = machine.hash();
    if ((this.#hashes.get(lastApplied) ?? hash) !== hash) this.harms.add('divergence');
    this.#hashes.set(lastApplied, hash);
  }
}
