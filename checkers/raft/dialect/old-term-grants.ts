// Whether a voter grants its vote with the term that it had before the request. A late reply to an earlier request looks the same, so
// a grant counts only if no open request has its term. A voter that already had the request's term shows nothing either way.

import { byLink } from '../collections.ts';
import type { Transfer, VoteReply, VoteRequest } from '../events.ts';
import { Poll } from './poll.ts';

/** The requests on a link since all were last answered. */
class Requests {
  unanswered = 0;
  readonly terms = new Set<number>();
  /** 0 if the last one was a pre-vote, whose reply may not be marked. */
  lastTerm = 0;
  /** The term of the candidate's last entry, which the voter may have from that term's leader. */
  logTerm = 0;
}

/** It follows one end of each exchange: the voter's or the candidate's. */
export class OldTermSurvey {
  readonly #links = byLink(() => new Requests());
  /** By recording node and voter, the highest term that the voter may have taken from a request that it has answered. */
  readonly #voters = byLink(() => ({ term: 0 }));
  readonly #poll = new Poll();

  get grantsWithOldTerm(): boolean {
    return this.#poll.reaches(1 / 5);
  }

  get isUndecided(): boolean {
    return this.#poll.isEmpty;
  }

  addRequest({ node, peer }: Transfer, { term, last, isPreVote }: VoteRequest): void {
    const requests = this.#links.of(node).of(peer);
    if (requests.unanswered++ === 0) requests.terms.clear();
    if (!isPreVote) requests.terms.add(term);
    requests.lastTerm = isPreVote ? 0 : term;
    requests.logTerm = last?.term ?? 0;
  }

  addReply({ kind, node, peer }: Transfer, { term, granted, isPreVote }: VoteReply): void {
    const requests = this.#links.of(node).of(peer);
    const { unanswered, terms, lastTerm, logTerm } = requests;
    requests.unanswered = Math.max(0, unanswered - 1);
    if (isPreVote || lastTerm === 0) return;
    const voter = this.#voters.of(node).of(kind === 'send' ? node : peer);
    const knownTerm = Math.max(voter.term, logTerm);
    voter.term = Math.max(voter.term, lastTerm);
    if (!granted || term === undefined) return;
    const isTelling = term < lastTerm ? !terms.has(term) : term > knownTerm;
    if (isTelling) this.#poll.add(term < lastTerm);
  }
}
