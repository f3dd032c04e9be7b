// Requests of one shape are no pre-votes, since a voter could not tell them from votes. That shape must have won an election, or
// the recording may have nothing but pre-votes.

import { byLink, DefaultMap } from '../collections.ts';
import { isUnread, type RaftEvent, type Transfer } from '../events.ts';

/** What a node has done since it last started or sent an append. */
class Candidacy {
  /** The term of its last request, unless it has followed a grant with an unread message, which may be a second round. */
  term: number | undefined;
  hasGrant = false;
  /** A voter has replied more often than it was asked, so a first round may be unread. */
  hasSurplusReply = false;
}

/** For the events of one Raft group. */
export class ShapeSurvey {
  readonly #candidacies = new DefaultMap<string, Candidacy>(() => new Candidacy());
  /** By voter and candidate. */
  readonly #links = byLink(() => ({ unanswered: 0 }));
  #hasOneShape = true;
  #hasWinner = false;

  get rulesOutPreVotes(): boolean {
    return this.#hasOneShape && this.#hasWinner;
  }

  add(event: RaftEvent): void {
    if (event.kind === 'start') this.#candidacies.delete(event.node);
    else if (event.kind === 'send') this.#addSent(event);
    else this.#addReceived(event);
  }

  #addSent({ node, peer, message }: Transfer): void {
    const candidacy = this.#candidacies.get(node);
    if (message.type === 'vote') {
      this.#hasOneShape &&= message.hasSoleShape === true;
      this.#candidacies.of(node).term = message.term;
    } else if (message.type === 'vote-reply') {
      this.#addReply(node, peer);
    } else if (candidacy !== undefined && message.type === 'append') {
      this.#hasWinner ||= candidacy.term === message.term && candidacy.hasGrant && !candidacy.hasSurplusReply;
      this.#candidacies.delete(node);
    } else if (candidacy?.hasGrant && isUnread(message)) {
      candidacy.term = undefined;
    }
  }

  #addReply(voter: string, candidate: string): void {
    const link = this.#links.of(voter).of(candidate);
    if (link.unanswered > 0) link.unanswered--;
    else this.#candidacies.of(candidate).hasSurplusReply = true;
  }

  #addReceived({ node, peer, message }: Transfer): void {
    if (message.type === 'vote') {
      this.#links.of(node).of(peer).unanswered++;
    } else if (message.type === 'vote-reply' && message.granted) {
      this.#candidacies.of(node).hasGrant = true;
    }
  }
}
