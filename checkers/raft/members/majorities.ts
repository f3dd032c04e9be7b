// §6: the fewest nodes that may be a majority, for each election and for each leader's commits, while the members change.

import type { Dialect } from '../dialect/dialect.ts';
import { type Append, endOf, isOlder, type Position, type VoteRequest } from '../events.ts';
import { voteRequests } from '../rules/votes.ts';
import type { MessageStep, Step } from '../steps.ts';
import type { LoggedChange } from './logged-changes.ts';
import { isKnownToCover, type RequestedChange } from './requested-change.ts';
import { Voters } from './voters.ts';

/** What a leader needs. Both numbers count the leader itself. */
export interface Mandate {
  readonly leader: string;
  readonly term: number;
  /** The fewest votes that may have elected it. */
  minVotes: number;
  /** The fewest copies that may commit an entry. It changes with the members. */
  quorum: number;
  voters: readonly string[];
}

interface Candidacy {
  readonly term: number;
  readonly last: Position | undefined;
  readonly asked: Set<string>;
  readonly asksOnlyVoters: boolean;
}

/** A store is assumed not to reduce its own voters to one, which would end its fault tolerance. */
const minSelfMadeSize = 2;

export class Majorities {
  /** Nothing suggests a change, except that some entries were not read. */
  readonly doubtsOnlyUnreadEntries: boolean;
  readonly #voters = new Voters();
  readonly #everVoting: ReadonlySet<string>;
  /** The store changes its members unasked after the cluster has started, or may have in entries that were not read. */
  readonly #changesItself: boolean;
  /** A request may have promoted them, so they may have begun as learners. */
  readonly #promotable: ReadonlySet<string>;
  /** The store has configuration entries, or is asked to change its members. */
  readonly hasMembership: boolean;
  /** How many nodes campaign before the first change, if any other may be a learner that grants votes. */
  readonly #sureVoterCount: number | undefined;
  /** The changes that are still to come, last first. */
  readonly #requested: RequestedChange[];
  readonly #logged: LoggedChange[];
  #request: RequestedChange | undefined;
  #lastLogged: LoggedChange | undefined;
  /** By node, its latest. */
  readonly #candidacies = new Map<string, Candidacy>();
  readonly #mandates = new Map<string, Mandate>();
  #latestTerm = -Infinity;
  #firstVoterCount: number | undefined;

  constructor(dialect: Dialect, requested: readonly RequestedChange[], hasLearners: boolean) {
    const { voters, loggedChanges } = dialect;
    const unasked = loggedChanges.filter(
      ({ time }) => time === undefined || !requested.some((change) => isKnownToCover(change, time)),
    );
    this.doubtsOnlyUnreadEntries = requested.length === 0 && unasked.length > 0 && unasked.every(isUnread);
    this.#promotable = promotableNodes(dialect, requested);
    this.#everVoting = new Set(voters.keys());
    this.hasMembership = dialect.hasConfigurations || requested.length > 0;
    this.#sureVoterCount =
      hasLearners || this.hasMembership ? countEarlyCandidates(dialect, requested) : undefined;
    this.#changesItself = unasked.some(({ time = 0 }) => time >= 0);
    this.#logged = (this.#changesItself ? loggedChanges : unasked).toReversed();
    this.#requested = requested.toReversed();
  }

  learn(step: Step): void {
    this.#followRequests(step.time);
    if (step.kind === 'start') return;
    const { kind, node, peer, message } = step;
    const [sender, receiver] = kind === 'send' ? [node, peer] : [peer, node];
    if (message.type === 'vote') {
      // Some stores ask learners too. A node that votes later may be one now, if some change can promote it.
      const isStatic =
        !this.#voters.haveChanged && this.#logged.length === 0 && !this.#promotable.has(receiver);
      const isTimely = !this.#isAhead(message);
      this.#addParticipant(sender, message, isTimely);
      this.#addParticipant(receiver, message, isTimely && (message.isForVoter ?? isStatic));
      if (kind === 'send' && !message.isPreVote) this.#addRequest(step, message);
    } else if (message.type === 'vote-reply' && message.granted) {
      const requests = voteRequests(step);
      const isTimely =
        requests.length === 0
          ? this.#logged.length === 0
          : !requests.some((request) => this.#isAhead(request.message));
      for (const each of [sender, receiver])
        this.#addParticipant(each, message, isTimely && !this.#voters.haveChanged);
    }
  }

  /** Whether its log may have a change that the steps have not reached, as when files are merged out of order. */
  #isAhead({ last }: VoteRequest): boolean {
    const next = this.#logged.at(-1);
    return next !== undefined && last !== undefined && !isOlder(last, next);
  }

  #addParticipant(
    node: string,
    { term = Infinity, last }: Partial<Pick<VoteRequest, 'term' | 'last'>>,
    isVoter: boolean,
  ): void {
    if (!this.#everVoting.has(node)) return;
    if (isVoter) this.#voters.addElector(node, term, last);
    else this.#voters.addBystander(node, term);
  }

  #addRequest({ node, peer }: MessageStep, { term, last, isForVoter }: VoteRequest): void {
    const known = this.candidacyOf(node, term);
    // With another log, it may have other members.
    const isSame = known !== undefined && known.last?.index === last?.index;
    if (isSame) known.asked.add(peer);
    else
      this.#candidacies.set(node, {
        term,
        last,
        asked: new Set([node, peer]),
        asksOnlyVoters: isForVoter === true,
      });
  }

  candidacyOf(node: string, term: number): Candidacy | undefined {
    const candidacy = this.#candidacies.get(node);
    return candidacy?.term === term ? candidacy : undefined;
  }

  #followRequests(time: number): void {
    for (;;) {
      const end = this.#request?.end;
      const next = this.#requested.at(-1);
      if (end !== undefined && end.time < time) {
        this.#voters.endRequestedChange(end);
        this.#request = undefined;
      } else if (this.#request === undefined && next !== undefined && next.from <= time) {
        this.#voters.beginRequestedChange(next.targets);
        this.#request = this.#requested.pop();
      } else return;
      for (const mandate of this.#mandates.values()) this.#revise(mandate, false);
    }
  }

  /** For a leader's first append. */
  establish(mandate: Mandate): void {
    const { leader, term } = mandate;
    const candidacy = this.candidacyOf(leader, term);
    this.#firstVoterCount ??= this.#voters.presumedIn(term).length;
    this.#latestTerm = Math.max(this.#latestTerm, term);
    this.#beginLoggedChanges(term - 1);
    if (term > (this.#mandates.get(leader)?.term ?? -Infinity)) this.#mandates.set(leader, mandate);
    this.#revise(mandate, this.#voters.isCurrent(candidacy?.last));
    mandate.minVotes = Math.max(mandate.quorum, this.#quorumOfAsked(candidacy));
    // A leader may act on one change before it sends it. Only the first of a run cannot be the end of a joint configuration, which
    // may remove several voters at once. With any other, all commits of the term are in doubt.
    const isFirstChange = this.#changesItself && this.#lastLogged === undefined;
    if (!isFirstChange || this.#logged.some((change) => change.term === term && isUnread(change)))
      this.#beginLoggedChanges(term);
  }

  #beginLoggedChanges(maxTerm: number): void {
    while ((this.#logged.at(-1)?.term ?? Infinity) <= maxTerm) {
      this.#lastLogged = this.#logged.pop();
      this.#voters.beginOwnChange();
      for (const mandate of this.#mandates.values())
        if (mandate.term === this.#lastLogged?.term) this.#revise(mandate, false);
    }
  }

  /** For each append that a leader sends. `last` is the end of its log, and `committed` the entry at its commit index. */
  addAppend(
    mandate: Mandate,
    { peer, message }: MessageStep<Append>,
    last: Position,
    committed: Position,
  ): void {
    if (mandate.term < this.#latestTerm) return;
    const next = this.#logged.at(-1);
    if (next !== undefined && !isOlder(last, next)) this.#beginLoggedChanges(mandate.term);
    if (this.#lastLogged === undefined || !isOlder(committed, this.#lastLogged))
      this.#voters.settle({ term: mandate.term, index: last.index });
    for (const node of [mandate.leader, peer])
      if (this.#voters.addReplica(node, endOf(message))) this.#revise(mandate, true);
  }

  /** Whether so many nodes are a majority, under every possible configuration. */
  isEnough(count: number, { term }: Mandate): boolean {
    const possible = this.#voters.haveChanged
      ? [...this.#everVoting].filter((node) => !this.#voters.isOutside(node))
      : this.#voters.presumedIn(term);
    return count >= majorityOf(possible.length);
  }

  /** Before any change, whether so many votes are too few unless some nodes that the leader has asked are learners. */
  needsLearners(count: number, { leader, term }: Mandate): boolean {
    const asked = [...(this.candidacyOf(leader, term)?.asked ?? [])];
    const possible = asked.filter((node) => this.#everVoting.has(node));
    return !this.#voters.haveChanged && count < majorityOf(possible.length);
  }

  /** Whether so many nodes would be a majority after the removal of one voter. */
  isEnoughAfterRemoval(count: number, { term }: Mandate): boolean {
    return count >= minSelfMadeSize && 2 * count === this.#voters.confirmedIn(term).length;
  }

  /** Before any change, whether so many nodes would be a majority if those that never campaign were learners. */
  isEnoughAmongLearners(count: number): boolean {
    if (this.#sureVoterCount === undefined || this.#voters.haveChanged) return false;
    const asksOnlyVoters = [...this.#candidacies.values()].some((each) => each.asksOnlyVoters);
    return !asksOnlyVoters && count >= majorityOf(this.#sureVoterCount);
  }

  #revise(mandate: Mandate, isCurrent: boolean): void {
    mandate.voters = this.#voters.presumedIn(mandate.term);
    const confirmed = isCurrent ? this.#voters.confirmedIn(mandate.term).length : 0;
    // The node that joined last may be missing from this leader's configuration.
    const hasGrown = confirmed > (this.#firstVoterCount ?? 0);
    const minSize = Math.min(mandate.voters.length, minSelfMadeSize);
    const quorum = Math.min(this.#quorumOf(confirmed), majorityOf(confirmed - Number(hasGrown)));
    mandate.quorum = Math.max(quorum, majorityOf(minSize));
  }

  /** While the members are in doubt, a candidate's requests show its own configuration. */
  #quorumOfAsked(candidacy: Candidacy | undefined): number {
    if (candidacy === undefined || !this.#voters.haveChanged) return 1;
    const { term, asked, asksOnlyVoters } = candidacy;
    const votes = (node: string): boolean =>
      asksOnlyVoters || (!this.#changesItself && this.#voters.hasStayed(node, term));
    return this.#quorumOf([...asked].filter(votes).length);
  }

  #quorumOf(voterCount: number): number {
    return this.#changesItself ? jointMajorityOf(voterCount) : majorityOf(voterCount);
  }
}

/** A node that has granted a vote before a request names it began as a voter. A store that asks its learners is only suspected. */
function promotableNodes({ voters }: Dialect, requested: readonly RequestedChange[]): ReadonlySet<string> {
  const beganAsVoter = (node: string, namedAt: number): boolean => (voters.get(node) ?? Infinity) < namedAt;
  return new Set(
    requested.flatMap(({ from, targets }) => targets.filter((node) => !beganAsVoter(node, from))),
  );
}

function countEarlyCandidates(
  { candidates, loggedChanges }: Dialect,
  requested: readonly RequestedChange[],
): number {
  const firstChangeAt = Math.min(
    ...requested.map(({ from }) => from),
    ...loggedChanges.map(({ time = Infinity }) => time),
  );
  return [...candidates.values()].filter((time) => time < firstChangeAt).length;
}

function isUnread({ time }: LoggedChange): boolean {
  return time === undefined;
}

function majorityOf(voterCount: number): number {
  return Math.floor(voterCount / 2) + 1;
}

/**
 * The voters may be those of two configurations in joint consensus. If q nodes are a majority of both, each has at most q - 1 others.
 * For three and for five voters, this is the ordinary majority.
 */
function jointMajorityOf(voterCount: number): number {
  return Math.ceil((voterCount + 2) / 3);
}
