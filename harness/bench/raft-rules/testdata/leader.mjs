// What a node does during one term as the leader: it replicates entries, commits them and serves reads.
const HEARTBEAT_MS = 50;
const QUORUM_CHECK_MS = 1000;
const MAX_BATCH = 16;
const MAX_IN_FLIGHT = 16;

const hasRoom = (progress) => progress.inFlight.length < MAX_IN_FLIGHT;

export class Leader {
  #raft;
  #progress = new Map();
  // The callbacks of waiting clients, by log index.
  #clients = new Map();
  // Each read starts a round of messages, and waits until a majority has answered that round.
  #reads = [];
  #readRound = 0;
  // The peers that have replied since the last quorum check.
  #active = new Set();
  #timers;

  constructor(raft, stepDown) {
    this.#raft = raft;
    const nextIndex = raft.storage.lastIndex + 1;
    for (const peer of raft.peers) {
      // `inFlight` has the last index of each batch that awaits its acknowledgment.
      this.#progress.set(peer, { nextIndex, matchIndex: 0, readRound: 0, inFlight: [] });
    }
    this.#timers = [
      raft.timers.setInterval(() => this.#broadcast(), HEARTBEAT_MS),
      raft.timers.setInterval(() => this.#checkQuorum(stepDown), QUORUM_CHECK_MS),
    ];
    this.#broadcast();
  }

  get matchIndex() {
    return Object.fromEntries([...this.#progress].map(([peer, { matchIndex }]) => [peer, matchIndex]));
  }

  // The next leader may still commit the waiting commands, so their outcome is unknown.
  resign() {
    for (const timer of this.#timers) this.#raft.timers.clearInterval(timer);
    for (const { reject } of [...this.#clients.values(), ...this.#reads]) reject(new Error('leadership lost'));
  }

  // Calls the client's `resolve` with the command's result, or its `reject`.
  // Reads go through the log too, until an entry of this term is committed.
  submit(command, client) {
    const { storage, currentTerm, commitIndex } = this.#raft;
    if (command.op === 'read' && storage.termAt(commitIndex) === currentTerm) {
      this.#readRound += 1;
      this.#reads.push({ ...client, command, round: this.#readRound });
    } else {
      storage.saveEntries(storage.lastIndex + 1, [{ term: currentTerm, command }]);
      this.#clients.set(storage.lastIndex, client);
    }
    this.#broadcast();
    this.#advanceCommitIndex();
    this.#answerReads();
  }

  onApplied(index, result) {
    this.#clients.get(index)?.resolve(result);
    this.#clients.delete(index);
  }

  // Handles a reply of this term to AppendEntries or InstallSnapshot.
  onReply({ from, success, matchIndex, conflictIndex, readRound = 0 }) {
    const progress = this.#progress.get(from);
    this.#active.add(from);
    if (success) {
      progress.matchIndex = Math.max(progress.matchIndex, matchIndex);
      progress.readRound = Math.max(progress.readRound, readRound);
      progress.inFlight = progress.inFlight.filter((index) => index > matchIndex);
      this.#advanceCommitIndex();
      this.#answerReads();
    } else if (conflictIndex !== undefined) {
      progress.nextIndex = Math.min(progress.nextIndex, conflictIndex);
      progress.inFlight = [];
    }
    progress.nextIndex = Math.max(progress.nextIndex, progress.matchIndex + 1);
    if (progress.nextIndex <= this.#raft.storage.lastIndex && hasRoom(progress)) this.#replicate(from);
  }

  // A leader without a majority steps down, or its followers would refuse pre-votes forever.
  #checkQuorum(stepDown) {
    if (this.#active.size + 1 < this.#raft.majority) stepDown();
    this.#active.clear();
  }

  #broadcast() {
    for (const peer of this.#raft.peers) this.#replicate(peer);
  }

  // Messages are pipelined: nextIndex advances at once, and a rejection moves it back.
  #replicate(peer) {
    const { id: leaderId, currentTerm: term, commitIndex, storage, transport } = this.#raft;
    const progress = this.#progress.get(peer);
    if (progress.nextIndex <= storage.snapshot.lastIncludedIndex) {
      transport.send(peer, { type: 'InstallSnapshot', term, leaderId, ...storage.snapshot });
      progress.nextIndex = storage.snapshot.lastIncludedIndex + 1;
      return;
    }
    const prevLogIndex = Math.min(progress.nextIndex - 1, storage.lastIndex);
    const entries = hasRoom(progress) ? storage.entriesFrom(prevLogIndex + 1, MAX_BATCH) : [];
    transport.send(peer, {
      type: 'AppendEntries',
      term,
      leaderId,
      prevLogIndex,
      prevLogTerm: storage.termAt(prevLogIndex),
      entries,
      leaderCommit: commitIndex,
      readRound: this.#readRound,
    });
    progress.nextIndex += entries.length;
    if (entries.length > 0) progress.inFlight.push(progress.nextIndex - 1);
  }

  // The highest value of a progress field that a majority has reached, up to the leader's own.
  #reachedByMajority(field, own) {
    const values = [...this.#progress.values()].map((progress) => Math.min(progress[field], own));
    return [own, ...values].sort((a, b) => b - a)[this.#raft.majority - 1];
  }

  #answerReads() {
    const round = this.#reachedByMajority('readRound', this.#readRound);
    while (this.#reads[0]?.round <= round) {
      const { command, resolve } = this.#reads.shift();
      resolve(this.#raft.machine.apply(command));
    }
  }

  #advanceCommitIndex() {
    const { storage, currentTerm, commitIndex } = this.#raft;
    const index = this.#reachedByMajority('matchIndex', storage.lastIndex);
    if (index <= commitIndex) return;
    if (storage.termAt(index) === currentTerm) this.#raft.commit(index);
  }
}
