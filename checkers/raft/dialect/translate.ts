// Rewrites a message as a store with the paper's conventions would have sent it. One whose meaning the run leaves open becomes unread.

import type { Append, AppendReply, Heartbeat, OtherMessage, RaftMessage, VoteRequest } from '../events.ts';
import type { Dialect } from './dialect.ts';
import type { Spelling } from './spelling.ts';

export function inPaperTerms(message: RaftMessage, spelling: Spelling): RaftMessage {
  switch (message.type) {
    case 'vote':
      return voteRequestOf(message, spelling);
    case 'vote-reply':
      return message.granted === undefined && !spelling.showsVotes ? asUnread(message) : message;
    case 'append':
      return appendOf(withCommitIndex(withOmittedCommit(message, spelling), spelling), spelling);
    case 'heartbeat':
      return withCommitIndex(message, spelling);
    case 'append-reply':
      return appendReplyOf(withCommitIndex(message, spelling), spelling);
    case 'snapshot':
    case 'other':
      return message;
  }
}

function asUnread({ id, outline, origin }: RaftMessage): OtherMessage {
  return {
    type: 'other',
    ...(id !== undefined && { id }),
    ...(outline !== undefined && { outline }),
    ...(origin !== undefined && { origin }),
  };
}

function withCommitIndex<Message extends Append | Heartbeat | AppendReply>(
  message: Message,
  { commitOffset }: Spelling,
): Message {
  const { commit } = message;
  return commitOffset === 0 || commit === undefined ? message : { ...message, commit: commit - commitOffset };
}

/** If a store numbers entries from 0, an omitted commit index commits the first. */
function withOmittedCommit(message: Append, { omitsZeros, emptyIndex, commitOffset }: Spelling): Append {
  const isOmitted = message.commit === undefined && Boolean(message.prev?.term) && omitsZeros;
  return isOmitted && emptyIndex === -1 && commitOffset === 0 ? { ...message, commit: 0 } : message;
}

function voteRequestOf(
  message: VoteRequest,
  { omitsZeros, showsLastIn, namesCandidates }: Spelling,
): RaftMessage {
  if (message.isAnonymous && namesCandidates) return asUnread(message);
  if (!message.omitsIndex) return message;
  if (showsLastIn[message.isPreVote ? 'preVote' : 'vote']) return omitsZeros ? message : asUnread(message);
  const { last: _, ...withoutLog } = message;
  return withoutLog;
}

function appendOf(
  message: Append,
  { showsLogs, omitsZeros, emptyIndex, inventsTermAtZero }: Spelling,
): RaftMessage {
  if (message.prev !== undefined && !message.omitsIndex)
    return inventsTermAtZero && message.prev.index === 0
      ? { ...message, prev: { index: 0, term: 0 } }
      : message;
  if (!showsLogs) return { ...asUnread(message), mayHoldEntries: true };
  const { prev, ...bare } = message;
  if (prev !== undefined && prev.term > 0 && omitsZeros) return message;
  if (message.entries.length === 0) return bare;
  const start = { index: emptyIndex, term: 0 };
  if (emptyIndex === -1 || (prev !== undefined && omitsZeros)) return { ...bare, prev: start };
  if (prev !== undefined) return { ...asUnread(message), mayHoldEntries: true };
  // The entries begin the log. Nothing may have shown that it starts at 0, so they could be off by one.
  return { ...bare, prev: start, entries: message.entries.map(() => ({ term: 0 })) };
}

function appendReplyOf(message: AppendReply, spelling: Spelling): RaftMessage {
  if (message.success && message.term === 0 && spelling.acknowledgesWithTerm) return asUnread(message);
  if (message.success !== undefined) return message;
  if (!spelling.showsAcknowledgments) return asUnread(message);
  // The paper's reply to a snapshot has only a term, so a refusal must say more.
  const hasHint = message.missingIndex !== undefined || message.lastIndex !== undefined;
  return hasHint && !spelling.showsRefusals ? { ...message, success: false } : message;
}

/** The index beyond which the reply promises nothing. */
export function maxMatchIndex({ matchIndex }: AppendReply, { showsMatchIndex, emptyIndex }: Dialect): number {
  return matchIndex ?? (showsMatchIndex ? emptyIndex : Infinity);
}
