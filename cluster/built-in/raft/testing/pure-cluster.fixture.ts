// A deterministic cluster of Raft cores in one thread, for tests: its network is a list of messages, its disks are arrays,
// and time advances only when a test moves it.

import { Stream } from '../../../../harness/core/random.ts';
import { assert } from '../assert.ts';
import { mergeEffects } from '../effects.ts';
import type { Limits } from '../limits.ts';
import type {
  Answer,
  Effects,
  Entry,
  Envelope,
  HardState,
  Index,
  Input,
  Membership,
  NodeId,
  Snapshot,
  Term,
  Ticket,
} from '../messages.ts';
import { Raft } from '../raft.ts';
import { paperRules, type Rules } from '../rules.ts';
import type { RaftStatus } from '../status.ts';

export interface PureClusterOptions {
  readonly ids: readonly NodeId[];
  readonly rules?: Rules;
  /** The initial voters; all nodes by default. Other nodes start without a membership. */
  readonly voters?: readonly NodeId[];
  readonly limits?: Partial<Limits>;
  readonly leaseDriftBound?: number;
  /** The terms of the initial log entries of each node, written as in figure 7: `{ a: [1, 1, 4] }`. */
  readonly logs?: Readonly<Record<NodeId, readonly Term[]>>;
  /** The initial term of every node; by default the term of its last entry. */
  readonly term?: Term;
  /** Called for every batch of inputs, before its effects are carried out. */
  readonly onStep?: (id: NodeId, inputs: readonly Input[], effects: Effects) => void;
}

/** The state that survives a crash. */
interface Disk {
  readonly hardState: HardState;
  readonly snapshot: Snapshot | undefined;
  readonly entries: readonly Entry[];
}

interface Node {
  disk: Disk;
  copy: Disk;
  raft: Raft | undefined;
  /** Entries applied since the restart or the last restored snapshot. */
  applied: Entry[];
  appliedIndex: Index;
  /** The data of all entries applied so far, which snapshots contain. */
  state: string;
}

export const heartbeatMs = 50;
export const electionMs = 200;

export class PureCluster {
  readonly ids: readonly NodeId[];
  readonly answers = new Map<Ticket, Answer>();
  /** Sent and not delivered yet, oldest first. */
  inFlight: Envelope[] = [];
  now = 0;
  snapshotsInstalled = 0;
  readonly #random = Stream.of(1).source();
  readonly #options: PureClusterOptions;
  readonly #nodes: ReadonlyMap<NodeId, Node>;
  readonly #cuts = new Set<string>();
  #lastTicket = 0;

  constructor(options: PureClusterOptions) {
    this.#options = options;
    this.ids = options.ids;
    this.#nodes = new Map(
      options.ids.map((id) => {
        const disk = initialDisk(options.logs?.[id] ?? [], options.term ?? 0);
        return [id, { disk, copy: disk, raft: undefined, applied: [], appliedIndex: 0, state: '' }];
      }),
    );
    for (const id of this.ids) this.restart(id);
  }

  status(id: NodeId): RaftStatus {
    return this.#raft(id).status(this.now);
  }

  log(id: NodeId): readonly Entry[] {
    return this.node(id).disk.entries;
  }

  /** The terms of the log entries, as in figure 7. */
  terms(id: NodeId): readonly Term[] {
    return this.log(id).map(({ term }) => term);
  }

  applied(id: NodeId): readonly Entry[] {
    return this.node(id).applied;
  }

  deadline(id: NodeId): number {
    return this.#raft(id).deadline;
  }

  /** Nodes in the leader role. There can be several, in different terms. */
  get leaders(): readonly NodeId[] {
    return this.ids.filter((id) => this.node(id).raft?.role === 'leader');
  }

  /** Steps the node through the inputs and carries out the merged effects as one batch. */
  step(id: NodeId, inputs: readonly Input[]): Effects {
    const effects = mergeEffects(inputs.map((input) => this.#raft(id).step(this.now, input)));
    this.#options.onStep?.(id, inputs, effects);
    this.#applyEffects(id, effects);
    return effects;
  }

  newTicket(): Ticket {
    this.#lastTicket += 1;
    return this.#lastTicket;
  }

  propose(id: NodeId, data: string): Ticket {
    return this.#ask(id, (ticket) => ({ kind: 'propose', ticket, data }));
  }

  read(id: NodeId, consistency: 'linearizable' | 'lease' = 'linearizable'): Ticket {
    return this.#ask(id, (ticket) => ({ kind: 'read', ticket, consistency }));
  }

  transfer(id: NodeId, to?: NodeId): Ticket {
    return this.#ask(id, (ticket) => ({ kind: 'transfer', ticket, ...(to !== undefined && { to }) }));
  }

  changeMembership(id: NodeId, voters: readonly NodeId[], learners: readonly NodeId[] = []): Ticket {
    const { applied: asOf } = this.status(id);
    const change = { kind: 'change-membership', voters, learners, addresses: {}, asOf } as const;
    return this.#ask(id, (ticket) => ({ ...change, ticket }));
  }

  /** Saves a snapshot of the node's state to disk, then informs the core. */
  compact(id: NodeId): void {
    const { index, data } = this.saveSnapshot(id);
    this.step(id, [{ kind: 'compact', index, data }]);
  }

  saveSnapshot(id: NodeId): Snapshot {
    const node = this.node(id);
    const mark = this.#raft(id).markOf(node.appliedIndex);
    assert(mark !== undefined, 'the last applied entry is known', { id });
    const snapshot = { ...mark, data: node.state };
    node.disk = { ...node.disk, snapshot };
    return snapshot;
  }

  /** Moves time to the node's deadline and ticks it. The other nodes do not get to tick. */
  timeOut(id: NodeId): Effects {
    this.now = Math.max(this.now, this.deadline(id));
    return this.step(id, [{ kind: 'tick' }]);
  }

  /** Advances time by `ms`. Nodes tick when they are due, and every message arrives at once. */
  advance(ms: number): void {
    const end = this.now + ms;
    for (;;) {
      this.stabilize();
      const due = this.ids
        .filter((id) => this.node(id).raft && this.deadline(id) <= end)
        .sort((a, b) => this.deadline(a) - this.deadline(b))[0];
      if (due === undefined) break;
      this.timeOut(due);
    }
    this.now = end;
  }

  /** Lets this node time out and win an election. Throws with the reason if it does not win. */
  elect(id: NodeId): void {
    this.timeOut(id);
    this.stabilize();
    const { role, term } = this.status(id);
    assert(role === 'leader', 'the node is elected', { id, role, term });
  }

  /** Removes messages from the network. They are lost unless the test adds them to `inFlight` again. */
  take(matches: (envelope: Envelope) => boolean = () => true): readonly Envelope[] {
    const chosen = this.inFlight.filter(matches);
    this.inFlight = this.inFlight.filter((envelope) => !matches(envelope));
    return chosen;
  }

  /** Delivers the matching messages in flight, but not those that result from them. Returns the delivered messages. */
  deliver(matches?: (envelope: Envelope) => boolean): readonly Envelope[] {
    return this.take(matches).filter(({ from, to, message }) => {
      if (this.#cuts.has(`${from}→${to}`) || !this.node(to).raft) return false;
      this.step(to, [{ kind: 'receive', from, message }]);
      return true;
    });
  }

  /** Delivers messages until none are in flight. Returns the delivered messages. */
  stabilize(): readonly Envelope[] {
    const delivered: Envelope[] = [];
    while (this.inFlight.length > 0) {
      assert(delivered.length < 10_000, 'the cluster comes to rest', { delivered: delivered.length });
      delivered.push(...this.deliver());
    }
    return delivered;
  }

  cutOneWay(from: NodeId, to: NodeId): void {
    this.#cuts.add(`${from}→${to}`);
  }

  /** Cuts all links between these nodes and the others in both directions. */
  isolate(...group: readonly NodeId[]): void {
    const others = this.ids.filter((id) => !group.includes(id));
    for (const id of group) {
      for (const other of others) {
        this.cutOneWay(id, other);
        this.cutOneWay(other, id);
      }
    }
  }

  heal(): void {
    this.#cuts.clear();
  }

  crash(id: NodeId): void {
    this.node(id).raft = undefined;
  }

  /** Saves a copy of the node's disk. */
  copyDisk(id: NodeId): void {
    this.node(id).copy = this.node(id).disk;
  }

  /** Restores the last copy of the disk while the node is down. */
  restoreDisk(id: NodeId): void {
    this.node(id).disk = this.node(id).copy;
  }

  /** Restarts the node with only the state on its disk. */
  restart(id: NodeId): void {
    const { ids, voters = ids, rules = paperRules, limits, leaseDriftBound } = this.#options;
    const node = this.node(id);
    const { snapshot, hardState, entries } = node.disk;
    const membership: Membership = { voters: voters.includes(id) ? voters : [], learners: [], addresses: {} };
    this.#restore(node, snapshot);
    node.raft = new Raft({
      id,
      membership,
      heartbeatMs,
      electionMs,
      random: () => this.#random.next(),
      rules,
      now: this.now,
      hardState,
      ...(snapshot && { snapshot }),
      entries,
      ...(limits && { limits }),
      ...(leaseDriftBound !== undefined && { leaseDriftBound }),
    });
  }

  #ask(id: NodeId, inputOf: (ticket: Ticket) => Input): Ticket {
    const ticket = this.newTicket();
    this.step(id, [inputOf(ticket)]);
    return ticket;
  }

  #applyEffects(id: NodeId, { send, persist, restore, apply, answers, whenPersisted }: Effects): void {
    const node = this.node(id);
    this.inFlight.push(...send.filter(({ barrier }) => barrier === 'none'));
    if (persist !== undefined) node.disk = written(node.disk, persist);
    this.inFlight.push(...send.filter(({ barrier }) => barrier === 'persisted'));
    if (restore !== undefined) {
      this.#restore(node, restore);
      this.snapshotsInstalled += 1;
    }
    for (const entry of apply) {
      node.applied.push(entry);
      node.appliedIndex = entry.index;
      node.state = `${node.state} ${entry.data || '-'}`.trim();
    }
    for (const answer of answers) this.answers.set(answer.ticket, answer);
    if (whenPersisted !== undefined) this.step(id, [whenPersisted]);
  }

  #restore(node: Node, snapshot: Snapshot | undefined): void {
    node.applied = [];
    node.appliedIndex = snapshot?.index ?? 0;
    node.state = snapshot?.data ?? '';
  }

  node(id: NodeId): Node {
    const node = this.#nodes.get(id);
    assert(node !== undefined, 'a known node is named', { id, known: this.ids });
    return node;
  }

  #raft(id: NodeId): Raft {
    const { raft } = this.node(id);
    assert(raft !== undefined, 'only nodes that are up take steps', { id });
    return raft;
  }
}

function initialDisk(terms: readonly Term[], term: Term): Disk {
  const entries = terms.map((term, i) => ({ index: i + 1, term, data: `${term}.${i + 1}` }));
  const hardState = { term: Math.max(term, terms.at(-1) ?? 0), votedFor: null };
  return { hardState, snapshot: undefined, entries };
}

function written(disk: Disk, change: NonNullable<Effects['persist']>): Disk {
  const { snapshot, truncateFrom = Number.POSITIVE_INFINITY, append, compactTo = 0 } = change;
  const kept = snapshot === undefined ? disk.entries.filter(({ index }) => index < truncateFrom) : [];
  return {
    hardState: change.hardState ?? disk.hardState,
    snapshot: snapshot ?? disk.snapshot,
    entries: [...kept, ...append].filter(({ index }) => index >= compactTo),
  };
}
