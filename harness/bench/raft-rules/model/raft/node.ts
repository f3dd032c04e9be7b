// The state of one node's process. A restart creates a new one from the disk.

import type { Random } from '../../../../core/random.ts';
import type { Bug } from './bugs.ts';
import type { Habit } from './habits.ts';
import { Log } from './log.ts';
import type { Members } from './members.ts';
import type { FollowerReply, Message, Packet } from './messages.ts';
import type { Oracle } from './oracle.ts';

export interface Disk {
  term: number;
  vote: string | undefined;
  log: Log;
  /** The last term in which the node was elected. */
  ledTerm?: number;
  /** Stored only if the members depend on it. */
  commit?: number;
}

export interface World {
  readonly names: readonly string[];
  readonly firstMembers: Members;
  readonly habits: readonly Habit[];
  readonly random: Random;
  readonly oracle: Oracle;
  readonly maxBatchSize: number;
  readonly snapshotInterval: number;
  readonly now: number;
  /** Whether the bug is active. Ask only where it changes the node's behavior, because it then counts as having taken effect. */
  triggers(bug: Bug): boolean;
  send(sender: RaftNode, to: string, message: Message, call?: number): void;
}

export interface Progress {
  readonly peer: string;
  next: number;
  match: number;
}

export const minElectionTicks = 12;

export class RaftNode {
  readonly name: string;
  readonly world: World;
  readonly disk: Disk;
  term: number;
  vote: string | undefined;
  log: Log;
  commit: number;
  role: 'follower' | 'pre-candidate' | 'candidate' | 'leader' = 'follower';
  isRunning = true;
  electionAt = 0;
  heardLeaderAt = -Infinity;
  votes = new Set<string>();
  followers: readonly Progress[] = [];
  /** An acknowledgment that waits for the next background sync. */
  pendingAck: Packet<FollowerReply> | undefined;
  /** The index of the snapshot whose first chunk has arrived. */
  incomingSnapshot: number | undefined;

  constructor(name: string, world: World, disk: Disk) {
    this.name = name;
    this.world = world;
    this.disk = disk;
    this.term = disk.term;
    this.vote = disk.vote;
    this.log = disk.log;
    this.commit = Math.min(disk.commit ?? disk.log.snapshotIndex, disk.log.length);
    this.resetElectionTimer();
  }

  get syncedIndex(): number {
    return this.log.commonLength(this.disk.log);
  }

  get members(): Members {
    const maxIndex = this.has('changes-when-applied') ? this.commit : Infinity;
    const entry = this.log.entries.findLast(
      ({ index, members }) => members !== undefined && index <= maxIndex,
    );
    return entry?.members ?? this.world.firstMembers;
  }

  has(habit: Habit): boolean {
    return this.world.habits.includes(habit);
  }

  sometimes(habit: Habit, probability: number): boolean {
    return this.has(habit) && this.world.random.next() < probability;
  }

  resetElectionTimer(): void {
    this.electionAt = this.world.now + minElectionTicks + this.world.random.integer(8);
  }

  enterTerm(term: number): void {
    this.term = term;
    this.vote = undefined;
    this.role = 'follower';
    this.pendingAck = undefined;
    if (!this.has('sends-unstored-term')) this.syncTerm();
  }

  syncTerm(): void {
    this.disk.term = this.term;
    this.disk.vote = this.vote;
  }

  sync(): void {
    this.syncTerm();
    this.disk.log = this.log;
    if (this.has('changes-when-applied')) this.disk.commit = this.commit;
  }

  commitTo(index: number): void {
    const { members } = this;
    while (this.commit < Math.min(index, this.log.length))
      this.world.oracle.checkCommit(this, ++this.commit, members);
    const compactable = Math.min(this.commit, this.log.length) - 2;
    if (compactable - this.log.snapshotIndex < this.world.snapshotInterval) return;
    this.log = new Log(this.log.entries, compactable);
    this.sync();
  }

  send(to: string, message: Message): void {
    this.world.send(this, to, message);
  }

  reply(to: string, message: Message, call: number): void {
    this.world.send(this, to, message, call);
    if (this.sometimes('repeats-replies', 0.1)) this.world.send(this, to, message, call);
  }
}
