// A simulated cluster with a trace, and the operations that a demo needs. A demo controls the order of events only from
// outside, through the network, crashes and clocks.

import { ColumnTrace } from '../simulator/trace/column-trace.ts';
import { type ClusterOptions, VirtualCluster } from '../simulator/virtual-cluster.ts';
import { raftMessageOf } from '../simulator/world/network/frames.ts';
import { calmProfile, type Profile } from '../simulator/world/profile.ts';

export interface StageOptions extends Pick<ClusterOptions, 'mutant' | 'flags' | 'decisions'> {
  readonly nodes: number;
}

/** No random losses or long delays, so that only the demo decides what happens. */
const quietProfile: Profile = {
  ...calmProfile,
  network: { ...calmProfile.network, tailUs: 1_000 },
  disk: { ...calmProfile.disk, tailSyncUs: 1_000 },
  clock: { rateSpread: 0, wallSpreadMs: 0 },
};

export class Stage extends VirtualCluster {
  readonly trace: ColumnTrace;

  constructor({ nodes, ...options }: StageOptions) {
    const names = Array.from({ length: nodes }, (_, i) => `n${i + 1}`);
    super({ ...options, seed: 1, nodes: names, profile: quietProfile });
    this.trace = new ColumnTrace(this.world);
    for (const machine of this.world.machines) {
      machine.onUnexpectedExit = ({ lastWords }) => this.trace.add(machine.name, `exits: ${lastWords}`);
    }
  }

  /** Like SIGKILL: written data survives, synced or not. */
  crash(name: string): void {
    this.world.machine(name).kill();
    this.trace.add(name, 'crashes');
  }

  cut(a: string, b: string): void {
    this.world.network.setRule({ from: a, to: b }, { kind: 'drop' });
    this.world.network.setRule({ from: b, to: a }, { kind: 'drop' });
  }

  /**
   * Writes 1 at a leader, cuts it off, and writes 2 at its successor. `meanwhile` runs before the next election. Clients can
   * still reach the old leader.
   */
  async depose(meanwhile: (old: string) => void = () => {}): Promise<{ old: string; isWritten: boolean }> {
    this.start(...this.names);
    const old = await this.elected();
    await this.pass(300);
    await this.write(old, 1);
    const others = this.names.filter((name) => name !== old);
    for (const other of others) this.cut(old, other);
    this.trace.add(old, 'is cut off');
    meanwhile(old);
    const next = await this.elected(others);
    await this.pass(200);
    return { old, isWritten: await this.write(next, 2) };
  }

  /** Makes this node the leader: until then, only its requests for votes to `voters` are delivered. */
  async elect(name: string, voters: readonly string[], withinMs?: number): Promise<void> {
    const { network } = this.world;
    const before = network.adversary;
    network.adversary = (link, frame) => {
      const kind = raftMessageOf(frame)?.kind;
      const isCandidacy = kind === 'pre-vote' || kind === 'request-vote';
      if (isCandidacy && (link.from !== name || !voters.includes(link.to))) return 'drop';
      return before?.(link, frame) ?? 'pass';
    };
    try {
      await this.until(`${name} as the leader`, () => this.leader === name, withinMs);
    } finally {
      network.adversary = before;
    }
  }

  /** Drops all entries that this node sends, but no other messages. With `undefined`, all messages pass. */
  withholdEntries(name: string | undefined): void {
    this.world.network.adversary = (link, frame) => {
      const message = raftMessageOf(frame);
      return link.from === name && message?.kind === 'append' && message.entries.length > 0 ? 'drop' : 'pass';
    };
  }

  /** Writes register x, and returns whether the write was acknowledged. */
  async write(node: string, value: number): Promise<boolean> {
    const isDone = await this.world.time.runFor(this.put(node, 'x', value));
    this.trace.add(node, `write x = ${value}: ${isDone ? 'ok' : 'no reply'}`);
    return isDone;
  }

  /** Reads register x. Returns `null` if it is absent, and undefined without a reply. */
  async read(node: string): Promise<number | null | undefined> {
    const value = await this.world.time.runFor(this.get(node, 'x'));
    const result = value === undefined ? 'no reply' : value === null ? 'x is absent' : `x = ${value}`;
    this.trace.add(node, `read: ${result}`);
    return value;
  }
}
