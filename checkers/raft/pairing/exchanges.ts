// Pairs one family of requests from one node with their replies: by ID and connection, then by what a reply says, and last by counting.

import { RecentMap } from '../collections.ts';
import type { Dialect } from '../dialect/dialect.ts';
import { maxMatchIndex } from '../dialect/translate.ts';
import {
  type AppendReply,
  endOf,
  type Family,
  hasEntries,
  type Position,
  type VoteReply,
} from '../events.ts';
import { type Answer, type MessageStep, maxOvertaking, unknownAnswer } from '../steps.ts';
import { OpenRequests } from './open-requests.ts';

export type ReplyStep = MessageStep<VoteReply | AppendReply>;

/** A reply to an older ID or connection counts as unpaired. */
const maxQueues = 512;

export class Exchanges {
  readonly #family: Family;
  readonly #dialect: Dialect;
  /** By ID and connection, as far as replies repeat them. */
  readonly #queues = new RecentMap<string, OpenRequests>(maxQueues);
  readonly #recentReplies = new RecentMap<string, true>(maxOvertaking);
  /** By term: the highest index that came as an entry, and the highest `matchIndex` in a reply. */
  readonly #offered = new RecentMap<number, number>(maxOvertaking);
  readonly #matched = new RecentMap<number, number>(maxOvertaking);
  #maxReplyTerm = 0;

  constructor(family: Family, dialect: Dialect) {
    this.#family = family;
    this.#dialect = dialect;
  }

  addRequest(step: MessageStep): void {
    const { message } = step;
    const key = this.#keyOf(step);
    const queue = this.#queues.get(key) ?? new OpenRequests();
    this.#queues.set(key, queue);
    queue.add(step, message.type !== 'other' && message.type !== 'heartbeat');
    if (message.type !== 'append' || !hasEntries(message)) return;
    this.#offered.set(
      message.term,
      Math.max(endOf(message)?.index ?? 0, this.#offered.get(message.term) ?? 0),
    );
  }

  addUnread(step: MessageStep): void {
    if (step.kind === 'receive') this.addRequest(step);
    else this.#queues.get(this.#keyOf(step))?.excuseOne();
  }

  #keyOf({ message, channel }: MessageStep): string {
    const { pairsById, pairsByChannel } = this.#dialect;
    const id = pairsById[this.#family] ? (message.id ?? '') : '';
    return pairsByChannel[this.#family] ? `${channel} ${id}` : id;
  }

  /** The term of all requests that the reply may answer, if they have the same. */
  commonTerm(reply: MessageStep): number | undefined {
    const terms = new Set(this.#queues.get(this.#keyOf(reply))?.requests.map(({ message }) => message.term));
    return terms.size === 1 ? [...terms][0] : undefined;
  }

  answer(reply: ReplyStep): Answer {
    const key = this.#keyOf(reply);
    const queue = this.#queues.get(key) ?? new OpenRequests();
    const { term = this.#maxReplyTerm } = reply.message;
    const mayBeHeldBack = queue.hasOvertaken(term);
    const isOfOldTerm = term < this.#maxReplyTerm;
    this.#maxReplyTerm = Math.max(this.#maxReplyTerm, term);
    const byIndex = this.#byMatchIndex(reply, queue);
    const answer = byIndex ?? this.#byOtherMeans(reply, queue, key);
    if (queue.isSettled) this.#queues.delete(key);
    if (!mayBeHeldBack || byIndex !== undefined) return answer;
    return { ...answer, mayBeHeldBack, ...(isOfOldTerm && { madeAfter: -1 }) };
  }

  /** Such a reply speaks for itself, so it may be repeated, or stand for several. */
  #byMatchIndex({ message }: ReplyStep, queue: OpenRequests): Answer | undefined {
    if (message.type !== 'append-reply' || !message.success || !this.#dialect.isMatchIndexExact)
      return undefined;
    const { term, matchIndex } = message;
    if (matchIndex === undefined || matchIndex <= this.#dialect.emptyIndex || term === 0) return undefined;
    const endIndexOf = (request: MessageStep): number => endOf(request.message)?.index ?? -Infinity;
    const termOf = (request: MessageStep): number => request.message.term ?? term;
    const { requests: open, isComplete } = queue;
    const fitting = open.filter((request) => endIndexOf(request) === matchIndex && termOf(request) >= term);
    const inTerm = fitting.filter((request) => termOf(request) === term);
    const requests = inTerm.length > 0 ? inTerm : fitting;
    queue.close(
      inTerm.at(-1),
      (request) => termOf(request) < term || (termOf(request) === term && endIndexOf(request) <= matchIndex),
    );

    const isOffered = matchIndex <= (this.#offered.get(term) ?? -Infinity);
    const isNew = matchIndex > (this.#matched.get(term) ?? -Infinity);
    if (isNew) this.#matched.set(term, matchIndex);
    const isFirstReply = isNew || (this.#dialect.pairsById.log && !this.#dialect.repeatsReplies);
    const isPlaced =
      isFirstReply && isComplete && (inTerm.length > 0 || (fitting.length > 0 && !queue.hasOvertaken(term)));
    const first = open.find(
      (request) => request.message.type === 'other' || termOf(request) === term || request === requests[0],
    );
    return {
      requests,
      madeAfter: isPlaced ? (first?.number ?? -1) : -1,
      acknowledged: isOffered ? { index: matchIndex, term: 0 } : undefined,
    };
  }

  #byOtherMeans(reply: ReplyStep, queue: OpenRequests, key: string): Answer {
    if (this.#mayBeRepeated(reply, key)) {
      queue.excuseOne();
      queue.close(undefined, () => false);
      return unknownAnswer;
    }
    const { requests: open, isComplete } = queue;
    if (isComplete && this.#namesNoPosition(reply)) return this.#withoutPosition(reply, queue);
    const fitting = open.filter((request) => this.#fits(request, reply));
    const requests = fitting.length > 0 ? fitting : open;
    const replies = requests.length < open.length ? [reply] : [...queue.replies, reply];
    if (fitting.length === 1 && isComplete) queue.close(fitting[0], () => false);
    else queue.count(reply);
    if (!isComplete) return unknownAnswer;
    const acknowledged = fitting.length > 0 ? this.#leastAcknowledged(reply, requests, replies) : undefined;
    return { requests, madeAfter: requests[0]?.number ?? -1, acknowledged };
  }

  /** Whether it lacks the index that the store gives when it accepts an append after some entry. */
  #namesNoPosition({ message }: ReplyStep): boolean {
    if (message.type !== 'append-reply' || !message.success) return false;
    const { echoesPrevIndex, isMatchIndexExact, showsMatchIndex } = this.#dialect;
    if (isMatchIndexExact && showsMatchIndex) return message.term > 0;
    return echoesPrevIndex && message.prevIndex === undefined;
  }

  /** Such a reply answers a heartbeat, a snapshot or a deposed leader, so it is not counted against the appends that are open. */
  #withoutPosition(reply: ReplyStep, queue: OpenRequests): Answer {
    const { requests: open } = queue;
    const requests = open.filter(
      ({ message }) =>
        message.type !== 'append' || message.term !== reply.message.term || (message.prev?.index ?? 0) <= 0,
    );
    queue.close(requests.at(-1), () => false);
    const acknowledged = this.#leastAcknowledged(reply, requests, [reply]);
    return { requests, madeAfter: requests.length === 0 ? -1 : (open[0]?.number ?? -1), acknowledged };
  }

  #mayBeRepeated({ message }: ReplyStep, key: string): boolean {
    if (!this.#dialect.repeatsReplies) return false;
    const text = key + JSON.stringify({ ...message, id: undefined });
    const isKnown = this.#recentReplies.get(text) === true;
    this.#recentReplies.set(text, true);
    return isKnown;
  }

  /** Whether what the reply says allows that it answers this request. */
  #fits({ message: request }: MessageStep, { message: reply }: ReplyStep): boolean {
    const { echoesPrevIndex, hasUnmarkedPreVoteReplies, mayGrantWithOldTerm } = this.#dialect;
    if (reply.type === 'append-reply') {
      const isEcho = echoesPrevIndex && reply.prevIndex && request.type !== 'other';
      return !isEcho || (request.type === 'append' && request.prev?.index === reply.prevIndex);
    }
    if (request.type !== 'vote') return true;
    if (!hasUnmarkedPreVoteReplies && request.isPreVote !== reply.isPreVote) return false;
    if (!reply.granted || reply.term === undefined) return true;
    return request.isPreVote || mayGrantWithOldTerm
      ? request.term >= reply.term
      : request.term === reply.term;
  }

  /**
   * If `n` replies accept different requests, the follower has at least what the `n`th weakest one gave it. A heartbeat gives nothing,
   * since some stores answer it without looking at the log, and neither does a request of another term.
   */
  #leastAcknowledged(
    { message }: ReplyStep,
    requests: readonly MessageStep[],
    replies: readonly MessageStep[],
  ): Position | undefined {
    if (message.type !== 'append-reply' || !message.success) return undefined;
    const { term } = message;
    const accepted = replies.filter(
      ({ message: each }) => each.type === 'append-reply' && each.success && each.term === term,
    );
    const ends: Position[] = [];
    for (const { message: each } of requests) {
      const end = hasEntries(each) && each.term === term ? endOf(each) : undefined;
      if (end !== undefined) ends.push(end);
    }
    if (ends.length > 1) ends.sort((a, b) => b.index - a.index);
    const least = ends[requests.length - accepted.length];
    // A follower may answer before it has synced, and give the index up to which it has.
    return least !== undefined && least.index <= maxMatchIndex(message, this.#dialect) ? least : undefined;
  }
}
