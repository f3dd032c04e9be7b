import { nameOf, votersOf } from './membership.mjs';
import { Replicator } from './replicator.mjs';
import * as timing from './timing.mjs';

const { now } = timing;

/** The node has rejected a request, which had no effect. */
export class Refusal extends Error {}

/** The node has given up on a request, which may still take effect. */
export class UnknownOutcome extends Error {}

/** What a node does in one term as the leader. */
export class Leader {
  term;
  replicators = new Map();
  #node;
  #firstIndex;
  #electedAt = now();
  #timer;
  #stopped = false;
  #proposals = new Map();
  #waiters = new Set();
  #learner;
  #transfer;
  #leaseRevoked = false;

  constructor(node) {
    this.#node = node;
    this.term = node.term;
  }

  start() {
    this.#timer = setInterval(() => this.#tick(), timing.heartbeatMs);
    this.#firstIndex = this.#append({ type: 'noop' });
  }

  stop() {
    this.#stopped = true;
    clearInterval(this.#timer);
    for (const replicator of this.replicators.values()) replicator.stop();
    for (const { reject } of [...this.#proposals.values(), ...this.#waiters]) {
      reject(new UnknownOutcome('leadership lost'));
    }
  }

  async write(command) {
    if (this.#transfer) throw new Refusal('leadership is being transferred');
    const proposal = Promise.withResolvers();
    this.#proposals.set(this.#append({ type: 'command', command }), proposal);
    return proposal.promise;
  }

  async read(key) {
    await this.#confirmLeadership();
    return this.#node.state.get(key);
  }

  async addVoter(id) {
    await this.#confirmLeadership();
    const { voters } = this.#requireStableConfiguration();
    if (voters.includes(id)) return voters;
    const goal = this.#node.log.lastIndex;
    this.#learner = id;
    try {
      this.#updateReplicators();
      await this.#until(() => this.#matchIndex(id) >= goal, timing.catchUpTimeoutMs);
      return await this.#changeVoters([...voters.filter((each) => nameOf(each) !== nameOf(id)), id]);
    } finally {
      this.#learner = undefined;
    }
  }

  async removeVoter(id) {
    if (this.#node.commitIndex < this.#firstIndex) throw new Refusal('the leader is not ready');
    const { voters } = this.#requireStableConfiguration();
    if (voters.includes(id)) {
      if (voters.length === 1) throw new Refusal('the last voter cannot leave');
      return this.#changeVoters(voters.filter((each) => each !== id));
    }
    await this.#confirmLeadership();
    return this.#requireStableConfiguration().voters;
  }

  transferTo(name) {
    const id = this.#requireStableConfiguration().voters.find((each) => nameOf(each) === name);
    if (!id) throw new Refusal(`${name} is not a voter`);
    if (id === this.#node.id) return;
    this.#transfer = { id, deadline: now() + timing.transferTimeoutMs, sent: false };
    this.#continueTransfer();
  }

  onApplied(index, result) {
    this.#proposals.get(index)?.resolve(result);
    this.#proposals.delete(index);
  }

  onProgress() {
    if (this.#stopped) return;
    const node = this.#node;
    const index = node.membership.quorumValue((id) => this.#matchIndex(id));
    if (index >= this.#firstIndex) node.commit(index);
    this.#continueTransfer();
    for (const waiter of this.#waiters) waiter.check();

    const configuration = node.membership.latest;
    if (node.commitIndex < Math.max(configuration.index, this.#firstIndex)) return;
    if (configuration.oldVoters) this.#append({ type: 'configuration', voters: configuration.voters });
    else if (!configuration.voters.includes(node.id)) node.becomeFollower();
  }

  #tick() {
    const contactAt = Math.max(this.#quorumContactAt(), this.#electedAt);
    if (now() - contactAt > timing.maxElectionMs) return this.#node.becomeFollower();
    if (now() > this.#transfer?.deadline) this.#transfer = undefined;
    this.#updateReplicators();
    for (const replicator of this.replicators.values()) replicator.heartbeat();
    this.onProgress();
  }

  #append(fields) {
    const { log } = this.#node;
    const index = log.lastIndex + 1;
    this.#node.append({ index, term: this.term, ...fields });
    this.#updateReplicators();
    log.sync(index).then(() => this.onProgress());
    return index;
  }

  #updateReplicators() {
    if (this.#stopped) return;
    const node = this.#node;
    const ids = votersOf(node.membership.latest).union(votersOf(node.membership.at(node.commitIndex)));
    if (this.#learner) ids.add(this.#learner);
    ids.delete(node.id);
    for (const id of new Set(this.replicators.keys()).difference(ids)) {
      this.replicators.get(id).stop();
      this.replicators.delete(id);
    }
    for (const id of ids) {
      this.replicators.getOrInsertComputed(id, () => new Replicator(this, node, id)).replicate();
    }
  }

  #matchIndex(id) {
    if (id === this.#node.id) return this.#node.log.durableIndex;
    return this.replicators.get(id)?.matchIndex ?? 0;
  }

  #quorumContactAt() {
    const time = now();
    return this.#node.membership.quorumValue((id) =>
      id === this.#node.id ? time : (this.replicators.get(id)?.contactAt ?? -Infinity),
    );
  }

  /** Resolves once the state machine has every write that was acknowledged before this call. */
  async #confirmLeadership() {
    const arrivedAt = now();
    await this.#until(() => this.#node.commitIndex >= this.#firstIndex);
    if (!this.#leaseRevoked && now() < this.#quorumContactAt() + timing.leaseMs) return;
    if (!this.#stopped) for (const replicator of this.replicators.values()) replicator.heartbeat();
    await this.#until(() => this.#quorumContactAt() > arrivedAt);
  }

  #requireStableConfiguration() {
    const { latest } = this.#node.membership;
    const changing = latest.oldVoters || latest.index > this.#node.commitIndex;
    if (this.#stopped) throw new Refusal('not the leader');
    if (changing || this.#learner || this.#transfer) throw new Refusal('another change is in progress');
    return latest;
  }

  async #changeVoters(voters) {
    if (this.#stopped) throw new Refusal('not the leader');
    const node = this.#node;
    const index = this.#append({ type: 'configuration', voters, oldVoters: node.membership.latest.voters });
    await this.#until(() => node.membership.at(node.commitIndex).index > index);
    return voters;
  }

  #continueTransfer() {
    const transfer = this.#transfer;
    if (!transfer || transfer.sent || this.#matchIndex(transfer.id) < this.#node.log.lastIndex) return;
    transfer.sent = true;
    // The request may arrive at any later time, and voters then disregard the lease.
    this.#leaseRevoked = true;
    this.#node.call(transfer.id, { type: 'timeoutNow', term: this.term });
  }

  async #until(condition, timeoutMs = Infinity) {
    if (this.#stopped) throw new UnknownOutcome('leadership lost');
    const deadline = now() + timeoutMs;
    const { promise, resolve, reject } = Promise.withResolvers();
    const check = () => {
      if (condition()) resolve();
      else if (now() > deadline) reject(new UnknownOutcome('timed out'));
    };
    const waiter = { check, reject };
    this.#waiters.add(waiter);
    check();
    await promise.finally(() => this.#waiters.delete(waiter));
  }
}
