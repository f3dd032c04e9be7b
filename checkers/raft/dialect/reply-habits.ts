// What a store's replies say about the requests that they answer.

import { byLink, RecentMap } from '../collections.ts';
import {
  type AppendReply,
  endOf,
  type Family,
  familyOf,
  hasEntries,
  isRequest,
  isUnread,
  type RaftRequest,
  type Transfer,
  type VoteReply,
} from '../events.ts';
import { Poll } from './poll.ts';

export interface ReplyHabits {
  /** A reply repeats the ID of its request. */
  readonly pairsById: Readonly<Record<Family, boolean>>;
  /** A reply comes back on the connection of its request. */
  readonly pairsByChannel: Readonly<Record<Family, boolean>>;
  /** A reply repeats its request's `prevLogIndex`. */
  readonly echoesPrevIndex: boolean;
  /** An acknowledgment of entries has a `matchIndex`, so one without it means 0. */
  readonly showsMatchIndex: boolean;
  /** A reply's `matchIndex` is the last index that it acknowledges, and not, say, the next one. */
  readonly isMatchIndexExact: boolean;
  /** A refusal has its sender's term, and does not echo the request's. */
  readonly refusesWithOwnTerm: Readonly<Record<Family, boolean>>;
  /** Nodes send more replies than they get requests. */
  readonly repeatsReplies: boolean;
}

const maxRemembered = 512;

/** The requests from one node to another, as one of the two has seen them. */
class Requests {
  readonly ids = new RecentMap<string, true>(maxRemembered);
  readonly channels = {
    vote: new RecentMap<number, true>(maxRemembered),
    log: new RecentMap<number, true>(maxRemembered),
  };
  readonly prevIndexes = new RecentMap<number, true>(maxRemembered);
  maxTerm = 0;
  /** In `maxTerm`. */
  maxIndex = -Infinity;
  lastHasEntries = false;
  /** Whether `maxIndex` came as an entry. */
  endsWithEntries = false;
  /** Each may explain one reply that fits no request. */
  unread = 0;
  /** An unread one may have gone beyond `maxIndex` or `maxTerm`. */
  isBehind = false;
  unanswered = 0;
  lastId: string | undefined;
  lastReplyId: string | undefined;

  add(message: RaftRequest): void {
    this.lastHasEntries = hasEntries(message);
    if (message.term > this.maxTerm) [this.maxTerm, this.maxIndex] = [message.term, -Infinity];
    if (message.type === 'append' && message.prev !== undefined)
      this.prevIndexes.set(message.prev.index, true);
    const index = endOf(message)?.index ?? -Infinity;
    if (message.term < this.maxTerm || index <= this.maxIndex) return;
    this.maxIndex = index;
    this.endsWithEntries = this.lastHasEntries;
    this.isBehind = false;
  }
}

export class ReplySurvey {
  readonly #received = byLink(() => new Requests());
  readonly #ids = { vote: new Poll(), log: new Poll() };
  readonly #newIds = new Poll();
  readonly #consecutiveIds = new Poll();
  #hasStrayId = false;
  readonly #channels = { vote: new Poll(), log: new Poll() };
  readonly #echoes = new Poll();
  readonly #matches = new Poll();
  readonly #exactMatches = new Poll();
  readonly #ownTerms = { vote: false, log: false };
  readonly #surplus = new Poll();

  /** A request to a node's earlier process cannot explain a later reply. */
  addStart(node: string): void {
    for (const requests of this.#received.of(node).values()) requests.unanswered = 0;
  }

  add(event: Transfer): void {
    const { kind, node, peer, message, channel } = event;
    const requests = this.#received.of(node).of(peer);
    if (kind === 'send') {
      if (message.type === 'vote-reply' || message.type === 'append-reply')
        this.#addReply(message, channel, requests);
      return;
    }
    if (isRequest(message)) {
      requests.add(message);
      if (message.id !== undefined && requests.lastId !== undefined)
        this.#newIds.add(message.id !== requests.lastId);
      requests.lastId = message.id;
    } else if (isUnread(message)) {
      requests.unread++;
      requests.isBehind = true;
    } else return;
    requests.unanswered++;
    if (message.id !== undefined) requests.ids.set(message.id, true);
    if (channel === undefined) return;
    requests.channels[familyOf(message)].set(channel, true);
    if (message.type === 'other') requests.channels.vote.set(channel, true);
  }

  #addReply(message: VoteReply | AppendReply, channel: number | undefined, requests: Requests): void {
    const { term = 0 } = message;
    const family = familyOf(message);
    this.#surplus.add(requests.unanswered === 0);
    requests.unanswered = Math.max(0, requests.unanswered - 1);
    if (channel !== undefined) this.#channels[family].add(requests.channels[family].get(channel) === true);
    this.#ownTerms[family] ||= term > requests.maxTerm && requests.maxTerm > 0 && requests.unread === 0;

    if (message.type === 'append-reply' && message.success && requests.lastHasEntries)
      this.#matches.add(Boolean(message.matchIndex));
    this.#addId(message.id, family, requests);
    if (message.type === 'append-reply' && (term === 0 || term === requests.maxTerm) && !requests.isBehind)
      this.#addIndexes(message, requests);
  }

  #addId(id: string | undefined, family: Family, requests: Requests): void {
    if (id === undefined) return this.#ids[family].add(false);
    this.#consecutiveIds.add(Number(id) === Number(requests.lastReplyId) + 1);
    requests.lastReplyId = id;
    const isKnown = requests.ids.get(id) === true;
    this.#hasStrayId ||= !isKnown;
    if (!isKnown && requests.unread > 0) requests.unread--;
    else this.#ids[family].add(isKnown);
  }

  #addIndexes({ success, prevIndex, matchIndex }: AppendReply, requests: Requests): void {
    if (prevIndex && success) this.#echoes.add(requests.prevIndexes.get(prevIndex) === true);
    if (!success || matchIndex === undefined || !requests.endsWithEntries || matchIndex < requests.maxIndex)
      return;
    this.#exactMatches.add(matchIndex === requests.maxIndex);
  }

  result(): ReplyHabits {
    // If each node numbers its own messages, the numbers agree only until one is lost.
    const areOwnNumbers = this.#hasStrayId && this.#consecutiveIds.reaches(3 / 4);
    const pairsById = (family: Family): boolean =>
      !areOwnNumbers && this.#newIds.reaches(0) && this.#ids[family].reaches(9 / 10);
    return {
      pairsById: { vote: pairsById('vote'), log: pairsById('log') },
      pairsByChannel: { vote: this.#channels.vote.reaches(9 / 10), log: this.#channels.log.reaches(9 / 10) },
      echoesPrevIndex: this.#echoes.isUnanimous,
      showsMatchIndex: this.#matches.reaches(1 / 10),
      isMatchIndexExact: this.#exactMatches.reaches(3 / 4),
      refusesWithOwnTerm: this.#ownTerms,
      repeatsReplies: this.#surplus.reaches(1 / 200),
    };
  }
}
