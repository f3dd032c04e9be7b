// How a store runs its elections: whether it has pre-votes, and what the terms and indexes in their messages mean.

import { DefaultMap } from '../collections.ts';
import type { Append, RaftEvent, Transfer, VoteReply, VoteRequest } from '../events.ts';
import { RoundSurvey } from './election-rounds.ts';
import { ShapeSurvey } from './election-shape.ts';
import { OldTermSurvey } from './old-term-grants.ts';
import { Poll } from './poll.ts';

export interface ElectionHabits {
  /** The nodes that ever campaign or grant a vote, each with the time at which it first does. The others may be learners. */
  readonly voters: ReadonlyMap<string, number>;
  /** The same for the nodes that campaign, which no learner does. */
  readonly candidates: ReadonlyMap<string, number>;
  /** Voters record the votes that they send. */
  readonly showsSentVotes: boolean;
  /** Candidates may ask twice, and nothing marks the first round as a pre-vote. */
  readonly hasUnmarkedPreVotes: boolean;
  /** They seem to ask once, but unread messages before their requests may have been a first round. */
  readonly mayHidePreVotes: boolean;
  /** Only the request of a pre-vote is marked, so its reply looks like a vote. */
  readonly hasUnmarkedPreVoteReplies: boolean;
  /** A pre-vote request names the term after its sender's, instead of the sender's own. */
  readonly preVotesForNextTerm: boolean;
  /** A voter may reply with the term that it had before the request. */
  readonly grantsWithOldTerm: boolean;
  /** Nothing in the run rules that out. */
  readonly mayGrantWithOldTerm: boolean;
  /** A candidate's last index is counted like the indexes in appends. */
  readonly isLastIndexComparable: boolean;
}

/** One node's unmarked requests for one term. */
interface Campaign {
  lastIndex?: number | undefined;
  /** Set once it leads: the highest index of an earlier term that its appends follow. */
  inheritedIndex?: number;
}

interface NodeState {
  readonly campaigns: DefaultMap<number, Campaign>;
  preVoteTerm?: number | undefined;
}

export class ElectionSurvey {
  readonly #voters = new Map<string, number>();
  readonly #candidates = new Map<string, number>();
  readonly #nodes = new DefaultMap<string, NodeState>(() => ({
    campaigns: new DefaultMap<number, Campaign>(() => ({})),
  }));
  readonly #shape = new ShapeSurvey();
  readonly #rounds = new RoundSurvey();
  readonly #nextTerm = new Poll();
  readonly #atVoters = new OldTermSurvey();
  readonly #atCandidates = new OldTermSurvey();
  #showsSentVotes = false;
  #marksRequests = false;
  #marksReplies = false;

  add(event: RaftEvent): void {
    this.#shape.add(event);
    this.#rounds.add(event);
    const state = this.#nodes.of(event.node);
    if (event.kind === 'start') {
      state.preVoteTerm = undefined;
      this.#atVoters.addStart(event.node);
      return;
    }
    const { message, kind } = event;
    const isAsVoter = message.type === (kind === 'send' ? 'vote-reply' : 'vote');
    if (!isAsVoter) this.#atVoters.addOther(event);
    if (message.type === 'vote') {
      this.#addRequest(event, message, state);
      (kind === 'send' ? this.#atCandidates : this.#atVoters).addRequest(event, message);
    } else if (message.type === 'vote-reply') {
      this.#addReply(event, message);
      (kind === 'send' ? this.#atVoters : this.#atCandidates).addReply(event, message);
    } else if (kind === 'send' && message.type === 'append') {
      this.#addAppend(message, state);
    }
  }

  #addRequest(
    { kind, node, time }: Transfer,
    { term, last, omitsIndex, isPreVote }: VoteRequest,
    state: NodeState,
  ): void {
    this.#marksRequests ||= isPreVote === true;
    if (kind === 'receive') return;
    addFirst(this.#voters, node, time);
    addFirst(this.#candidates, node, time);
    if (isPreVote) {
      state.preVoteTerm = term;
      return;
    }
    const isFirst = !state.campaigns.has(term);
    if (isFirst && state.preVoteTerm !== undefined) this.#nextTerm.add(state.preVoteTerm === term);
    state.preVoteTerm = undefined;
    const campaign = state.campaigns.of(term);
    // A node that has lost its state may campaign for the same term again, with a shorter log.
    if (last !== undefined && !omitsIndex)
      campaign.lastIndex = Math.max(last.index, campaign.lastIndex ?? -1);
  }

  #addReply({ kind, node, peer, time }: Transfer, { granted, isPreVote }: VoteReply): void {
    this.#marksReplies ||= isPreVote === true;
    this.#showsSentVotes ||= kind === 'send';
    if (granted) for (const each of [node, peer]) addFirst(this.#voters, each, time);
  }

  #addAppend({ term, prev }: Append, { campaigns }: NodeState): void {
    const campaign = campaigns.get(term);
    if (campaign === undefined) return;
    const isInherited = prev !== undefined && prev.term > 0 && prev.term < term;
    campaign.inheritedIndex = Math.max(
      campaign.inheritedIndex ?? -Infinity,
      isInherited ? prev.index : -Infinity,
    );
  }

  result(): ElectionHabits {
    const { grantsWithOldTerm, grantsWithNewTerm } = this.#showsSentVotes
      ? this.#atVoters
      : this.#atCandidates;
    const asksTwice = this.#rounds.asksTwice || (grantsWithOldTerm && !this.#rounds.winsWithOldTermGrants);
    const isSettled = this.#marksRequests || this.#marksReplies || this.#shape.rulesOutPreVotes;
    const hasUnmarkedPreVotes = !isSettled && (asksTwice || this.#rounds.isInDoubt);
    // A candidate's own record does not show which of its two rounds a reply belongs to.
    const mixesRounds = hasUnmarkedPreVotes && !this.#showsSentVotes;
    return {
      voters: this.#voters,
      candidates: this.#candidates,
      showsSentVotes: this.#showsSentVotes,
      hasUnmarkedPreVotes,
      mayHidePreVotes: !isSettled && !hasUnmarkedPreVotes && this.#rounds.mayAskTwice,
      hasUnmarkedPreVoteReplies: this.#marksRequests && !this.#marksReplies,
      preVotesForNextTerm: this.#nextTerm.reaches(3 / 4),
      grantsWithOldTerm,
      mayGrantWithOldTerm: grantsWithOldTerm || !grantsWithNewTerm || mixesRounds,
      isLastIndexComparable: !this.#understatedLogs().reaches(1 / 2),
    };
  }

  /** A new leader's log has no more entries of earlier terms than its vote request said. */
  #understatedLogs(): Poll {
    const poll = new Poll();
    for (const { campaigns } of this.#nodes.values())
      for (const { lastIndex = Infinity, inheritedIndex = -Infinity } of campaigns.values())
        if (inheritedIndex >= lastIndex) poll.add(inheritedIndex > lastIndex);
    return poll;
  }
}

function addFirst(times: Map<string, number>, node: string, time: number): void {
  if (!times.has(node)) times.set(node, time);
}
