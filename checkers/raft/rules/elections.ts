// §5.2: one vote for each node and term, and one leader, who has a majority.

import { plural } from '../../plural.ts';
import { byLink, DefaultMap } from '../collections.ts';
import { isUnread, type VoteReply } from '../events.ts';
import { is, type MessageStep, maxOvertaking, type Step } from '../steps.ts';
import { type Finding, finding, type Knowledge, type Reign } from './knowledge.ts';
import { grantedTerm, mayGrant } from './votes.ts';

interface CastVote {
  readonly candidate: string;
  readonly at: number;
}

/** What a candidate has asked one voter, and heard from it. */
interface Ballot {
  askedTerm: number;
  askedAt: number;
  /** The last reply since it first asked for that term. */
  lastReply?: MessageStep | undefined;
  /** The last replies that said yes. */
  readonly grants: MessageStep<VoteReply>[];
  /** The step of the last unread message to the voter before a grant. It may be the request, whose term a grant need not carry. */
  unreadBeforeGrant?: number;
  /** When the last unread message arrived: the term that had been asked for, and the step of the last unread message to the voter. */
  unread?: { readonly askedTerm: number; readonly askedAt: number };
}

export class ElectionRules {
  readonly #knowledge: Knowledge;
  /** By voter and term. A candidate's own vote counts only once it leads, since it may ask before it has stored that vote. */
  readonly #cast = new DefaultMap<string, Map<number, CastVote>>(() => new Map());
  /** By candidate and voter. */
  readonly #ballots = byLink<Ballot>(() => ({ askedTerm: 0, askedAt: -1, grants: [] }));

  constructor(knowledge: Knowledge) {
    this.#knowledge = knowledge;
    if (knowledge.dialect.hasUnmarkedPreVotes)
      knowledge.wideDoubts.set(
        'single votes',
        'candidates may ask twice, and nothing marks the first round as a pre-vote',
      );
    else if (knowledge.dialect.grantsWithOldTerm && !knowledge.dialect.showsSentVotes)
      knowledge.wideDoubts.set(
        'single votes',
        'a vote does not carry its term, and voters do not record their votes',
      );
  }

  check(step: Step): Finding | undefined {
    if (this.#knowledge.forgets(step)) this.#cast.delete(step.node);
    if (step.kind === 'start') return undefined;
    const { kind, node, peer, message, number } = step;
    if (kind === 'receive' && isUnread(message)) {
      const ballot = this.#ballots.of(node).of(peer);
      ballot.unread = {
        askedTerm: ballot.askedTerm,
        askedAt: this.#knowledge.unread.lastOf(node).of(peer).send,
      };
    } else if (kind === 'send' && message.type === 'vote' && !message.isPreVote) {
      const ballot = this.#ballots.of(node).of(peer);
      if (message.term > ballot.askedTerm)
        Object.assign(ballot, { askedTerm: message.term, askedAt: number, lastReply: undefined });
    } else if (kind === 'send' && message.type === 'append') {
      const reign = this.#knowledge.reignOf(node, message.term);
      if (reign?.since === number) return this.#beginReign(reign, number);
    } else if (is(step, 'send', 'vote-reply')) {
      return this.#sendReply(step);
    } else if (is(step, 'receive', 'vote-reply')) {
      this.#ballots.of(node).of(peer).lastReply = step;
      if (step.message.granted) return this.#receiveGrant(step);
    }
    return undefined;
  }

  #sendReply(step: MessageStep<VoteReply>): Finding | undefined {
    const { dialect, doubts } = this.#knowledge;
    const term = grantedTerm(step, dialect);
    if (term !== undefined) return this.#castVote(step.node, term, { candidate: step.peer, at: step.number });
    if (grantedTerm(step, { ...dialect, mayGrantWithOldTerm: false }) !== undefined)
      doubts.set('some votes', 'a reply fits requests of several terms');
    return undefined;
  }

  #receiveGrant(step: MessageStep<VoteReply>): Finding | undefined {
    const {
      node,
      peer,
      number,
      message: { term, isPreVote },
    } = step;
    const { dialect, circumstances, unread } = this.#knowledge;
    const ballot = this.#ballots.of(node).of(peer);
    const { grants, askedTerm } = ballot;
    if (!isPreVote) ballot.unreadBeforeGrant = unread.lastOf(node).of(peer).send;
    if (grants.push(step) > maxOvertaking) grants.shift();
    // If only callers write down their messages, a vote shows only where it arrives.
    if (dialect.showsSentVotes || circumstances.stateLostAt.has(peer)) return undefined;
    const mayBePreVote = isPreVote || dialect.hasUnmarkedPreVotes || dialect.hasUnmarkedPreVoteReplies;
    return term === askedTerm && !mayBePreVote
      ? this.#castVote(peer, term, { candidate: node, at: number })
      : undefined;
  }

  #castVote(voter: string, term: number, vote: CastVote): Finding | undefined {
    const votes = this.#cast.of(voter);
    const first = votes.get(term);
    if (first?.candidate === vote.candidate) return undefined;
    if (vote.candidate !== voter) this.#knowledge.count('two-votes');
    if (first === undefined) {
      votes.set(term, vote);
      return undefined;
    }
    const isInOrder = this.#knowledge.dialect.showsSentVotes;
    const restart = isInOrder ? this.#knowledge.restartAfter(voter, first.at) : undefined;
    const name = ({ candidate }: CastVote): string => (candidate === voter ? 'itself' : candidate);
    const { between, ...damage } = this.#knowledge.describeSince(voter, first.at);
    // A candidate's own vote shows only when it leads, so it may have come first.
    const votesText =
      !isInOrder || (restart === undefined && vote.candidate === voter)
        ? `voted both for ${name(vote)} and for ${name(first)}`
        : `voted for ${name(first)}, ${between} voted for ${name(vote)}`;
    const found = finding('two-votes', `in term ${term}, ${voter} ${votesText}`, [first.at, restart]);
    return restart === undefined ? found : { ...found, ...damage };
  }

  #beginReign(reign: Reign, at: number): Finding | undefined {
    const { leader, term, minVotes: quorum, notBefore } = reign;
    const { dialect, doubts } = this.#knowledge;
    const ballots = [...this.#ballots.of(leader).values()];
    const voteIn = ({ grants }: Ballot) => grants.find((grant) => mayGrant(grant, reign, dialect));
    const mayBeUnread = ({ unread, askedTerm, unreadBeforeGrant = -1 }: Ballot): boolean =>
      (askedTerm < term && unreadBeforeGrant > notBefore) ||
      (unread !== undefined && (unread.askedTerm >= term || unread.askedAt > notBefore));
    const lenient = { ...dialect, grantsWithOldTerm: dialect.mayGrantWithOldTerm };
    const mayHaveOldTerm = ({ grants, askedTerm, askedAt }: Ballot): boolean =>
      askedTerm === term && grants.some((grant) => grant.number > askedAt && mayGrant(grant, reign, lenient));
    const doubtful = ballots.filter(
      (ballot) => !voteIn(ballot) && (mayBeUnread(ballot) || mayHaveOldTerm(ballot)),
    );
    const votes = 1 + ballots.filter(voteIn).length;
    const maxVotes = votes + doubtful.length;
    const ofRivals = this.#checkRivals(reign);

    if (votes < quorum && (maxVotes >= quorum || !dialect.showsVotes)) {
      const message = doubtful.every(mayBeUnread) ? 'an unread message' : 'a reply with an earlier term';
      doubts.set('some elections', `${message} may have been a vote`);
      return ofRivals;
    }
    if (votes >= quorum) {
      if (dialect.showsVotes) this.#knowledge.doubtLearners(reign, maxVotes);
      if (quorum > 1) this.#knowledge.countMajority('leader-without-majority', reign, votes, maxVotes);
      else if (votes > 1) doubts.set('some elections', 'the members may have changed');
      const needsOwnVote = quorum > 1 && maxVotes === quorum;
      return (needsOwnVote ? this.#castVote(leader, term, { candidate: leader, at }) : undefined) ?? ofRivals;
    }
    this.#knowledge.count('leader-without-majority');
    // It may have counted a vote of another term, a refusal or a pre-vote.
    const counted = ballots.map(
      (ballot) =>
        voteIn(ballot) ??
        ballot.grants.findLast(({ number }) => number > ballot.askedAt) ??
        ballot.lastReply ??
        ballot.grants.findLast((grant) => grant.number > notBefore && grant.message.isPreVote),
    );
    const causes = counted.flatMap((grant) => [grant?.sentAs, grant?.number]);
    const count = `${maxVotes > votes ? 'at most ' : ''}${plural(maxVotes, 'vote')}`;
    const fact = `${leader} led term ${term} with ${maxVotes === 1 ? 'only its own vote' : `${count}, counting its own, of the ${quorum} that it needed`}`;
    const found = finding('leader-without-majority', fact, causes);
    if (maxVotes === 1) return found;
    return this.#knowledge.proveMinority({ ...found, fitsFewerMembers: true }, reign, maxVotes) ?? ofRivals;
  }

  #checkRivals({ leader, term }: Reign): Finding | undefined {
    if (this.#knowledge.hasLostState) return undefined;
    this.#knowledge.count('two-leaders');
    const rival = this.#knowledge.reigns
      .of(term)
      .find((other) => other.leader !== leader && other.since !== undefined);
    return (
      rival && finding('two-leaders', `${rival.leader} and ${leader} both led term ${term}`, [rival.since])
    );
  }
}
