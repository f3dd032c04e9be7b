// An upper bound of what each leader knows to be replicated, and so of what may be committed.

import { DefaultMap, RecentMap } from '../collections.ts';
import { endOf, isUnread, type RaftMessage } from '../events.ts';
import { maxRepliesInFlight } from '../pairing/pairing.ts';
import { is, type MessageStep, type Step } from '../steps.ts';
import type { Knowledge, Reign } from './knowledge.ts';
import type { ReceivedEntries } from './received-entries.ts';
import type { Gap } from './unread-messages.ts';

/** `shown`: by messages that were understood. `possible`: also by unread ones. */
export type Certainty = 'shown' | 'possible';

/** The highest index that a follower has acknowledged to a leader. */
interface Replica extends Record<Certainty, number> {
  /** The step at which its last acknowledgment arrived. */
  at?: number;
  /** The highest index that it was sent. */
  sent: number;
}

/** The most that one message from a follower can mean. */
interface Credit extends Readonly<Record<Certainty, number>> {
  readonly reign: Reign | undefined;
  /** It may acknowledge whatever this held. */
  readonly gap: Gap | undefined;
}

export class Replicas {
  /** The highest index that any leader may have committed. */
  maxCommitted = -Infinity;
  readonly #knowledge: Knowledge;
  readonly #received: ReceivedEntries;
  readonly #replicas = new DefaultMap<Reign, DefaultMap<string, Replica>>(
    () => new DefaultMap(() => ({ shown: -Infinity, possible: -Infinity, sent: -Infinity })),
  );
  /** By leader and follower. */
  readonly #answeredGaps = new DefaultMap<string, Map<string, Gap>>(() => new Map());
  readonly #latestReigns = new Map<string, Reign>();
  readonly #inFlight = new RecentMap<number, Credit>(maxRepliesInFlight);
  /** The highest index that each leader has called committed. */
  readonly #announced = new Map<Reign, number>();

  constructor(knowledge: Knowledge, received: ReceivedEntries) {
    this.#knowledge = knowledge;
    this.#received = received;
  }

  learn(step: Step): void {
    if (step.kind === 'start') return;
    const { kind, node, peer, message, number, sentAs = -1 } = step;
    if (this.#mayAcknowledge(message)) {
      if (kind === 'receive')
        this.#acknowledge(step, this.#inFlight.get(sentAs) ?? this.#creditOf(step, peer, node));
      else if (this.#knowledge.source === 'network')
        this.#inFlight.set(number, this.#creditOf(step, node, peer));
    } else if (is(step, 'send', 'append', 'snapshot')) {
      const reign = this.#knowledge.reignOf(node, step.message.term);
      if (reign === undefined) return;
      const replica = this.#replicas.of(reign).of(peer);
      replica.sent = Math.max(replica.sent, endOf(message)?.index ?? -Infinity);
      if (reign.term > (this.#latestReigns.get(node)?.term ?? -1)) this.#latestReigns.set(node, reign);
      if (reign.quorum === 1) this.maxCommitted = Math.max(this.maxCommitted, replica.sent);
    }
  }

  #mayAcknowledge(message: RaftMessage): boolean {
    if (message.type !== 'append-reply') return isUnread(message);
    // A store that omits `false` refuses with nothing but a term.
    return message.success ?? (this.#knowledge.dialect.showsRefusals || Boolean(message.matchIndex));
  }

  #creditOf(step: MessageStep, follower: string, leader: string): Credit {
    const { source, unread } = this.#knowledge;
    const reign = this.#reignAnsweredBy(step, leader);
    const claimed = this.#maxClaimed(step);
    const gap = unread.gap(leader, follower);
    const inGap = gap !== undefined && gap.at > (reign?.notBefore ?? -1) ? gap.maxIndex : -Infinity;
    if (reign?.last === undefined) return { reign, shown: -Infinity, possible: -Infinity, gap };
    const { last } = reign;
    const held = (countsUnread: boolean): number =>
      source === 'files'
        ? this.#replicas.of(reign).of(follower).sent
        : this.#received.maxMatch(
            follower,
            last,
            this.announced(reign),
            countsUnread ? reign.term : undefined,
          );
    const isAcceptance = step.message.type === 'append-reply' && step.message.success === true;
    const shown = isAcceptance ? Math.min(claimed, held(false)) : -Infinity;
    if (shown === claimed) return { reign, shown, possible: shown, gap: undefined };
    if (claimed === Infinity) return { reign, shown, possible: held(true), gap };
    return { reign, shown, possible: Math.min(claimed, Math.max(held(true), inGap)), gap: undefined };
  }

  /** A follower may reply with the term that it had before the request. */
  #reignAnsweredBy({ message, answer }: MessageStep, leader: string): Reign | undefined {
    const latest = this.#latestReigns.get(leader);
    if (message.type !== 'append-reply') return latest;
    const own = this.#knowledge.reignOf(leader, message.term);
    if (latest === undefined || message.term >= latest.term) return own;
    const isForLater =
      answer.requests.length > 0 && answer.requests.every((request) => request.message.term === latest.term);
    return isForLater ? latest : (own ?? latest);
  }

  /** A reply that names neither an index nor a request may stand for all that its sender has received. */
  #maxClaimed({ message, answer: { requests } }: MessageStep): number {
    if (message.type !== 'append-reply') return Infinity;
    const { isMatchIndexExact, showsMatchIndex, showsRefusals, pairsById } = this.#knowledge.dialect;
    const { matchIndex, lastIndex = -Infinity } = message;
    if (isMatchIndexExact && matchIndex !== undefined) return matchIndex;
    // A store that omits `false` omits 0 too.
    if (isMatchIndexExact && showsMatchIndex && !showsRefusals) return 0;
    if (!pairsById.log || requests.length === 0) return Infinity;
    const ends = requests.map(({ message: request }) =>
      request.type === 'other' ? Infinity : (endOf(request)?.index ?? -Infinity),
    );
    return Math.max(matchIndex ?? lastIndex, ...ends);
  }

  #acknowledge({ node, peer, number, message }: MessageStep, { reign, shown, possible, gap }: Credit): void {
    const answered = this.#answeredGaps.of(node);
    if (gap !== undefined && gap.at >= (answered.get(peer)?.at ?? -1)) answered.set(peer, gap);
    if (reign === undefined) return;
    const replica = this.#replicas.of(reign).of(peer);
    if (message.type !== 'other') replica.at = number;
    replica.shown = Math.max(replica.shown, shown);
    if (possible <= replica.possible) return;
    replica.possible = possible;
    if (possible > this.maxCommitted) {
      const all = [...this.#replicas.of(reign).values()].map((each) => each.possible).sort((a, b) => b - a);
      this.maxCommitted = Math.max(this.maxCommitted, all[Math.max(0, reign.quorum - 2)] ?? -Infinity);
    }
  }

  /** By follower, the highest index that it has acknowledged to the leader. */
  matched(reign: Reign, certainty: Certainty): ReadonlyMap<string, number> {
    const matched = new Map<string, number>();
    for (const [follower, replica] of this.#replicas.of(reign)) matched.set(follower, replica[certainty]);
    if (certainty === 'shown') return matched;
    for (const [follower, { at, maxIndex }] of this.#answeredGaps.of(reign.leader))
      if (at > reign.notBefore) matched.set(follower, Math.max(maxIndex, matched.get(follower) ?? -Infinity));
    return matched;
  }

  holders(reign: Reign, index: number, certainty: Certainty): readonly string[] {
    const holders = [];
    for (const [follower, matched] of this.matched(reign, certainty))
      if (matched >= index) holders.push(follower);
    return holders;
  }

  /** The highest index that the leader has had the right to commit by counting replicas. */
  committable(reign: Reign, certainty: Certainty): number {
    const { leader, term, quorum, voters } = reign;
    if (quorum === 1) return certainty === 'possible' ? Infinity : -Infinity;
    const matched = this.matched(reign, certainty);
    const onMajority = [...matched.values()].sort((a, b) => b - a)[quorum - 2] ?? -Infinity;
    if ((this.#knowledge.entryOf(reign, onMajority).term || term) === term) return onMajority;
    // No later leader can overwrite an entry that every voter has.
    return Math.min(
      ...voters.flatMap((voter) => (voter === leader ? [] : (matched.get(voter) ?? -Infinity))),
    );
  }

  /** The steps at which the leader got each follower's last acknowledgment. */
  lastAcknowledgments(reign: Reign): readonly (number | undefined)[] {
    return [...this.#replicas.of(reign).values()].map(({ at }) => at);
  }

  announced(reign: Reign): number {
    return this.#announced.get(reign) ?? -Infinity;
  }

  announce(reign: Reign, index: number): void {
    this.#announced.set(reign, index);
    this.maxCommitted = Math.max(this.maxCommitted, index);
  }
}
