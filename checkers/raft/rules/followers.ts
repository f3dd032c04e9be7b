// §5.3: a follower accepts and commits only what matches the leader's log. It cannot have matched an entry that never reached it.

import { type AppendReply, entryText } from '../events.ts';
import { is, type MessageStep } from '../steps.ts';
import { logRequests } from './acknowledgments.ts';
import type { Commits } from './commits.ts';
import { type CommitSample, type Finding, finding, type Knowledge, type Rule } from './knowledge.ts';
import type { ReceivedEntries } from './received-entries.ts';

export function followerRules(knowledge: Knowledge, received: ReceivedEntries, commits: Commits): Rule {
  return (step) => {
    if (!is(step, 'send', 'append-reply')) return undefined;
    const { node, time, message } = step;
    const commit = message.commit === undefined ? undefined : { node, time, index: message.commit };
    return (
      unmatchedAppend(step, knowledge, received) ??
      (commit && unmatchedCommit(commit, knowledge, received, commits))
    );
  };
}

function unmatchedAppend(
  reply: MessageStep<AppendReply>,
  { dialect }: Knowledge,
  received: ReceivedEntries,
): Finding | undefined {
  const { node, peer, message } = reply;
  const requests = message.success === true ? (logRequests(reply, dialect) ?? []) : [];
  const isUnmatched = ({ message: request }: (typeof requests)[number]): boolean =>
    request.type === 'append' && request.entries.length > 0 && !received.mayMatch(node, request);
  const [first] = requests;
  if (first?.message.type !== 'append' || first.message.prev === undefined) return undefined;
  const { prev } = first.message;
  // It may succeed in part, and say how far its log matches.
  if (!requests.every(isUnmatched) || (message.matchIndex ?? Infinity) < prev.index) return undefined;
  const fact = `${node} accepted entries from ${peer} that follow ${entryText(prev)}, although no message had put that entry at that position in its log`;
  return finding('unmatched-append', fact, [first.number], prev.index);
}

export function unmatchedCommit(
  { node, index: reported }: CommitSample,
  { logs, hasLostState }: Knowledge,
  received: ReceivedEntries,
  { latest }: Commits,
): Finding | undefined {
  if (latest === undefined || hasLostState) return undefined;
  // The store may count entries here, and number them from 0 in its messages.
  const index = Math.min(reported - 1, latest.entry.index);
  const entry = { index, term: logs.termAt(latest.entry, index) ?? 0 };
  if (received.mayHave(node, entry)) return undefined;
  const fact = `${node} had committed up to index ${reported}, but had never received ${entryText(entry)}`;
  return finding('unmatched-commit', fact, [latest.at], index);
}
