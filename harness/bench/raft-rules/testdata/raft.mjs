// A Raft node: terms, elections, and the follower's side of replication.
import { Leader } from './leader.mjs';

const ELECTION_MS = 200;

export class Raft {
  // Set only while this node leads.
  leader = null;
  // The nodes that voted for this one. Set only while it is a candidate.
  #votes = null;
  // The nodes that would vote for this one. Set only while it asks for pre-votes.
  #preVotes = null;
  // Whether this term's leader has been in touch since the last election timeout.
  #hasLeader = false;
  #electionTimer;

  constructor({ id, peers, storage, transport, machine, timers, random, log, snapshotEntries, preVote }) {
    Object.assign(this, { id, peers, storage, transport, machine, timers, random, log, snapshotEntries, preVote });
    this.majority = Math.floor((peers.length + 1) / 2) + 1;
    this.currentTerm = storage.vote.currentTerm;
    this.votedFor = storage.vote.votedFor;
    this.commitIndex = storage.snapshot.lastIncludedIndex;
    this.lastApplied = storage.snapshot.lastIncludedIndex;
    machine.restore(storage.snapshot.data);
    this.#resetElectionTimer();
  }

  get role() {
    if (this.leader) return 'leader';
    if (this.#votes) return 'candidate';
    return this.#preVotes ? 'pre-candidate' : 'follower';
  }

  // Handles a message, and returns the reply if it is a request.
  receive(message) {
    // The term in a pre-vote request has not begun.
    if (message.type === 'PreVote') return this.#reply(message, this.#onPreVoteRequest(message));
    if (message.term > this.currentTerm) {
      this.#setVote(message.term, null);
      this.#becomeFollower();
    }
    switch (message.type) {
      case 'RequestVote':
        return this.#reply(message, this.#onRequestVote(message));
      case 'AppendEntries':
        return this.#reply(message, this.#onAppendEntries(message));
      case 'InstallSnapshot':
        return this.#reply(message, this.#onInstallSnapshot(message));
      case 'PreVoteReply':
        return this.#onPreVote(message);
      case 'RequestVoteReply':
        return this.#onVote(message);
      case 'AppendEntriesReply':
      case 'InstallSnapshotReply':
        if (message.term === this.currentTerm) this.leader?.onReply(message);
    }
  }

  // Applies the entries up to `index`, and compacts the log if it has grown long.
  commit(index) {
    const { storage, machine } = this;
    this.commitIndex = index;
    while (this.lastApplied < index) {
      this.lastApplied += 1;
      const result = machine.apply(storage.entryAt(this.lastApplied).command);
      this.leader?.onApplied(this.lastApplied, result);
    }
    if (index - storage.snapshot.lastIncludedIndex < this.snapshotEntries) return;
    storage.saveSnapshot({
      lastIncludedIndex: this.lastApplied,
      lastIncludedTerm: storage.termAt(this.lastApplied),
      data: machine.dump(),
    });
  }

  #reply(request, fields) {
    return { type: `${request.type}Reply`, from: this.id, term: this.currentTerm, ...fields };
  }

  #setVote(term, votedFor) {
    this.currentTerm = term;
    this.votedFor = votedFor;
    this.storage.saveVote(term, votedFor);
  }

  #resetElectionTimer() {
    const delay = ELECTION_MS * (1 + this.random());
    this.timers.clearTimeout(this.#electionTimer);
    this.#electionTimer = this.timers.setTimeout(() => this.#onElectionTimeout(), delay);
  }

  #becomeFollower() {
    this.#votes = null;
    this.#preVotes = null;
    this.#hasLeader = false;
    if (!this.leader) return;
    this.leader.resign();
    this.leader = null;
    this.#resetElectionTimer();
  }

  #canvass(type, term) {
    const { lastIndex: lastLogIndex, lastTerm: lastLogTerm } = this.storage;
    this.#resetElectionTimer();
    for (const peer of this.peers) {
      this.transport.send(peer, { type, term, candidateId: this.id, lastLogIndex, lastLogTerm });
    }
  }

  // Pre-votes keep a node that cannot win from raising the term.
  #onElectionTimeout() {
    this.#becomeFollower();
    if (!this.preVote) return this.#startElection();
    this.#preVotes = new Set();
    this.#canvass('PreVote', this.currentTerm + 1);
    this.#onPreVote({ from: this.id, voteGranted: true });
  }

  #onPreVote({ from, voteGranted }) {
    if (!this.#preVotes || !voteGranted) return;
    this.#preVotes.add(from);
    if (this.#preVotes.size >= this.majority) this.#startElection();
  }

  #startElection() {
    this.#setVote(this.currentTerm + 1, this.id);
    this.#preVotes = null;
    this.#votes = new Set();
    this.#canvass('RequestVote', this.currentTerm);
    this.#onVote({ from: this.id, term: this.currentTerm, voteGranted: true });
  }

  #onVote({ from, term, voteGranted }) {
    if (!this.#votes || !voteGranted) return;
    if (term !== this.currentTerm) return;
    this.#votes.add(from);
    if (this.#votes.size < this.majority) return;
    this.timers.clearTimeout(this.#electionTimer);
    this.#votes = null;
    this.leader = new Leader(this, () => this.#becomeFollower());
    this.log(`${this.id} leads term ${this.currentTerm}`);
  }

  #onPreVoteRequest(request) {
    const isEligible = request.term > this.currentTerm && this.#isUpToDate(request);
    return { voteGranted: isEligible && !this.leader && !this.#hasLeader };
  }

  #onRequestVote(request) {
    const { term, candidateId } = request;
    const isFree = this.votedFor === null || this.votedFor === candidateId;
    const voteGranted = term === this.currentTerm && isFree && this.#isUpToDate(request);
    if (voteGranted) {
      this.#setVote(term, candidateId);
      this.#resetElectionTimer();
    }
    return { voteGranted };
  }

  #isUpToDate({ lastLogIndex, lastLogTerm }) {
    const { lastIndex, lastTerm } = this.storage;
    return lastLogTerm === lastTerm ? lastLogIndex >= lastIndex : lastLogTerm > lastTerm;
  }

  // Follows the sender, unless its term is over. Returns whether it did.
  #follow(term) {
    if (term < this.currentTerm) return false;
    this.#becomeFollower();
    this.#hasLeader = true;
    this.#resetElectionTimer();
    return true;
  }

  #onAppendEntries({ term, prevLogIndex, prevLogTerm, entries, leaderCommit, readRound }) {
    if (!this.#follow(term)) return { success: false };
    const { storage } = this;
    // Entries in the snapshot are committed, so they match the leader's.
    const compacted = storage.snapshot.lastIncludedIndex;
    if (prevLogIndex >= compacted && storage.termAt(prevLogIndex) !== prevLogTerm) {
      return { success: false, conflictIndex: this.#conflictIndex(prevLogIndex) };
    }
    const skipped = Math.max(0, compacted - prevLogIndex);
    this.#mergeEntries(prevLogIndex + skipped + 1, entries.slice(skipped));
    const lastNewIndex = prevLogIndex + entries.length;
    const committed = Math.min(leaderCommit, lastNewIndex);
    if (committed > this.commitIndex) this.commit(committed);
    return { success: true, matchIndex: lastNewIndex, readRound };
  }

  // Where the leader should retry: after the log's end, or at the start of the conflicting term.
  #conflictIndex(prevLogIndex) {
    const { storage } = this;
    if (prevLogIndex > storage.lastIndex) return storage.lastIndex + 1;
    const term = storage.termAt(prevLogIndex);
    let index = prevLogIndex;
    while (index - 1 > this.commitIndex && storage.termAt(index - 1) === term) index -= 1;
    return index;
  }

  // A message may be late or repeated, so only a conflict may shorten the log.
  #mergeEntries(index, entries) {
    const { storage } = this;
    const firstNew = entries.findIndex(({ term }, i) => storage.termAt(index + i) !== term);
    if (firstNew >= 0) storage.saveEntries(index + firstNew, entries.slice(firstNew));
  }

  #onInstallSnapshot({ term, lastIncludedIndex, lastIncludedTerm, data }) {
    if (!this.#follow(term)) return { success: false };
    if (lastIncludedIndex > this.commitIndex) {
      this.storage.saveSnapshot({ lastIncludedIndex, lastIncludedTerm, data });
      this.machine.restore(data);
      this.commitIndex = Math.max(this.commitIndex, lastIncludedIndex);
      this.lastApplied = this.commitIndex;
    }
    return { success: true, matchIndex: lastIncludedIndex };
  }
}
