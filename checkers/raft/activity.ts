// Counts what some nodes sent each other during a period, by sender, kind and answer.

import { DefaultMap } from './collections.ts';
import type { Dialect } from './dialect/dialect.ts';
import { isRequest, isUnread, type RaftRecording, type RaftRequest } from './events.ts';
import { isPreVote } from './rules/votes.ts';
import type { MessageStep, Step } from './steps.ts';
import { type Visitor, walk } from './walk.ts';

export interface ActivityScope {
  readonly nodes: readonly string[];
  /** Nanoseconds since the start of the history. */
  readonly from: number;
  readonly to: number;
}

export type RequestKind = RaftRequest['type'] | 'pre-vote';

/** One node's requests of one kind, and the replies that were sent to it. */
export interface RequestTally {
  readonly peers: Set<string>;
  readonly terms: Set<number>;
  sent: number;
  accepted: number;
  refused: number;
}

export interface Activity {
  /** By kind, and then by sender. */
  readonly requests: ReadonlyMap<RequestKind, ReadonlyMap<string, RequestTally>>;
  readonly silentNodes: readonly string[];
  readonly hasUnmarkedPreVotes: boolean;
  /** Every message of the period was recorded and understood, so a missing one was not sent. */
  readonly isComplete: boolean;
}

/** Undefined if the nodes run several Raft groups, since one group's progress would hide another's stall. */
export function activityIn(
  { events, source, isCutOff }: RaftRecording,
  scope: ActivityScope,
): Activity | undefined {
  const [counter, ...others] = walk(events, (dialect) => new ActivityCounter(scope, dialect));
  if (counter === undefined || others.length > 0) return undefined;
  const { requests, members, senders, dialect, hasUnread, endsAt } = counter;
  return {
    requests,
    silentNodes: scope.nodes.filter((node) => members.has(node) && !senders.has(node)),
    hasUnmarkedPreVotes: dialect.hasUnmarkedPreVotes,
    isComplete: source === 'network' && !hasUnread && (!isCutOff || endsAt > scope.to),
  };
}

class ActivityCounter implements Visitor {
  readonly requests = new DefaultMap<RequestKind, DefaultMap<string, RequestTally>>(
    () => new DefaultMap(emptyTally),
  );
  /** A system may have nodes that take no part in Raft. */
  readonly members = new Set<string>();
  readonly senders = new Set<string>();
  readonly dialect: Dialect;
  hasUnread = false;
  endsAt = -Infinity;
  readonly #scope: ActivityScope;

  constructor(scope: ActivityScope, dialect: Dialect) {
    this.#scope = scope;
    this.dialect = dialect;
  }

  visit(step: Step): void {
    if (step.kind !== 'send') return;
    const { nodes, from, to } = this.#scope;
    const { node, peer, message, time } = step;
    this.endsAt = time;
    if (message.type !== 'other') this.members.add(node).add(peer);
    if (time < from || time > to || !nodes.includes(node)) return;
    this.senders.add(node);
    if (!nodes.includes(peer)) return;
    if (isRequest(message)) this.#countRequest(step, message);
    else if (message.type === 'vote-reply')
      this.#countReply(step, isPreVote(step) ? 'pre-vote' : 'vote', message.granted === true);
    else if (message.type === 'append-reply' && message.success !== undefined)
      this.#countReply(step, 'append', message.success);
    else this.hasUnread ||= isUnread(message);
  }

  #countRequest({ node, peer }: MessageStep, request: RaftRequest): void {
    const tally = this.requests.of(kindOf(request)).of(node);
    tally.peers.add(peer);
    tally.terms.add(request.term);
    tally.sent++;
  }

  /** A reply does not count if it may answer several kinds of requests, or answers one from before the period. */
  #countReply({ node, peer, answer }: MessageStep, defaultKind: RequestKind, isAccepted: boolean): void {
    const [kind = defaultKind, ...others] = new Set(
      answer.requests.flatMap(({ message }) => (isRequest(message) ? kindOf(message) : [])),
    );
    const tally = this.requests.get(kind)?.get(peer);
    const isLate = answer.requests.length > 0 && answer.requests.every(({ time }) => time < this.#scope.from);
    if (others.length > 0 || isLate || !tally?.peers.has(node)) return;
    if (tally.accepted + tally.refused < tally.sent) tally[isAccepted ? 'accepted' : 'refused']++;
  }
}

function emptyTally(): RequestTally {
  return { peers: new Set(), terms: new Set(), sent: 0, accepted: 0, refused: 0 };
}

function kindOf(request: RaftRequest): RequestKind {
  return request.type === 'vote' && request.isPreVote ? 'pre-vote' : request.type;
}
