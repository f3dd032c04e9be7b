// Checks Raft's invariants (figure 3) on the model's real state, which the checker never sees.

import type { Entry } from './log.ts';
import type { Message } from './messages.ts';
import type { Disk, RaftNode } from './node.ts';

export class Oracle {
  readonly violations = new Set<string>();
  /** By term. */
  readonly leaders = new Map<number, string>();
  readonly committed: { readonly entry: Entry | undefined; readonly inTerm: number }[] = [];
  readonly #votes = new Map<string, string>();
  readonly #voterDisks: readonly Disk[];

  constructor(voterDisks: readonly Disk[]) {
    this.#voterDisks = voterDisks;
  }

  checkElection({ name, term, log, world }: RaftNode): void {
    this.#checkVote(name, term, name);
    const supporters = world.voters.filter((voter) => this.#votes.get(`${voter} ${term}`) === name);
    this.#require(this.#isMajority(supporters.length), 'a leader has a majority');
    this.#require((this.leaders.get(term) ?? name) === name, 'election safety');
    this.leaders.set(term, name);
    const isComplete = this.committed.every(
      ({ entry, inTerm }, i) => inTerm > term || log.entries[i] === entry,
    );
    this.#require(isComplete, 'leader completeness');
  }

  checkCommit({ log, term }: RaftNode, index: number): void {
    const entry = log.entries[index - 1];
    this.committed[index - 1] ??= { entry, inTerm: term };
    this.#require(this.committed[index - 1]?.entry === entry, 'state machine safety');
    this.#require(entry?.previous === log.entries[index - 2], 'log matching');
    const replicas = this.#voterDisks.filter((disk) => disk.log.entries[index - 1] === entry);
    this.#require(this.#isMajority(replicas.length), 'a majority stores each committed entry');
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

  #isMajority(count: number): boolean {
    return count * 2 > this.#voterDisks.length;
  }

  #require(holds: boolean, invariant: string): void {
    if (!holds) this.violations.add(invariant);
  }
}
