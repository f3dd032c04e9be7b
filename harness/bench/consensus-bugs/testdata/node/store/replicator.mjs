import { setTimeout as sleep } from 'node:timers/promises';
import { heartbeatMs, now } from './timing.mjs';

/** Brings one follower up to date, one request at a time, and sends it heartbeats. */
export class Replicator {
  matchIndex = 0;
  /** When the leader sent the latest request that the follower has answered. */
  contactAt = -Infinity;
  #leader;
  #node;
  #id;
  #nextIndex;
  #busy = false;
  #stopped = false;

  constructor(leader, node, id) {
    this.#leader = leader;
    this.#node = node;
    this.#id = id;
    this.#nextIndex = Math.max(node.log.lastIndex, 1);
  }

  stop() {
    this.#stopped = true;
  }

  heartbeat() {
    const prevLogTerm = this.#node.log.termAt(this.matchIndex);
    if (prevLogTerm === undefined) this.#callAppend(0, 0, []);
    else this.#callAppend(this.matchIndex, prevLogTerm, []);
  }

  async replicate() {
    if (this.#busy) return;
    this.#busy = true;
    const { log } = this.#node;
    while (!this.#stopped && this.matchIndex < log.lastIndex) {
      const compacted = this.#nextIndex <= log.base.index;
      const progressed = await (compacted ? this.#sendSnapshot() : this.#sendEntries());
      if (!progressed) await sleep(heartbeatMs);
    }
    this.#busy = false;
  }

  #nextBatch() {
    const { log, options } = this.#node;
    const entries = [];
    let bytes = 0;
    for (let index = this.#nextIndex; index <= log.lastIndex; index++) {
      const { index: _, ...entry } = log.at(index);
      const size = JSON.stringify(entry).length;
      if (entries.length > 0 && bytes + size > options.batchBytes) break;
      entries.push(entry);
      bytes += size;
    }
    return entries;
  }

  async #sendEntries() {
    const prevLogIndex = this.#nextIndex - 1;
    const entries = this.#nextBatch();
    const reply = await this.#callAppend(prevLogIndex, this.#node.log.termAt(prevLogIndex), entries);
    if (!reply) return false;
    if (reply.success) this.#advance(prevLogIndex + entries.length);
    else this.#nextIndex = Math.max(this.matchIndex + 1, reply.conflictIndex);
    return this.#nextIndex !== prevLogIndex + 1;
  }

  async #sendSnapshot() {
    const { snapshot, options } = this.#node;
    const text = JSON.stringify(snapshot);
    for (let offset = 0; offset < text.length; ) {
      const end = offset + options.chunkBytes;
      const reply = await this.#call({
        type: 'installSnapshot',
        lastIncludedIndex: snapshot.index,
        lastIncludedTerm: snapshot.term,
        offset,
        data: text.slice(offset, end),
        done: end >= text.length,
      });
      if (!reply) await sleep(heartbeatMs);
      else if (reply.success) offset = end;
      else return false;
      // Start over with the latest snapshot if the follower has been away since the first chunk.
      if (this.#stopped || offset === 0) return false;
    }
    this.#advance(snapshot.index);
    return true;
  }

  #advance(index) {
    this.matchIndex = index;
    this.#nextIndex = index + 1;
    this.#leader.onProgress();
  }

  #callAppend(prevLogIndex, prevLogTerm, entries) {
    const leaderCommit = this.#node.commitIndex;
    return this.#call({ type: 'appendEntries', prevLogIndex, prevLogTerm, leaderCommit, entries });
  }

  async #call(request) {
    const { term } = this.#leader;
    const sentAt = now();
    const reply = await this.#node.call(this.#id, { term, leaderId: this.#node.id, ...request });
    if (this.#stopped || reply?.term !== term) return undefined;
    this.contactAt = Math.max(this.contactAt, sentAt);
    this.#leader.onProgress();
    return this.#stopped ? undefined : reply;
  }
}
