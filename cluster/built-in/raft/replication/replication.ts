// Log replication at the leader (§5.3): its followers, and what a quorum of them has stored or answered (§6).

import { assert } from '../assert.ts';
import type { Limits } from '../limits.ts';
import { membersOf } from '../membership.ts';
import type { Forgotten, Index, Membership, Message, NodeId } from '../messages.ts';
import type { RefusalEvidence, Rules } from '../rules.ts';
import { type LeaderView, Progress } from './follower-progress.ts';
import { reachedByAll } from './quorum.ts';

/** The round in the answer to a request of an older term. Rounds start at 1, so it confirms nothing. */
export const noRound = 0;

type FollowerResponse = Extract<Message, { kind: 'appended' | 'refused' | 'installed' }>;

interface Follower {
  readonly progress: Progress;
  /** The latest round that the follower has answered in this term. */
  answeredRound: number;
  /** When the follower last answered, or when it was added. */
  heardAt: number;
  /** The latest round that had started when the leader learned `match`. */
  matchRound: number;
}

export class Replication {
  readonly #id: NodeId;
  readonly #rules: Rules;
  #membership: Membership = { voters: [], learners: [], addresses: {} };
  #followers: ReadonlyMap<NodeId, Follower> = new Map();
  followers: readonly NodeId[] = [];
  /** The number of the latest round. */
  round: number;
  /** `undefined` if it must be recomputed. */
  #confirmedRound: number | undefined;
  /** The leader's own log is on disk up to this index. */
  #persisted: Index = 0;

  /** Call this before the leader appends its no-op. */
  constructor(id: NodeId, lastRound: number, rules: Rules) {
    this.#id = id;
    this.round = lastRound;
    this.#rules = rules;
  }

  /** Replicates to these members from now on. New ones start at `next`. */
  follow(membership: Membership, next: Index, now: number): void {
    this.#membership = membership;
    this.#confirmedRound = undefined;
    this.#followers = new Map(
      membersOf(membership)
        .filter((id) => id !== this.#id)
        .map((id) => [
          id,
          this.#followers.get(id) ?? {
            progress: new Progress(next, this.#rules),
            answeredRound: noRound,
            heardAt: now,
            matchRound: noRound,
          },
        ]),
    );
    this.followers = [...this.#followers.keys()];
  }

  progress(follower: NodeId): Progress {
    return this.#follower(follower).progress;
  }

  /** The latest round that a quorum has answered. The leader itself answers at once. */
  get confirmedRound(): number {
    this.#confirmedRound ??= this.#reached(this.round, ({ answeredRound }) => answeredRound);
    return this.#confirmedRound;
  }

  /** The last index that a quorum has on disk. */
  replicated(lastIndex: Index): Index {
    const own = this.#rules.ownMatch(this.#persisted, lastIndex);
    return this.#reached(own, ({ progress }) => progress.match);
  }

  /** The last time that a quorum had answered, in ms on the clock of `step`. */
  majorityHeardAt(now: number): number {
    return this.#reached(now, ({ heardAt }) => heardAt);
  }

  persisted(index: Index): void {
    this.#persisted = Math.max(this.#persisted, index);
  }

  /** Later messages carry a new round number. The caller sends one to every follower. */
  startRound(): void {
    this.round += 1;
    this.#confirmedRound = undefined;
  }

  /**
   * The followers to include in a read-only round. These rounds run as fast as a majority replies, so a lagging follower is
   * not needed and is skipped. Heartbeats still go to all followers.
   */
  followersWithin({ roundsInFlight }: Limits): readonly NodeId[] {
    return this.followers.filter((id) => this.round - this.#follower(id).answeredRound < roundsInFlight);
  }

  onHeartbeat(): void {
    for (const { progress } of this.#followers.values()) progress.onHeartbeat();
  }

  /**
   * Ignores answers of nodes that are not members. Returns the acknowledged entries that the follower has lost, if the
   * answer proves it.
   */
  accept(
    from: NodeId,
    answer: FollowerResponse,
    { log }: Pick<LeaderView, 'log'>,
    now: number,
  ): Forgotten | undefined {
    const follower = this.#followers.get(from);
    // The refusal may mention a term that the old leader now leads again, after a crash made it forget the rounds of that
    // term.
    if (follower === undefined || answer.round === noRound) return undefined;
    assert(answer.round <= this.round, 'only rounds that were started are answered', {
      round: answer.round,
      started: this.round,
    });
    const round = this.#rules.answeredRound(answer.round, this.round);
    follower.answeredRound = Math.max(follower.answeredRound, round);
    this.#confirmedRound = undefined;
    follower.heardAt = now;
    follower.progress.onAnswer(answer.round);
    const { match } = follower.progress;
    if (answer.kind === 'appended') {
      assert(answer.match <= log.lastIndex, 'a follower has no more of this log than its leader', {
        follower: from,
        match: answer.match,
        lastIndex: log.lastIndex,
      });
      follower.progress.acceptMatch(this.#rules.confirmedMatch(answer.match, log.lastIndex), answer.round);
    } else if (answer.kind === 'installed') {
      follower.progress.acceptInstalled(answer);
    } else {
      if (this.#rules.hasForgotten(refusalEvidence(answer, follower))) {
        return { node: from, acknowledged: match, refused: answer.prevIndex };
      }
      follower.progress.acceptRefused(answer, log);
    }
    if (follower.progress.match > match) follower.matchRound = this.round;
    return undefined;
  }

  /** The voter with the longest matching log, apart from this node. */
  get furthestVoter(): NodeId | undefined {
    return this.#membership.voters
      .filter((id) => id !== this.#id)
      .reduce<NodeId | undefined>(
        (best, id) => (best === undefined || this.#matchOf(id) > this.#matchOf(best) ? id : best),
        undefined,
      );
  }

  #matchOf(id: NodeId): Index {
    return this.#follower(id).progress.match;
  }

  #reached(own: number, of: (follower: Follower) => number): number {
    const valueOf = (id: NodeId) => (id === this.#id ? own : of(this.#follower(id)));
    const sets = this.#rules.decidingSets(this.#membership, this.#id);
    return reachedByAll(sets, valueOf, this.#rules.isQuorum);
  }

  #follower(id: NodeId): Follower {
    const follower = this.#followers.get(id);
    assert(follower !== undefined, 'a leader knows its followers', { id });
    return follower;
  }
}

function refusalEvidence(
  { round, prevIndex, conflictTerm, firstIndex }: Extract<Message, { kind: 'refused' }>,
  { progress, matchRound }: Follower,
): RefusalEvidence {
  const lastIndex = conflictTerm === undefined ? firstIndex - 1 : undefined;
  return { round, prevIndex, lastIndex, match: progress.match, matchRound };
}
