// Finds the group that serves a key, and moves shards between groups while clients work. A move begins with a record in the
// old group: from then on it refuses all requests for the shard, and says where it went.

import type { HostClock } from '../server/host.ts';
import { errorReply, type Reply } from '../server/request.ts';
import type { Found } from '../state-machine/operation.ts';
import { bringShard, type Group } from './bring-shard.ts';
import { answerOf, foundIn, type GuardedReply, guarded, type KeyRequest } from './guarded-request.ts';
import { attempt, keysOf, type SessionRequest } from './session-request.ts';
import { locationIn, movedRecord } from './shard-record.ts';
import type { ShardingRules } from './sharding-rules.ts';
import {
  initialLocation,
  openedKey,
  ownershipCondition,
  recordKey,
  type ShardLocation,
  shardCount,
  shardOf,
} from './shards.ts';

/** Shorter than clients usually wait, so that they learn the reason. */
const timeoutMs = 2_000;
/**
 * How long a node waits for a shard to arrive before it copies the shard itself, in case the node
 * that began the move has failed.
 */
const arrivalTimeoutMs = 100;

export class ShardRouter {
  readonly #groups: readonly Group[];
  readonly #clock: HostClock;
  /** Each shard's last known location. The groups' records are authoritative. */
  readonly #locations: ShardLocation[];
  /** By shard and epoch: one move may begin while the last step of the one before is under way. */
  readonly #arrivals = new Map<string, Promise<Reply | undefined>>();

  readonly #rules: ShardingRules;

  constructor(groups: readonly Group[], clock: HostClock, rules: ShardingRules) {
    this.#groups = groups;
    this.#clock = clock;
    this.#rules = rules;
    this.#locations = Array.from({ length: shardCount }, (_, shard) => initialLocation(shard, groups.length));
  }

  /** The group of each shard, as last seen. */
  get groupsByShard(): readonly number[] {
    return this.#locations.map(({ group }) => group);
  }

  ask(request: KeyRequest): Promise<Reply> {
    return this.#askGroup(shardOf(request.key), async (shard, location) => {
      const conditions = this.#rules.conditions(ownershipCondition(shard, location));
      const reply = await this.#group(location.group).ask(guarded(request, recordKey(shard), conditions));
      return answerOf(request, reply, (record) => isAt(location, record));
    });
  }

  askOnce(request: SessionRequest): Promise<Reply> {
    return this.#askGroup(shardOf(request.command.key), (shard, location) =>
      this.#executeOnce(request, shard, location),
    );
  }

  /**
   * Opens a session with a higher number than any that this node knows, because shards evict the
   * lowest numbers first.
   */
  async openSession(): Promise<Reply> {
    const opened = (group: Group): number => Number(group.register().content(openedKey).value ?? 0);
    const latest = Math.max(...this.#groups.map(opened));
    let reply: Reply = errorReply('no-leader');
    for (const [index, group] of this.#groups.entries()) {
      reply = await group.ask({ op: 'add', key: openedKey, amount: 1 + latest - opened(group) });
      if (reply.kind === 'added')
        return { kind: 'session-opened', session: reply.value * shardCount + index };
    }
    return reply;
  }

  async #executeOnce(request: SessionRequest, shard: number, location: ShardLocation): Promise<GuardedReply> {
    const group = this.#group(location.group);
    const deadline = this.#clock.now() + timeoutMs;
    const keys = keysOf(shard, request);
    const here = ownershipCondition(shard, location);
    let seen = keys.map((key) => group.register().content(key));
    while (this.#clock.now() <= deadline) {
      const { reply, change } = attempt(shard, request, seen, group.register());
      if (change === undefined) return { kind: 'reply', reply };
      const done = await group.ask({
        op: 'txn',
        if: [...this.#rules.conditions(here), ...change.if],
        then: change.then,
        else: [here.key, ...keys].map((key) => ({ op: 'read', key })),
      });
      if (done.kind !== 'transacted') return { kind: 'reply', reply: done };
      if (done.branch === 'then') return { kind: 'reply', reply };
      const [record, ...contents] = done.results;
      if (!isAt(location, foundIn(record))) return { kind: 'not-there', record: foundIn(record) };
      seen = contents.map((each) => (each.kind === 'found' ? each.found : {}));
    }
    return { kind: 'reply', reply: errorReply('overloaded', 'too much contention on this key') };
  }

  /** Asks the group that has the shard, wherever it moves. */
  async #askGroup(
    shard: number,
    ask: (shard: number, location: ShardLocation) => Promise<GuardedReply>,
  ): Promise<Reply> {
    const deadline = this.#clock.now() + timeoutMs;
    for (;;) {
      const location = this.#location(shard);
      const answer = await ask(shard, location);
      if (answer.kind === 'reply') return answer.reply;
      if (this.#clock.now() > deadline) return errorReply('shard-moving');
      await this.#follow(shard, location, answer.record);
    }
  }

  /** Resolves when the group `to` serves the shard, or with the reply that prevented it. */
  async move(shard: number, to: number): Promise<Reply | undefined> {
    const deadline = this.#clock.now() + timeoutMs;
    while (this.#clock.now() <= deadline) {
      const location = this.#location(shard);
      const key = recordKey(shard);
      const seen = await this.#group(location.group).ask({ op: 'read', key });
      if (seen.kind !== 'found') return seen;
      if (!isAt(location, seen.found)) {
        await this.#follow(shard, location, seen.found);
        continue;
      }
      if (location.group === to) return undefined;
      const next = { group: to, epoch: location.epoch + 1, from: location.group };
      const left = await this.#group(location.group).ask({
        op: 'txn',
        if: [ownershipCondition(shard, location)],
        then: [{ op: 'write', key, value: movedRecord(next) }],
        else: [],
      });
      if (left.kind !== 'transacted') return left;
      if (left.branch === 'else') continue;
      this.#locations[shard] = next;
      return this.#bring(shard, next);
    }
    return errorReply('shard-moving');
  }

  /**
   * Called when the shard is not at the expected location: learns where it is, or waits until it
   * has arrived.
   */
  async #follow(shard: number, location: ShardLocation, record: Found): Promise<void> {
    const next = locationIn(location.group, record);
    if (next !== undefined && next.epoch > location.epoch) {
      this.#locations[shard] = { ...next, from: location.group };
      return;
    }
    await new Promise<void>((resolve) => this.#clock.timer(arrivalTimeoutMs, resolve));
    await this.#bring(shard, location);
  }

  #bring(shard: number, location: ShardLocation): Promise<Reply | undefined> {
    const { group, from = group, epoch } = location;
    const move = `${shard} ${epoch}`;
    const arrival =
      this.#arrivals.get(move) ??
      bringShard(shard, this.#group(from), this.#group(group), location, this.#rules).finally(() =>
        this.#arrivals.delete(move),
      );
    this.#arrivals.set(move, arrival);
    return arrival;
  }

  #location(shard: number): ShardLocation {
    return this.#locations[shard] ?? initialLocation(shard, this.#groups.length);
  }

  #group(group: number): Group {
    const found = this.#groups[group];
    if (found === undefined) throw new Error(`there is no group ${group}`);
    return found;
  }
}

function isAt(location: ShardLocation, record: Found): boolean {
  const { group, epoch } = locationIn(location.group, record) ?? { ...location, epoch: 0 };
  return group === location.group && epoch === location.epoch;
}
