// Whether a voter grants its vote with the term that it had before the request. A late reply to an earlier request looks the same, so
// a grant counts only if no open request has its term.

import { byLink } from '../collections.ts';
import type { Transfer, VoteReply, VoteRequest } from '../events.ts';
import { Poll } from './poll.ts';

/** The requests on a link since all were last answered. */
class Requests {
  unanswered = 0;
  readonly terms = new Set<number>();
  /** 0 if the last one was a pre-vote, whose reply may not be marked. */
  lastTerm = 0;
}

/** It follows one end of each exchange: the voter's or the candidate's. */
export class OldTermSurvey {
  readonly #links = byLink(() => new Requests());
  readonly #poll = new Poll();

  get grantsWithOldTerm(): boolean {
    return this.#poll.reaches(1 / 5);
  }

  addRequest({ node, peer }: Transfer, { term, isPreVote }: VoteRequest): void {
    const requests = this.#links.of(node).of(peer);
    if (requests.unanswered++ === 0) requests.terms.clear();
    if (!isPreVote) requests.terms.add(term);
    requests.lastTerm = isPreVote ? 0 : term;
  }

  addReply({ node, peer }: Transfer, { term, granted, isPreVote }: VoteReply): void {
    const requests = this.#links.of(node).of(peer);
    const { unanswered, terms, lastTerm } = requests;
    requests.unanswered = Math.max(0, unanswered - 1);
    if (!granted || isPreVote || term === undefined || lastTerm === 0) return;
    const mayBeLate = term < lastTerm && terms.has(term);
    if (!mayBeLate) this.#poll.add(term < lastTerm);
  }
}
