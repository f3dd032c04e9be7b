// §6: the fewest nodes that may be a majority, for each election and for each leader's commits, while the members change.

import type { Dialect } from '../dialect/dialect.ts';
import { type Append, endOf, isOlder, type Position, type VoteRequest } from '../events.ts';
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
}

/** A store is assumed not to reduce its own voters to one, which would end its fault tolerance. */
const minSelfMadeSize = 2;

export class Majorities {
  readonly #voters = new Voters();
  readonly #everVoting: ReadonlySet<string>;
  /** The store changes its members unasked after the cluster has started, or may have in entries that were not read. */
  readonly #changesItself: boolean;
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

  constructor({ voters, loggedChanges }: Dialect, requested: readonly RequestedChange[]) {
    const unasked = loggedChanges.filter(
      ({ time }) => time === undefined || !requested.some((change) => isKnownToCover(change, time)),
    );
    this.#everVoting = voters;
    this.#changesItself = unasked.some(({ time = 0 }) => time >= 0);
    this.#logged = (this.#changesItself ? loggedChanges : unasked).toReversed();
    this.#requested = requested.toReversed();
  }

  learn(step: Step): void {
    this.#followRequests(step.time);
    if (step.kind === 'start') return;
    const { kind, node, peer, message } = step;
    if (message.type !== 'vote' && !(message.type === 'vote-reply' && message.granted)) return;
    const last = message.type === 'vote' ? message.last : undefined;
    for (const each of [node, peer])
      if (this.#everVoting.has(each)) this.#voters.addElector(each, message.term ?? Infinity, last);
    if (message.type === 'vote' && kind === 'send' && !message.isPreVote) this.#addRequest(step, message);
  }

  #addRequest({ node, peer }: MessageStep, { term, last }: VoteRequest): void {
    const known = this.candidacyOf(node, term);
    // With another log, it may have other members.
    const isSame = known !== undefined && known.last?.index === last?.index;
    if (isSame) known.asked.add(peer);
    else this.#candidacies.set(node, { term, last, asked: new Set([node, peer]) });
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
    if (term > (this.#mandates.get(leader)?.term ?? -Infinity)) this.#mandates.set(leader, mandate);
    this.#beginLoggedChanges(term - 1);
    this.#revise(mandate, this.#voters.isCurrent(candidacy?.last));
    mandate.minVotes = Math.max(mandate.quorum, this.#quorumOfAsked(candidacy));
    // Nothing shows when the leader made such an entry, so all its commits are in doubt.
    this.#beginLoggedChanges(term);
    this.#revise(mandate, this.#voters.isCurrent(candidacy?.last));
  }

  #beginLoggedChanges(maxTerm: number): void {
    while ((this.#logged.at(-1)?.term ?? Infinity) <= maxTerm) {
      this.#lastLogged = this.#logged.pop();
      this.#voters.beginOwnChange();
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
    if (this.#lastLogged === undefined || !isOlder(committed, this.#lastLogged))
      this.#voters.settle({ term: mandate.term, index: last.index });
    for (const node of [mandate.leader, peer])
      if (this.#voters.addReplica(node, endOf(message))) this.#revise(mandate, true);
  }

  /** Whether so many nodes are a majority, whoever the members were. */
  isEnough(count: number, { term }: Mandate): boolean {
    const possible = this.#voters.haveChanged
      ? [...this.#everVoting].filter((node) => !this.#voters.isOutside(node))
      : this.#voters.presumedIn(term);
    return count >= majorityOf(possible.length);
  }

  #revise(mandate: Mandate, isCurrent: boolean): void {
    mandate.voters = this.#voters.presumedIn(mandate.term);
    const confirmed = isCurrent ? this.#voters.confirmedIn(mandate.term).length : 0;
    // The node that joined last may be missing from this leader's configuration.
    const hasGrown = confirmed > (this.#firstVoterCount ?? 0);
    const minSize = this.#voters.haveChanged ? Math.min(mandate.voters.length, minSelfMadeSize) : 0;
    const quorum = Math.min(this.#quorumOf(confirmed), majorityOf(confirmed - Number(hasGrown)));
    mandate.quorum = Math.max(quorum, majorityOf(minSize));
  }

  /** A candidate asks the voters of its own configuration, whichever that is. Some stores also ask nodes that have left. */
  #quorumOfAsked(candidacy: Candidacy | undefined): number {
    if (candidacy === undefined || !this.#voters.haveChanged) return 1;
    const presumed = this.#voters.presumedIn(candidacy.term);
    const asked = [...candidacy.asked].filter((node) => this.#everVoting.has(node));
    const staying = asked.filter((node) => presumed.includes(node));
    return this.#quorumOf(Math.max(staying.length, Math.min(asked.length, minSelfMadeSize)));
  }

  #quorumOf(voterCount: number): number {
    return this.#changesItself ? jointMajorityOf(voterCount) : majorityOf(voterCount);
  }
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
