// Reads a reply to a vote request.

import type { Dialect } from '../dialect/dialect.ts';
import type { VoteReply, VoteRequest } from '../events.ts';
import type { MessageStep } from '../steps.ts';
import type { Reign } from './knowledge.ts';

/** Whether the message is marked, or all requests that it may answer are. */
export function isPreVote({ message, answer: { requests } }: MessageStep): boolean {
  return (
    'isPreVote' in message ||
    (requests.length > 0 && requests.every((request) => 'isPreVote' in request.message))
  );
}

/** The term in which the reply certainly grants a real vote. Undefined if it may not. */
export function grantedTerm(
  { message, answer: { requests } }: MessageStep<VoteReply>,
  dialect: Dialect,
): number | undefined {
  if (!message.granted || message.isPreVote || dialect.hasUnmarkedPreVotes) return undefined;
  const isSelfEvident =
    !dialect.hasUnmarkedPreVoteReplies && !dialect.mayGrantWithOldTerm && message.term !== undefined;
  // A reply with a later term than its request grants nothing.
  if (isSelfEvident)
    return requests.some((request) => request.message.term === message.term) ? message.term : undefined;
  const term = requests[0]?.message.term;
  const isForTerm = ({ message: request }: MessageStep): boolean =>
    request.type === 'vote' && !request.isPreVote && request.term === term;
  return term !== undefined && (message.term ?? term) <= term && requests.every(isForTerm) ? term : undefined;
}

/** Whether the reply may be a real vote for this reign. */
export function mayGrant(
  reply: MessageStep<VoteReply>,
  { term, notBefore }: Reign,
  { grantsWithOldTerm, hasUnmarkedPreVoteReplies }: Dialect,
): boolean {
  const {
    message,
    answer: { requests },
  } = reply;
  if (!message.granted || (hasUnmarkedPreVoteReplies ? isPreVote(reply) : message.isPreVote)) return false;
  if (message.term === term) return true;
  const hasOwnRequest =
    requests.length === 0 || requests.some((request) => request.message.term === message.term);
  if (message.term !== undefined && (message.term > term || (hasOwnRequest && !grantsWithOldTerm)))
    return false;
  if (requests.some((request) => request.message.term === term)) return true;
  // An unknown request may have been for any term that the candidate can have reached by then.
  const mayBeUnknown = requests.length === 0 || requests.some((request) => request.message.type === 'other');
  return mayBeUnknown && reply.number > notBefore;
}

export function voteRequests({ answer }: MessageStep): readonly MessageStep<VoteRequest>[] {
  return answer.requests.filter((each): each is MessageStep<VoteRequest> => each.message.type === 'vote');
}
