// §5.2: one vote for each node and term, and one leader, who has a majority.

import { plural } from '../../plural.ts';
import { is, type Step } from '../steps.ts';
import { type Finding, finding, type Knowledge, type Reign, type Rule } from './knowledge.ts';
import { grantedVote, possibleTerms } from './votes.ts';

interface CastVote {
  readonly candidate: string;
  readonly at: number;
}

/** Stands for every term, in a vote that names none. */
const anyTerm = -1;

export function electionRules(knowledge: Knowledge): Rule {
  const { dialect, doubts } = knowledge;
  /** By voter and term. A candidate's own vote counts only once it leads, since it may ask before it has stored that vote. */
  const cast = new Map<string, Map<number, CastVote>>();
  /** By candidate and term: the voters, with the step at which their vote arrived. */
  const received = new Map<string, Map<string, number>>();
  const leaders = new Map<number, Reign>();

  if (dialect.hasUnmarkedPreVotes)
    doubts.add('single votes, since candidates ask twice and nothing marks the first round as a pre-vote');

  function castVote(voter: string, term: number, vote: CastVote): Finding | undefined {
    const votes = cast.get(voter) ?? new Map<number, CastVote>();
    cast.set(voter, votes);
    const first = votes.get(term) ?? vote;
    votes.set(term, first);
    if (first.candidate === vote.candidate) return undefined;
    const restart = knowledge.restartAfter(voter, first.at);
    const name = ({ candidate }: CastVote): string => (candidate === voter ? 'itself' : candidate);
    const between = restart === undefined ? 'and then' : 'restarted, and then';
    // A candidate's own vote shows only when it leads, so it may have come first.
    const votesText =
      restart === undefined && vote.candidate === voter
        ? `voted both for itself and for ${name(first)}`
        : `voted for ${name(first)}, ${between} voted for ${name(vote)}`;
    const fact = `in term ${term}, ${voter} ${votesText}`;
    return finding('two-votes', fact, [first.at, ...(restart === undefined ? [] : [restart])]);
  }

  function beginReign(reign: Reign): Finding | undefined {
    const { leader, term, quorum, voters, since } = reign;
    const votes = new Map([
      ...(received.get(`${leader} ${anyTerm}`) ?? []),
      ...(received.get(`${leader} ${term}`) ?? []),
    ]);
    const rival = leaders.get(term);
    leaders.set(term, rival ?? reign);
    if (quorum > 1 && !dialect.showsVotes) {
      doubts.add('whether leaders had a majority, since no reply was recognized as a vote');
    } else if (votes.size + 1 < quorum) {
      const fact = `${leader} led term ${term} with ${plural(votes.size + 1, 'vote')} of ${voters.length}, counting its own`;
      return finding('leader-without-majority', fact, [...votes.values()]);
    }
    const ownVote =
      votes.size < quorum ? castVote(leader, term, { candidate: leader, at: since }) : undefined;
    if (ownVote !== undefined || rival === undefined || knowledge.hasLostState) return ownVote;
    return finding('two-leaders', `${rival.leader} and ${leader} both led term ${term}`, [rival.since]);
  }

  const begun = new Set<Reign>();
  return (step: Step) => {
    if (knowledge.forgets(step)) cast.delete(step.node);
    if (is(step, 'receive', 'vote-reply'))
      for (const term of possibleTerms(step) ?? [anyTerm]) {
        const key = `${step.node} ${term}`;
        received.set(key, (received.get(key) ?? new Map<string, number>()).set(step.peer, step.number));
      }
    const vote = grantedVote(step, dialect);
    if (vote !== undefined)
      return castVote(step.node, vote.term, { candidate: vote.candidate, at: step.number });
    const reign = is(step, 'send', 'append', 'snapshot') && knowledge.reignOf(step.node, step.message.term);
    if (!reign || begun.has(reign)) return undefined;
    begun.add(reign);
    return beginReign(reign);
  };
}
