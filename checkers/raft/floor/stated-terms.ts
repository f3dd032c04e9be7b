// What a message says about its sender's own term.

import type { Dialect } from '../dialect/dialect.ts';
import { familyOf } from '../events.ts';
import { grantedTerm } from '../rules/votes.ts';
import { is, type MessageStep } from '../steps.ts';

/** The highest term that the sender can have had just before it made the message. Undefined if the message does not show that. */
export function statedTerm(step: MessageStep, dialect: Dialect): number | undefined {
  const { message } = step;
  switch (message.type) {
    case 'vote': {
      const isNextTerm = message.isPreVote ? dialect.preVotesForNextTerm : !dialect.hasUnmarkedPreVotes;
      return isNextTerm ? message.term - 1 : message.term;
    }
    case 'append':
      return message.term;
    case 'vote-reply':
    case 'append-reply':
      return termOfReply(step, dialect);
    case 'snapshot':
    case 'heartbeat':
    case 'other':
      return undefined;
  }
}

function termOfReply(step: MessageStep, dialect: Dialect): number | undefined {
  const {
    message,
    answer: { requests },
  } = step;
  const granted = is(step, 'send', 'vote-reply') ? grantedTerm(step, dialect) : undefined;
  if (granted !== undefined) return granted;
  // A zero may be a field that was left unset.
  if (!message.term) return undefined;
  if (message.type === 'append-reply' && !dialect.acknowledgesWithTerm && !step.answer.acknowledged)
    return undefined;
  if (message.type === 'append-reply' && message.success) return message.term;
  const mayBePreVote =
    message.type === 'vote-reply' &&
    (message.isPreVote || dialect.hasUnmarkedPreVotes || dialect.hasUnmarkedPreVoteReplies);
  const isGrant = message.type === 'vote-reply' && message.granted;
  if (dialect.refusesWithOwnTerm[familyOf(message)] && !mayBePreVote && !isGrant) return message.term;
  const mayBeEcho =
    requests.length === 0 ||
    requests.some(({ message: request }) => request.type === 'other' || request.term === message.term);
  return mayBeEcho ? undefined : message.term;
}

/** What the sender did, as a verb phrase in the past tense. */
export function deedText({ message, peer }: MessageStep, term: number): string {
  if (message.type === 'append') return `was the leader in term ${term}`;
  if (message.type === 'vote')
    return `asked for ${message.isPreVote ? 'pre-votes' : 'votes'} in term ${message.term}`;
  if (message.type === 'vote-reply' && message.granted && !message.isPreVote)
    return `voted for ${peer} in term ${term}`;
  if (message.type === 'append-reply' && message.success)
    return `sent ${peer} an acknowledgment in term ${term}`;
  return `answered ${peer} with term ${term}`;
}
