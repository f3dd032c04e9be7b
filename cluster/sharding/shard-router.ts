// Finds the group that serves a key, and moves shards between groups while clients work. A move begins with a record in the
// old group: from then on it refuses all requests for the shard, and says where it went.

import type { Found } from '../register/operation.ts';
import type { HostClock } from '../server/host.ts';
import { errorReply, type Reply } from '../server/request.ts';
import { bringShard, type Group } from './bring-shard.ts';
import { answerOf, foundIn, type GuardedReply, guarded, type KeyRequest } from './guarded-request.ts';
import { attempt, keysOf, type SessionRequest } from './session-request.ts';
import { leftFor, placeIn } from './shard-record.ts';
import type { ShardingRules } from './sharding-rules.ts';
import {
  firstPlace,
  isThere,
  openedKey,
  recordKey,
  type ShardLocation,
  shardCount,
  shardOf,
} from './shards.ts';

/** Shorter than clients usually wait, so that they learn the reason. */
const timeoutMs = 2_000;
/** How long a node waits for a shard to arrive before it brings it itself: the node that moves it may have failed. */
const arrivalMs = 100;

export class ShardRouter {
  readonly #groups: readonly Group[];
  readonly #clock: HostClock;
  /** As last seen. The records of the groups decide. */
  readonly #places: ShardLocation[];
  /** By shard and epoch: one move may begin while the last step of the one before is under way. */
  readonly #arrivals = new Map<string, Promise<Reply | undefined>>();

  readonly #rules: ShardingRules;

  constructor(groups: readonly Group[], clock: HostClock, rules: ShardingRules) {
    this.#groups = groups;
    this.#clock = clock;
    this.#rules = rules;
    this.#places = Array.from({ length: shardCount }, (_, shard) => firstPlace(shard, groups.length));
  }

  /** The group of each shard, as last seen. */
  get places(): readonly number[] {
    return this.#places.map(({ group }) => group);
  }

  ask(request: KeyRequest): Promise<Reply> {
    return this.#askGroup(shardOf(request.key), async (shard, place) => {
      const conditions = this.#rules.conditions(isThere(shard, place));
      const reply = await this.#group(place.group).ask(guarded(request, recordKey(shard), conditions));
      return answerOf(request, reply, (record) => isAt(place, record));
    });
  }

  askOnce(request: SessionRequest): Promise<Reply> {
    return this.#askGroup(shardOf(request.command.key), (shard, place) =>
      this.#executeOnce(request, shard, place),
    );
  }

  /** The number is higher than those that this node knows, because shards forget the lowest ones first. */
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

  async #executeOnce(request: SessionRequest, shard: number, place: ShardLocation): Promise<GuardedReply> {
    const group = this.#group(place.group);
    const end = this.#clock.now() + timeoutMs;
    const keys = keysOf(shard, request);
    const here = isThere(shard, place);
    let seen = keys.map((key) => group.register().content(key));
    while (this.#clock.now() <= end) {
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
      if (!isAt(place, foundIn(record))) return { kind: 'not-there', record: foundIn(record) };
      seen = contents.map((each) => (each.kind === 'found' ? each.found : {}));
    }
    return { kind: 'reply', reply: errorReply('overloaded', 'too much contention on this key') };
  }

  /** Asks the group that has the shard, wherever it moves. */
  async #askGroup(
    shard: number,
    ask: (shard: number, place: ShardLocation) => Promise<GuardedReply>,
  ): Promise<Reply> {
    const end = this.#clock.now() + timeoutMs;
    for (;;) {
      const place = this.#place(shard);
      const answer = await ask(shard, place);
      if (answer.kind === 'reply') return answer.reply;
      if (this.#clock.now() > end) return errorReply('shard-moving');
      await this.#follow(shard, place, answer.record);
    }
  }

  /** Resolves when the group `to` serves the shard, or with the reply that prevented it. */
  async move(shard: number, to: number): Promise<Reply | undefined> {
    const end = this.#clock.now() + timeoutMs;
    while (this.#clock.now() <= end) {
      const place = this.#place(shard);
      const key = recordKey(shard);
      const seen = await this.#group(place.group).ask({ op: 'read', key });
      if (seen.kind !== 'found') return seen;
      if (!isAt(place, seen.found)) {
        await this.#follow(shard, place, seen.found);
        continue;
      }
      if (place.group === to) return undefined;
      const next = { group: to, epoch: place.epoch + 1, from: place.group };
      const left = await this.#group(place.group).ask({
        op: 'txn',
        if: [isThere(shard, place)],
        then: [{ op: 'write', key, value: leftFor(next) }],
        else: [],
      });
      if (left.kind !== 'transacted') return left;
      if (left.branch === 'else') continue;
      this.#places[shard] = next;
      return this.#bring(shard, next);
    }
    return errorReply('shard-moving');
  }

  /** The shard is not at this place, where it was expected: learns where it is, or waits until it has arrived. */
  async #follow(shard: number, place: ShardLocation, record: Found): Promise<void> {
    const next = placeIn(place.group, record);
    if (next !== undefined && next.epoch > place.epoch) {
      this.#places[shard] = { ...next, from: place.group };
      return;
    }
    await new Promise<void>((resolve) => this.#clock.timer(arrivalMs, resolve));
    await this.#bring(shard, place);
  }

  #bring(shard: number, place: ShardLocation): Promise<Reply | undefined> {
    const { group, from = group, epoch } = place;
    const move = `${shard} ${epoch}`;
    const arrival =
      this.#arrivals.get(move) ??
      bringShard(shard, this.#group(from), this.#group(group), place, this.#rules).finally(() =>
        this.#arrivals.delete(move),
      );
    this.#arrivals.set(move, arrival);
    return arrival;
  }

  #place(shard: number): ShardLocation {
    return this.#places[shard] ?? firstPlace(shard, this.#groups.length);
  }

  #group(group: number): Group {
    const found = this.#groups[group];
    if (found === undefined) throw new Error(`there is no group ${group}`);
    return found;
  }
}

function isAt(place: ShardLocation, record: Found): boolean {
  const { group, epoch } = placeIn(place.group, record) ?? { ...place, epoch: 0 };
  return group === place.group && epoch === place.epoch;
}
