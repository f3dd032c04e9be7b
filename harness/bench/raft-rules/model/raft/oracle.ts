// Checks Raft's invariants (figure 3) on the model's real state, which the checker never sees.

import type { Entry } from './log.ts';
import { isMajority, type Members } from './members.ts';
import type { Message } from './messages.ts';
import type { Disk, RaftNode } from './node.ts';

export class Oracle {
  readonly violations = new Set<string>();
  /** By term. */
  readonly leaders = new Map<number, string>();
  readonly committed: { readonly entry: Entry | undefined; readonly inTerm: number }[] = [];
  readonly #votes = new Map<string, string>();
  readonly #disks: ReadonlyMap<string, Disk>;

  constructor(disks: ReadonlyMap<string, Disk>) {
    this.#disks = disks;
  }

  checkElection({ name, term, log, members }: RaftNode): void {
    this.#checkVote(name, term, name);
    const hasMajority = isMajority(members, (voter) => this.#votes.get(`${voter} ${term}`) === name);
    this.#require(hasMajority || this.leaders.get(term) === name, 'a leader has a majority');
    this.#require((this.leaders.get(term) ?? name) === name, 'election safety');
    this.leaders.set(term, name);
    const isComplete = this.committed.every(
      ({ entry, inTerm }, i) => inTerm > term || log.entries[i] === entry,
    );
    this.#require(isComplete, 'leader completeness');
  }

  checkCommit({ log, term }: RaftNode, index: number, members: Members): void {
    const entry = log.entries[index - 1];
    const isStored = isMajority(members, (voter) => this.#disks.get(voter)?.log.entries[index - 1] === entry);
    this.#require(isStored || index <= this.committed.length, 'a majority stores each committed entry');
    this.committed[index - 1] ??= { entry, inTerm: term };
    this.#require(this.committed[index - 1]?.entry === entry, 'state machine safety');
    this.#require(entry?.previous === log.entries[index - 2], 'log matching');
  }

  checkMessage(sender: RaftNode, to: string, message: Message): void {
    const isTermStored = sender.disk.term === message.term;
    if (message.type === 'append') this.#require(isTermStored, 'a leader has stored its term');
    if (message.type === 'vote-reply' && message.granted && !message.request.isPreVote) {
      const { term } = message.request;
      this.#checkVote(sender.name, term, to);
      this.#require(sender.disk.term === term && sender.disk.vote === to, 'a granted vote is stored');
    }
    if (message.type === 'follower-reply' && message.matchIndex)
      this.#require(
        isTermStored && message.matchIndex <= sender.syncedIndex,
        'acknowledged entries are stored',
      );
  }

  #checkVote(voter: string, term: number, candidate: string): void {
    const key = `${voter} ${term}`;
    this.#require((this.#votes.get(key) ?? candidate) === candidate, 'one vote in a term');
    this.#votes.set(key, candidate);
  }

  #require(holds: boolean, invariant: string): void {
    if (!holds) this.violations.add(invariant);
  }
}
