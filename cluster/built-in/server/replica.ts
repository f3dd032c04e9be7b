// One replica of the register: Raft, its log on disk, and the state machine. Inputs are stepped at once, and so are most
// effects: messages without a barrier, then restoring, applying and answering. This is safe because committed entries are
// on the disks of a majority, and a leader counts itself only when its own write is done (`whenPersisted`). Writes, and
// the messages that wait for them, go to the disk in order. Everything that arrives while the disk is busy becomes one
// write and one sync.

import type {
  Answer,
  Effects,
  Entry,
  Envelope,
  Forgotten,
  Index,
  Input,
  Membership,
  NodeId,
  Role,
  Snapshot,
  Term,
} from '../raft/messages.ts';
import type { Raft } from '../raft/raft.ts';
import { decodeCommand } from '../state-machine/command.ts';
import type { RegisterMap } from '../state-machine/register.ts';
import { decodeSnapshot } from '../state-machine/snapshot.ts';
import { type CommandResult, StateMachine } from '../state-machine/state-machine.ts';
import type { Host, Timer } from './host.ts';
import { LogClock } from './log-clock.ts';
import { RaftEventLog } from './raft-event-log.ts';
import type { ServerRules } from './server-rules.ts';
import { DiskQueue } from './storage/disk-queue.ts';
import { SnapshotTaker } from './storage/snapshot-taker.ts';
import type { Storage } from './storage/storage.ts';

interface ReplicaEvents {
  send(envelope: Envelope): void;
  /** `result`: the state machine's result for a committed command, if it was applied. */
  answer(answer: Answer, result: CommandResult | undefined): void;
  /** A follower has lost acknowledged entries. */
  forgotten(what: Forgotten): void;
  /** Called after every batch: role, term, leader or membership may have changed. */
  stepped(): void;
  /** The disk failed or an invariant is violated. Nothing is sent or answered afterwards. */
  failed(error: unknown): void;
}

export interface ReplicaOptions {
  readonly host: Host;
  readonly raft: Raft;
  readonly storage: Pick<Storage, 'persist' | 'saveSnapshot' | 'close'>;
  readonly serverRules: ServerRules;
  /** The number of applied entries between two snapshots. */
  readonly snapshotEvery: number;
  /** Recovered from disk. */
  readonly snapshot?: Snapshot;
  /** The snapshot's membership, or the initial one. */
  readonly membership: Membership;
}

interface ReplicaCounters {
  batches: number;
  applied: number;
  snapshotsRestored: number;
}

const resolved = Promise.resolve();

export class Replica {
  readonly #options: ReplicaOptions;
  readonly #events: ReplicaEvents;
  readonly #clock: LogClock;
  readonly #eventLog: RaftEventLog;
  readonly raft: Raft;
  readonly storage: ReplicaOptions['storage'];
  state = new StateMachine();
  applied: Index = 0;
  /** The last entry that is synced. */
  logOnDisk: { readonly term: Term; readonly index: Index };
  /** The membership at the last applied entry. */
  membership: Membership;
  /** Not known to be in effect at the applied index, so no snapshot can be taken with it. */
  #givenMembership: Membership | undefined;
  readonly #snapshots: SnapshotTaker;
  #queue: Input[] = [];
  /** Proposals that wait while the disk is busy: a batch costs little more than a single one. */
  #proposals: Input[] = [];
  #scheduledRun: Promise<void> | undefined;
  readonly #disk: DiskQueue;
  #timer: Timer | undefined;
  #timerAt = Number.POSITIVE_INFINITY;
  isStopped = false;
  #isFailed = false;
  readonly counters: ReplicaCounters = { batches: 0, applied: 0, snapshotsRestored: 0 };

  constructor(options: ReplicaOptions, events: ReplicaEvents) {
    this.#options = options;
    this.#events = events;
    this.#clock = new LogClock(options.host.clock);
    this.#eventLog = new RaftEventLog(options.raft, (line) => options.host.log(line));
    this.raft = options.raft;
    this.storage = options.storage;
    this.membership = options.membership;
    this.logOnDisk = { term: options.raft.lastTerm, index: options.raft.lastIndex };
    this.#disk = new DiskQueue(options.storage, options.serverRules, {
      send: (envelope) => {
        if (!this.#isFailed) events.send(envelope);
      },
      wrote: (input, persisted) => {
        const { term, index } = persisted?.append.at(-1) ?? persisted?.snapshot ?? this.logOnDisk;
        this.logOnDisk = { term, index };
        if (input !== undefined) this.submit(input);
        this.#flushProposals();
      },
      failed: (error) => this.fail(error),
    });
    // Only a node that is being added starts as a learner. The membership in its options is the current one, not
    // necessarily the one at its applied index, until its log has one.
    if (options.snapshot === undefined && options.membership.learners.length > 0)
      this.#givenMembership = options.membership;
    this.#snapshots = new SnapshotTaker(this, options);
    if (options.snapshot !== undefined) this.#restore(options.snapshot);
    this.state = options.serverRules.restarted(this.state);
    this.#armTimer();
  }

  get role(): Role {
    return this.raft.role;
  }

  get leader(): NodeId | null {
    return this.raft.leader;
  }

  get register(): RegisterMap {
    return this.state.registers;
  }

  /** Proposals that will be appended when the disk is idle. */
  get waitingProposals(): number {
    return this.#proposals.length;
  }

  /** Resolves when all pending writes are done. */
  get written(): Promise<void> | undefined {
    return this.#disk.idle;
  }

  get snapshotsTaken(): number {
    return this.#snapshots.taken;
  }

  get snapshotIndex(): Index {
    return this.#snapshots.index;
  }

  hash(): string {
    return this.state.hash();
  }

  /** The timestamp for new commands of a leader. */
  logTimeMs(): number {
    return this.#clock.now();
  }

  status(): ReturnType<Raft['status']> {
    return this.raft.status(this.#options.host.clock.now());
  }

  submit(input: Input): void {
    if (this.isStopped) return;
    if (input.kind === 'propose' && this.#disk.isBusy) {
      this.#proposals.push(input);
      return;
    }
    this.#queue.push(input);
    this.#scheduleRun();
  }

  /** See SnapshotTaker.take. */
  async takeSnapshot(keepEntries?: number): Promise<Index> {
    return this.#knowsMembers ? this.#snapshots.take(keepEntries) : this.snapshotIndex;
  }

  get #knowsMembers(): boolean {
    return this.membership !== this.#givenMembership;
  }

  /** Accepts no more inputs. Resolves when the current batch is on disk and the log is closed. */
  async stop(): Promise<void> {
    this.isStopped = true;
    this.#timer?.cancel();
    await this.#scheduledRun;
    this.#disk.stop();
    await this.#disk.idle;
    await this.#snapshots.idle;
    await this.storage.close();
  }

  /** Deferred by a microtask, so that all inputs of one network read form one batch. */
  #scheduleRun(): void {
    this.#scheduledRun ??= resolved.then(this.#run);
  }

  readonly #run = (): void => {
    try {
      while (this.#queue.length > 0 && !this.isStopped) this.#processBatch();
    } catch (error) {
      this.fail(error);
    }
    this.#scheduledRun = undefined;
    if (!this.isStopped) this.#armTimer();
  };

  #processBatch(): void {
    const { host, raft, serverRules } = this.#options;
    const inputs = this.#queue;
    this.#queue = [];
    const now = host.clock.now();
    const leaseNow = serverRules.leaseTimeMs(host);
    this.counters.batches += 1;
    const effects = inputs.map((input) => {
      const stepEffects = raft.step(now, input, leaseNow);
      this.#eventLog.stepped(input, stepEffects);
      return stepEffects;
    });
    this.#applyEffects(serverRules.merged(effects));
    this.#events.stepped();
    const isDue = this.applied - this.#snapshots.index >= this.#options.snapshotEvery;
    if (isDue && this.#knowsMembers) this.#snapshots.begin();
  }

  #flushProposals(): void {
    if (this.#proposals.length === 0 || this.isStopped) return;
    this.#queue.push(...this.#proposals);
    this.#proposals = [];
    this.#scheduleRun();
  }

  #applyEffects(effects: Effects): void {
    this.#disk.take(effects);
    for (const what of effects.forgotten ?? []) this.#events.forgotten(what);
    if (effects.restore !== undefined) {
      this.#restore(effects.restore);
      this.counters.snapshotsRestored += 1;
    }
    let results: Map<Index, CommandResult> | undefined;
    if (effects.apply.length > 0) {
      results = new Map();
      for (const entry of effects.apply) this.#apply(entry, results);
      this.#clock.applied(this.state.sessions.clock.logTimeMs, this.role === 'leader');
    }
    for (const answer of effects.answers) {
      this.#events.answer(answer, answer.kind === 'committed' ? results?.get(answer.index) : undefined);
    }
  }

  #apply({ index, data, membership }: Entry, results: Map<Index, CommandResult>): void {
    const { serverRules, host } = this.#options;
    if (membership !== undefined) this.membership = membership;
    else if (data !== '') {
      results.set(index, serverRules.apply(this.state, decodeCommand(data), host));
    }
    this.applied = index;
    this.counters.applied += 1;
  }

  #restore({ index, membership, data }: Snapshot): void {
    this.state = this.#options.serverRules.replaced(this.state, decodeSnapshot(data));
    this.applied = index;
    this.membership = membership;
    this.#snapshots.index = index;
    this.#clock.applied(this.state.sessions.clock.logTimeMs, false);
  }

  /** The disk failed or an invariant is violated. */
  fail(error: unknown): void {
    if (this.#isFailed) return;
    this.#isFailed = true;
    this.isStopped = true;
    this.#disk.stop();
    this.#timer?.cancel();
    this.#events.failed(error);
  }

  /** The timer is only replaced if the deadline is earlier. If it fires too early, it is set again. */
  #armTimer(): void {
    const { host, raft } = this.#options;
    const { deadline } = raft;
    if (this.#timer !== undefined && this.#timerAt <= deadline) return;
    this.#timer?.cancel();
    this.#timerAt = deadline;
    const delayMs = Math.max(0, deadline - host.clock.now());
    this.#timer = host.clock.timer(delayMs, () => {
      this.#timer = undefined;
      if (host.clock.now() >= raft.deadline) this.submit({ kind: 'tick' });
      else this.#armTimer();
    });
  }
}
