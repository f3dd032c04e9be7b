// Says in words what a node does in one step.

import { plural } from '../plural.ts';
import { type AppendReply, endOf, logEndText } from './events.ts';
import { isPreVote } from './rules/votes.ts';
import type { Answer, MessageStep, Step } from './steps.ts';

/** A verb phrase. */
export function stepText(step: Step): string {
  if (step.kind === 'start') return 'restarts';
  const { message, peer } = step;
  if (step.kind === 'receive') return `receives from ${peer} ${messageText(step)}`;
  const isVote = message.type === 'vote-reply' && message.granted && !isPreVote(step);
  return isVote ? `votes for ${peer}${inTerm(termOfGrant(step))}` : `sends ${peer} ${messageText(step)}`;
}

/** A grant is for the term of its request, although it may carry the term that the voter had before. */
function termOfGrant({ message, answer }: MessageStep): number | undefined {
  const [asked, other] = new Set(answer.requests.map((request) => request.message.term));
  return other === undefined ? (asked ?? message.term) : message.term;
}

function inTerm(term: number | undefined): string {
  return term === undefined ? '' : ` in term ${term}`;
}

/** A noun phrase. */
function messageText(step: MessageStep): string {
  const { message } = step;
  switch (message.type) {
    case 'vote': {
      const log = message.last === undefined ? '' : `, for a log that ${logEndText(message.last)}`;
      return `a ${message.isPreVote ? 'pre-vote' : 'vote'} request in term ${message.term}${log}`;
    }
    case 'vote-reply':
      return `${message.granted ? '' : 'the refusal of '}a ${isPreVote(step) ? 'pre-vote' : 'vote'}${inTerm(message.granted ? termOfGrant(step) : message.term)}`;
    case 'append': {
      const { term, prev, entries, commit } = message;
      const what = entries.length === 0 ? 'a heartbeat' : plural(entries.length, 'entry', 'entries');
      const after = prev === undefined ? '' : ` after index ${prev.index}`;
      return `${what}${after} as the leader of term ${term}${commit === undefined ? '' : `, with commit index ${commit}`}`;
    }
    case 'snapshot':
      return `a snapshot up to index ${message.last.index} in term ${message.term}`;
    case 'heartbeat':
      return `a heartbeat in term ${message.term}${message.commit === undefined ? '' : `, with commit index ${message.commit}`}`;
    case 'append-reply':
      return replyText(message, step.answer);
    case 'other':
      return 'a message that was not recognized';
  }
}

function replyText(
  { term, success, matchIndex, missingIndex, lastIndex }: AppendReply,
  answer: Answer,
): string {
  if (success) {
    const [only, other] = answer.requests;
    const index =
      matchIndex ?? answer.acknowledged?.index ?? (only && !other ? endOf(only.message)?.index : undefined);
    return `an acknowledgment${index ? ` up to index ${index}` : ''} in term ${term}`;
  }
  if (success === undefined) return `a reply in term ${term}`;
  const refusal = `the refusal of an append in term ${term}`;
  if (!lastIndex && missingIndex !== undefined)
    return `${refusal}, asking for entries from index ${missingIndex}`;
  return lastIndex === undefined ? refusal : `${refusal}, with last index ${lastIndex}`;
}
