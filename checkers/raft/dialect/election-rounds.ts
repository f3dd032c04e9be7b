// Whether candidates need two rounds of requests to win. That habit turns off the rules for single votes, so a bug must not pass for
// it. A node that forgets its term repeats its requests after a restart, and a voter that forgets its vote grants a late request.
// This guess counts only where shapes settle nothing: in message files, in recordings without shapes, and for several shapes.
// An election with an unread request or reply may hide a round, so it is no evidence that candidates ask once.

import { DefaultMap } from '../collections.ts';
import { isUnread, type RaftEvent, type Transfer, type VoteReply, type VoteRequest } from '../events.ts';
import { Poll } from './poll.ts';

/** What a node has done since it last started or won an election. */
class Candidacy {
  /** By voter, the term of the last request. */
  readonly asked = new Map<string, number>();
  /** By term, the voters that said yes. */
  readonly grants = new DefaultMap<number, Set<string>>(() => new Set());
  /** By the term that it was asking for, the voters that said yes with an earlier term. */
  readonly oldTermGrants = new DefaultMap<number, Set<string>>(() => new Set());
  /** The terms for which it has asked one of those voters again. */
  readonly repeatedTerms = new Set<number>();
  /** The terms that it was asking for when a grant arrived. A pre-vote may be granted with the voter's own term, however old. */
  readonly grantedTerms = new Set<number>();
  /** The terms for which it has clearly held a first round. */
  readonly preparedTerms = new Set<number>();
  /** The peers to which it has sent an unread message since its last request. */
  readonly askedUnread = new Set<string>();
  /** The terms that it was asking for when an unread message arrived. */
  readonly unreadReplyTerms = new Set<number>();
  /** An unread message has had an unread answer. */
  hasUnreadExchange = false;
  /** The terms for which it has sent a request after that. */
  readonly termsAfterUnread = new Set<number>();
  hasGrant = false;
  /** A grant may have answered an unread request. */
  hasUnreadRequest = false;

  /** A first round names the election's term or the one before. */
  mayHideRound(term: number): boolean {
    return this.hasUnreadRequest || this.unreadReplyTerms.has(term) || this.unreadReplyTerms.has(term - 1);
  }
}

class Life {
  candidacy = new Candidacy();
  /** The highest terms in which it has led, and in which it has accepted an append. */
  ledTerm = 0;
  followedTerm = 0;
}

export class RoundSurvey {
  readonly #lives = new DefaultMap<string, Life>(() => new Life());
  readonly #clearRounds = new Poll();
  readonly #possibleRounds = new Poll();
  readonly #clearOrUnreadRounds = new Poll();
  readonly #singleRounds = new Poll();
  #hasUnreadPart = false;
  #hasCountedWin = false;

  /** Unread messages leave no election whose rounds can be counted. */
  get isInDoubt(): boolean {
    return this.#hasUnreadPart && !this.#hasCountedWin;
  }

  /** A transfer skips the first round. A repeated election looks like two rounds, but does not happen every time. */
  get asksTwice(): boolean {
    return this.#clearRounds.reaches(1 / 5) || this.#possibleRounds.reaches(1);
  }

  /** The same, if each unread exchange before a request was a first round. It may as well have been gossip. */
  get mayAskTwice(): boolean {
    return this.#clearOrUnreadRounds.reaches(1 / 5);
  }

  /** A grant with an earlier term is often a pre-vote. It is a vote if candidates win with it, and do not ask again. */
  get winsWithOldTermGrants(): boolean {
    return this.#singleRounds.reaches(4 / 5);
  }

  add(event: RaftEvent): void {
    if (event.kind === 'start') this.#lives.delete(event.node);
    else if (event.kind === 'send') this.#addSent(event, this.#lives.of(event.node));
    else this.#addReceived(event, this.#lives.of(event.node).candidacy);
  }

  #addSent({ peer, message }: Transfer, life: Life): void {
    if (message.type === 'vote') addRequest(peer, message, life);
    else if (isUnread(message)) life.candidacy.askedUnread.add(peer);
    else if (message.type === 'append' && message.term > life.ledTerm) this.#addWin(message.term, life);
    else if (message.type === 'append-reply' && message.success)
      life.followedTerm = Math.max(life.followedTerm, message.term);
  }

  #addReceived({ peer, message }: Transfer, candidacy: Candidacy): void {
    if (isUnread(message) && candidacy.askedUnread.has(peer)) candidacy.hasUnreadExchange = true;
    if (message.type === 'vote-reply') {
      if (message.granted) addGrant(peer, message, candidacy);
      // A reply without an outcome may have another name for it.
      this.#hasUnreadPart ||= candidacy.hasUnreadRequest || message.granted === undefined;
    } else if (isUnread(message) && candidacy.asked.size > 0) {
      candidacy.unreadReplyTerms.add(Math.max(...candidacy.asked.values()));
      this.#hasUnreadPart = true;
    }
  }

  #addWin(term: number, life: Life): void {
    const { grantedTerms, hasGrant, oldTermGrants, preparedTerms, repeatedTerms } = life.candidacy;
    const isUnclear = !preparedTerms.has(term) && life.candidacy.mayHideRound(term);
    const followsUnread = life.candidacy.termsAfterUnread.has(term);
    life.ledTerm = term;
    life.candidacy = new Candidacy();
    if (!hasGrant || isUnclear) return;
    this.#hasCountedWin = true;
    this.#clearRounds.add(preparedTerms.has(term));
    this.#clearOrUnreadRounds.add(preparedTerms.has(term) || followsUnread);
    this.#possibleRounds.add(preparedTerms.has(term) || grantedTerms.has(term - 1));
    if (oldTermGrants.of(term).size > 0) this.#singleRounds.add(!repeatedTerms.has(term));
  }
}

function addRequest(voter: string, { term, last, omitsIndex }: VoteRequest, life: Life): void {
  const { asked, askedUnread, grants, oldTermGrants, preparedTerms, repeatedTerms } = life.candidacy;
  asked.set(voter, term);
  askedUnread.delete(voter);
  if (life.candidacy.hasUnreadExchange) life.candidacy.termsAfterUnread.add(term);
  if (grants.of(term).has(voter)) preparedTerms.add(term);
  if (oldTermGrants.of(term).has(voter)) repeatedTerms.add(term);
  // A real request may leave after its sender has begun to follow or lead, but its log has no entry of that term.
  const mayBeLate = last !== undefined && !omitsIndex && last.term < term;
  if (term === Math.max(life.followedTerm, life.ledTerm) && !mayBeLate) preparedTerms.add(term + 1);
}

function addGrant(peer: string, message: VoteReply, candidacy: Candidacy): void {
  candidacy.hasGrant = true;
  candidacy.hasUnreadRequest ||= candidacy.askedUnread.has(peer);
  const term = candidacy.asked.get(peer);
  if (term === undefined) return;
  candidacy.grantedTerms.add(term);
  const statedTerm = message.term ?? term;
  candidacy.grants.of(statedTerm).add(peer);
  if (statedTerm < term) candidacy.oldTermGrants.of(term).add(peer);
}
