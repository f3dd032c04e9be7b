// Whether a voter grants its vote with the term that it had before the request. A late reply to an earlier request looks the same, so
// a grant counts only if no open request has its term. A voter that already had the request's term shows nothing either way.

import { byLink, DefaultMap } from '../collections.ts';
import { isUnread, type Transfer, type VoteReply, type VoteRequest } from '../events.ts';
import { Poll } from './poll.ts';

/** The requests on a link since all were last answered. */
class Requests {
  unanswered = 0;
  readonly terms = new Set<number>();
  /** 0 if the last one was a pre-vote, whose reply may not be marked. */
  lastTerm = 0;
  maxTerm = 0;
  /** The term of the candidate's last entry, which the voter may have from that term's leader. */
  logTerm = 0;
  /** An unread message without a term came after the last one. It counts only if a vote reply follows, since it may be gossip. */
  endsUnread = false;
}

interface Ballot {
  /** Counted only at the candidates' end, where any of them may have given the voter its term unseen. */
  sentRequests: number;
  isGrantedInTerm: boolean;
}

/** It follows one end of each exchange: the voter's or the candidate's. */
export class OldTermSurvey {
  readonly #links = byLink(() => new Requests());
  /** By recording node and voter, the highest term that the voter may have apart from its open requests. */
  readonly #voters = byLink(() => ({ term: 0 }));
  /** By voter and term. */
  readonly #ballots = new DefaultMap<string, Ballot>(() => ({ sentRequests: 0, isGrantedInTerm: false }));
  /** The voters that have answered an unread request, which may have had any term, and have not stated their own term since. */
  readonly #withUnknownTerm = new Set<string>();
  readonly #poll = new Poll();
  /** A first vote had the term 0, or omitted it. No late reply explains that. */
  #grantsWithoutTerm = false;

  get grantsWithOldTerm(): boolean {
    return this.#poll.reaches(1 / 5);
  }

  /** Whether some grant has a term that its voter can have taken only from the request. */
  get grantsWithNewTerm(): boolean {
    if (this.#grantsWithoutTerm) return false;
    return [...this.#ballots.values()].some((ballot) => ballot.isGrantedInTerm && ballot.sentRequests <= 1);
  }

  /** A voter may have stored the term of a request that it will never answer. */
  addStart(node: string): void {
    const voter = this.#voters.of(node).of(node);
    voter.term = Math.max(voter.term, this.#requestedTerm(node));
    this.#links.delete(node);
  }

  #requestedTerm(voter: string, except?: Requests): number {
    const links = [...this.#links.of(voter).values()].filter((requests) => requests !== except);
    return Math.max(0, ...links.map(({ maxTerm }) => maxTerm));
  }

  /** For a voter's messages other than the requests that it gets and its replies to them. */
  addOther({ kind, node, peer, message }: Transfer): void {
    if ('isPreVote' in message) return;
    const voter = this.#voters.of(node).of(node);
    voter.term = Math.max(voter.term, message.term ?? 0);
    if (kind === 'receive' && isUnread(message) && message.term === undefined)
      this.#links.of(node).of(peer).endsUnread = true;
    else if (kind === 'send' && message.type !== 'other' && message.term) this.#withUnknownTerm.delete(node);
  }

  addRequest({ kind, node, peer }: Transfer, { term, last, isPreVote }: VoteRequest): void {
    const requests = this.#links.of(node).of(peer);
    if (requests.unanswered++ === 0) requests.terms.clear();
    if (!isPreVote) requests.terms.add(term);
    requests.lastTerm = isPreVote ? 0 : term;
    requests.maxTerm = Math.max(requests.maxTerm, requests.lastTerm);
    requests.logTerm = last?.term ?? 0;
    requests.endsUnread = false;
    if (kind === 'send' && !isPreVote) this.#ballots.of(`${peer} ${term}`).sentRequests++;
  }

  addReply({ kind, node, peer }: Transfer, { term, granted, isPreVote }: VoteReply): void {
    const requests = this.#links.of(node).of(peer);
    const { unanswered, terms, lastTerm, logTerm } = requests;
    requests.unanswered = Math.max(0, unanswered - 1);
    if (requests.endsUnread && !isPreVote) this.#withUnknownTerm.add(node);
    if (granted && !isPreVote && !term && terms.size > 0 && !terms.has(0)) this.#grantsWithoutTerm = true;
    if (isPreVote || lastTerm === 0) return;
    const isAtVoter = kind === 'send';
    const name = isAtVoter ? node : peer;
    const voter = this.#voters.of(node).of(name);
    const rivalTerm = isAtVoter ? this.#requestedTerm(node, requests) : 0;
    const knownTerm = this.#withUnknownTerm.has(name) ? Infinity : Math.max(voter.term, logTerm, rivalTerm);
    voter.term = Math.max(voter.term, lastTerm);
    if (!granted || term === undefined) return;
    if (term < lastTerm && !terms.has(term)) {
      this.#poll.add(true);
    } else if (term > knownTerm && (isAtVoter || term >= lastTerm)) {
      this.#poll.add(false);
      this.#ballots.of(`${name} ${term}`).isGrantedInTerm = true;
    }
  }
}
