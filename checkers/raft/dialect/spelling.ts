// Which of the paper's members a store's messages have, and how it numbers entries.

import type { Append, AppendReply, RaftMessage, VoteRequest } from '../events.ts';

export interface Spelling {
  /** The index before the first entry: 0, or -1 if entries are numbered from 0. */
  readonly emptyIndex: number;
  /** What to subtract from a commit index. It is 1 if the store counts committed entries, and numbers them from 0. */
  readonly commitOffset: number;
  /** Appends give various terms for index 0, and none carries an entry for it. The store fills in a term that followers ignore. */
  readonly inventsTermAtZero: boolean;
  /** No request has an index of 0, so one without an index means that. */
  readonly omitsZeros: boolean;
  /** Some append says where its entries belong. Otherwise the store has another name for that. */
  readonly showsLogs: boolean;
  /** Some vote request, and some pre-vote request, gives the end of its log. */
  readonly showsLastIn: Readonly<Record<'vote' | 'preVote', boolean>>;
  /** Some vote request names its type or its candidate. */
  readonly namesCandidates: boolean;
  /** Some reply was understood as a vote, and some as an acknowledgment. */
  readonly showsVotes: boolean;
  readonly showsAcknowledgments: boolean;
  /** Some acknowledgment gives its term. */
  readonly acknowledgesWithTerm: boolean;
  /** Some reply says `success: false`. */
  readonly showsRefusals: boolean;
  /** Followers give the end of their log in every reply, so a zero there is not a field that was left unset. */
  readonly repliesWithLastIndex: boolean;
  readonly hasSnapshots: boolean;
}

export class SpellingSurvey {
  #isZeroBased = false;
  #commitsBelowZero = false;
  #sendsEntryZero = false;
  readonly #termsAtZero = new Set<number>();
  readonly #outcomesWithLastIndex = new Set<boolean>();
  readonly #found = {
    omitsZeros: true,
    showsLogs: false,
    showsLastIn: { vote: false, preVote: false },
    namesCandidates: false,
    showsVotes: false,
    showsAcknowledgments: false,
    acknowledgesWithTerm: false,
    showsRefusals: false,
    hasSnapshots: false,
  };

  add(message: RaftMessage): void {
    if (message.type === 'append') this.#addAppend(message);
    else if (message.type === 'append-reply') this.#addReply(message);
    else if (message.type === 'vote') this.#addVoteRequest(message);
    else if (message.type === 'snapshot') this.#found.hasSnapshots = true;
    else if (message.type === 'vote-reply')
      this.#found.showsVotes ||= message.granted === true && !message.isPreVote;
  }

  #addAppend({ prev, omitsIndex, commit, entries }: Append): void {
    this.#commitsBelowZero ||= commit === -1;
    this.#sendsEntryZero ||= entries.length > 0 && (prev?.index ?? -1) === -1;
    if (prev === undefined) return;
    if (prev.index === 0 && prev.term > 0) this.#termsAtZero.add(prev.term);
    this.#isZeroBased ||= prev.index === -1 || (prev.index === 0 && prev.term > 0);
    if (omitsIndex) return;
    this.#found.showsLogs = true;
    this.#found.omitsZeros &&= prev.index !== 0;
  }

  #addReply({ term, success, lastIndex = 0 }: AppendReply): void {
    this.#found.acknowledgesWithTerm ||= success === true && term > 0;
    this.#found.showsAcknowledgments ||= success === true;
    this.#found.showsRefusals ||= success === false;
    if (lastIndex > 0) this.#outcomesWithLastIndex.add(success === true);
  }

  #addVoteRequest({ last, omitsIndex, isAnonymous, isPreVote }: VoteRequest): void {
    this.#found.namesCandidates ||= !isAnonymous;
    if (last === undefined || omitsIndex) return;
    this.#found.showsLastIn[isPreVote ? 'preVote' : 'vote'] = true;
    this.#found.omitsZeros &&= last.index !== 0;
  }

  result(): Spelling {
    return {
      ...this.#found,
      repliesWithLastIndex: this.#outcomesWithLastIndex.size === 2,
      inventsTermAtZero: this.#termsAtZero.size > 1 && !this.#sendsEntryZero,
      emptyIndex: this.#isZeroBased ? -1 : 0,
      commitOffset: this.#isZeroBased && !this.#commitsBelowZero ? 1 : 0,
    };
  }
}
