import { randomUUID } from 'node:crypto';
import { readJson, replaceFile, syncPath } from './files.mjs';
import { Leader } from './leader.mjs';
import { Log } from './log.mjs';
import { Membership, nameOf, votersOf } from './membership.mjs';
import { Peer } from './rpc.mjs';
import { StateMachine } from './state-machine.mjs';
import { maxElectionMs, minElectionMs, now } from './timing.mjs';

/** One Raft node: its durable state, its elections, and what it does as a follower. */
export class RaftNode {
  state = new StateMachine();
  /** Set while this node is the leader. */
  leader;
  leaderId;
  #votedFor;
  #election;
  #electionTimer;
  // Before a restart, this node may have renewed a leader's lease.
  #heardLeaderAt = now();
  #incoming;
  #peers = new Map();

  constructor(options) {
    const { name, data, addresses, joins } = options;
    this.options = options;
    syncPath(data);
    const saved = readJson(`${data}/vote.json`);
    this.id = saved?.id ?? (joins ? `${name}/${randomUUID().slice(0, 8)}` : name);
    this.term = saved?.term ?? 0;
    this.#votedFor = saved?.votedFor;
    if (!saved) this.#saveVote();

    const configuration = { index: 0, voters: Object.keys(addresses) };
    const empty = { index: 0, term: 0, configuration, state: this.state.save() };
    const snapshot = readJson(`${data}/snapshot.json`) ?? empty;
    this.log = new Log(data, options.segmentEntries, snapshot);
    this.#restore(snapshot);
    this.#resetElectionTimer();
  }

  get role() {
    if (this.leader) return 'leader';
    return this.#election ? 'candidate' : 'follower';
  }

  /** Resolves to another node's reply, or to undefined if there is none. */
  async call(id, request) {
    const address = this.options.addresses[nameOf(id)];
    const peer = this.#peers.getOrInsertComputed(address, () => new Peer(address));
    const reply = await peer.call({ ...request, recipient: id });
    if (reply?.term > this.term) this.#enterTerm(reply.term);
    return reply?.wrongRecipient ? undefined : reply;
  }

  append(entry) {
    this.log.append(entry);
    this.membership.observe(entry);
  }

  /** Commits and applies the entries up to this index. */
  commit(index) {
    while (this.commitIndex < index) {
      const entry = this.log.at(++this.commitIndex);
      if (entry.type !== 'command') continue;
      const result = this.state.apply(entry.command);
      this.leader?.onApplied(entry.index, result);
    }
    const { snapshotEntries } = this.options;
    if (this.commitIndex - this.snapshot.index >= snapshotEntries) {
      this.takeSnapshot(Math.ceil(snapshotEntries / 4));
    }
  }

  /** Saves the state, and compacts the log except for some entries that slow followers may need. */
  takeSnapshot(trailingEntries) {
    const index = this.commitIndex;
    const configuration = this.membership.at(index);
    const snapshot = { index, term: this.log.termAt(index), configuration, state: this.state.save() };
    replaceFile(`${this.options.data}/snapshot.json`, JSON.stringify(snapshot));
    this.snapshot = snapshot;
    this.log.compact(index - trailingEntries);
  }

  becomeFollower() {
    if (this.leader) this.#resetElectionTimer();
    this.leader?.stop();
    this.leader = this.leaderId = this.#election = undefined;
  }

  onRequestVote({ term, candidateId, lastLogIndex, lastLogTerm, preVote, transfer }) {
    const reply = (voteGranted) => ({ term: this.term, voteGranted, preVote });
    const hasLeader = this.leader || now() - this.#heardLeaderAt < minElectionMs;
    if (term < this.term || (hasLeader && !transfer)) return reply(false);
    const { lastIndex, lastTerm } = this.log;
    const upToDate = lastLogTerm > lastTerm || (lastLogTerm === lastTerm && lastLogIndex >= lastIndex);
    if (preVote) return reply(upToDate && term > this.term);
    if (term > this.term) this.#enterTerm(term);
    if (!upToDate || (this.#votedFor ?? candidateId) !== candidateId) return reply(false);
    this.#votedFor = candidateId;
    this.#saveVote();
    this.#election = undefined;
    this.#resetElectionTimer();
    return reply(true);
  }

  onTimeoutNow({ term }) {
    if (term === this.term && !this.leader) this.#campaign({ preVote: false, transfer: true });
    return {};
  }

  async onAppendEntries({ term, leaderId, prevLogIndex, prevLogTerm, entries, leaderCommit }) {
    const { log } = this;
    if (!this.#follow(term, leaderId)) return { term: this.term, success: false };
    if (prevLogIndex >= log.base.index && log.termAt(prevLogIndex) !== prevLogTerm) {
      return { term, success: false, conflictIndex: this.#conflictIndex(prevLogIndex) };
    }
    let index = prevLogIndex;
    for (const entry of entries) {
      if (++index <= log.base.index || log.termAt(index) === entry.term) continue;
      if (index <= log.lastIndex) {
        log.truncate(index);
        this.membership.truncate(index);
      }
      this.append({ index, ...entry });
    }
    this.commit(Math.min(leaderCommit, index));
    await log.sync(index);
    return { term: this.term, success: this.term === term };
  }

  async onInstallSnapshot({ term, leaderId, lastIncludedIndex, offset, data, done }) {
    const reply = (success) => ({ term: this.term, success, done });
    if (!this.#follow(term, leaderId)) return reply(false);
    const key = `${term}:${lastIncludedIndex}`;
    if (offset === 0 && this.#incoming?.key !== key) this.#incoming = { key, text: '' };
    const incoming = this.#incoming;
    if (incoming?.key !== key || offset > incoming.text.length) return reply(false);
    if (offset === incoming.text.length) incoming.text += data;
    if (!done) return reply(true);

    this.#incoming = undefined;
    const snapshot = JSON.parse(incoming.text);
    if (snapshot.index > this.commitIndex) {
      replaceFile(`${this.options.data}/snapshot.json`, incoming.text);
      if (this.log.termAt(snapshot.index) === snapshot.term) this.log.compact(snapshot.index);
      else this.log.reset(snapshot);
      this.#restore(snapshot);
    }
    await this.log.sync(snapshot.index);
    return reply(this.term === term);
  }

  #restore(snapshot) {
    this.snapshot = snapshot;
    this.commitIndex = snapshot.index;
    this.state.restore(snapshot.state);
    this.membership = new Membership(snapshot.configuration);
    for (const entry of this.log.entries) this.membership.observe(entry);
  }

  #conflictIndex(index) {
    if (index > this.log.lastIndex) return this.log.lastIndex + 1;
    const term = this.log.termAt(index);
    while (index - 1 > this.commitIndex && this.log.termAt(index - 1) === term) index--;
    return index;
  }

  #follow(term, leaderId) {
    if (term < this.term) return false;
    if (term > this.term) this.#enterTerm(term);
    this.becomeFollower();
    this.leaderId = leaderId;
    this.#heardLeaderAt = now();
    this.#resetElectionTimer();
    return true;
  }

  #enterTerm(term, votedFor) {
    this.becomeFollower();
    this.term = term;
    this.#votedFor = votedFor;
    this.#saveVote();
  }

  #saveVote() {
    const vote = { id: this.id, term: this.term, votedFor: this.#votedFor };
    replaceFile(`${this.options.data}/vote.json`, JSON.stringify(vote));
  }

  #resetElectionTimer() {
    clearTimeout(this.#electionTimer);
    const delayMs = Math.round(minElectionMs + Math.random() * (maxElectionMs - minElectionMs));
    this.#electionTimer = setTimeout(() => this.#campaign({ preVote: true }), delayMs);
  }

  #campaign({ preVote, transfer }) {
    this.becomeFollower();
    const voters = votersOf(this.membership.latest);
    // Until its removal is committed, this node may be the only one that can win.
    const eligible = voters.union(votersOf(this.membership.at(this.commitIndex))).has(this.id);
    const term = this.term + 1;
    if (eligible && !preVote) this.#enterTerm(term, this.id);
    this.#resetElectionTimer();
    if (!eligible) return;

    const votes = (this.#election = new Set());
    const count = (id) => {
      if (this.#election !== votes || !this.membership.isQuorum(votes.add(id))) return;
      if (preVote) this.#campaign({ preVote: false });
      else this.#becomeLeader();
    };
    const { lastIndex: lastLogIndex, lastTerm: lastLogTerm } = this.log;
    const request = { type: 'requestVote', term, candidateId: this.id, lastLogIndex, lastLogTerm };
    for (const id of voters) {
      if (id === this.id) continue;
      this.call(id, { ...request, preVote, transfer }).then((reply) => reply?.voteGranted && count(id));
    }
    count(this.id);
  }

  #becomeLeader() {
    clearTimeout(this.#electionTimer);
    this.#election = undefined;
    this.leaderId = this.id;
    this.leader = new Leader(this);
    this.leader.start();
  }
}
