// The members that a spelling reveals of each message, under the names in the manual.

import type { Json } from '../../../../../checkers/json.ts';
import { bootstrapEntry, type Entry } from '../raft/log.ts';
import type { FollowerReply, Packet } from '../raft/messages.ts';
import type { MemberMention, PrivateMark, Spelling } from './spellings.ts';

export type Members = Readonly<Record<string, Json | undefined>>;

export function membersOf(packet: Packet, spelling: Spelling): Members {
  const members = { term: packet.message.term, ...ownMembers(packet, spelling) };
  return spelling.zeros === 'one-struct' ? Object.assign(emptyStruct(spelling), members) : members;
}

const privateMembers: Record<PrivateMark, (isPreVote: boolean) => Members> = {
  flag: (isPreVote) => (isPreVote ? { dryRun: true } : {}),
  number: (isPreVote) => ({ round: isPreVote ? 0 : 1 }),
  word: (isPreVote) => ({ stage: isPreVote ? 'probe' : 'binding' }),
};

function ownMembers({ from, message }: Packet, spelling: Spelling): Members {
  const { privateMark } = spelling;
  const preVoteMark = spelling.preVoteMark === 'member' && privateMark === undefined && { preVote: true };
  switch (message.type) {
    case 'vote':
      return {
        candidateId: from,
        ...(message.votersOnly && { votersOnly: true }),
        lastLogIndex: message.last.index,
        lastLogTerm: message.last.term,
        ...(message.isPreVote && preVoteMark),
        ...(privateMark && privateMembers[privateMark](message.isPreVote)),
      };
    case 'vote-reply':
      return {
        voteGranted: message.granted,
        ...(message.request.isPreVote && preVoteMark),
        ...(spelling.hasVoterLog && { lastLogIndex: message.last.index, lastLogTerm: message.last.term }),
      };
    case 'append':
      return {
        leaderId: from,
        prevLogIndex: message.prev.index,
        prevLogTerm: message.prev.term,
        entries: message.entries.map((entry) => entryMembers(entry, spelling)),
        leaderCommit: message.commit,
      };
    case 'heartbeat':
      return { leaderId: from, leaderCommit: message.commit };
    case 'snapshot':
      return {
        leaderId: message.leader,
        lastIncludedIndex: message.last.index,
        lastIncludedTerm: message.last.term,
        offset: message.chunk === 'last' ? 4096 : 0,
        data: 'c3RhdGU=',
        done: message.chunk !== 'first',
      };
    case 'follower-reply':
      return replyMembers(message, spelling);
    case 'delegation':
      return { target: message.target };
  }
}

function entryMembers(entry: Entry, { memberMention }: Spelling): Json {
  const isConfiguration = entry === bootstrapEntry || entry.members !== undefined;
  const { term, command } = entry;
  if (memberMention !== undefined)
    return { term, command, ...mentions[memberMention](entry, isConfiguration) };
  return { term, command, ...(isConfiguration && { type: 'configuration' }) };
}

const mentions: Record<MemberMention, (entry: Entry, isConfiguration: boolean) => Record<string, Json>> = {
  'leader-id': ({ term }, isConfiguration) => ({
    memberId: `n${1 + (term % 3)}`,
    ...(isConfiguration && { type: 'config' }),
  }),
  'proposer-id': ({ index }, isConfiguration) => ({
    memberId: `n${1 + (index % 3)}`,
    ...(isConfiguration && { type: 'config' }),
  }),
  'id-in-changes': (_, isConfiguration) => (isConfiguration ? { memberId: 'n1' } : {}),
  list: (entry) => ({ members: [{ names: membersAt(entry) }] }),
};

function membersAt(entry: Entry | undefined): string {
  if (entry === undefined) return 'as founded';
  return entry.command === 'change' ? JSON.stringify(entry.members) : membersAt(entry.previous);
}

function replyMembers(reply: FollowerReply, spelling: Spelling): Members {
  const { success, matchIndex, request } = reply;
  return {
    success,
    ...(spelling.hasMatchIndex && matchIndex !== undefined && { matchIndex }),
    ...(spelling.hasCommitIndex && { commitIndex: reply.commit }),
    ...(spelling.echoesPrev &&
      request.type === 'append' && { prevLogIndex: request.prev.index, count: request.entries.length }),
    ...hintMembers(reply, spelling),
  };
}

function hintMembers(reply: FollowerReply, { hint, hasMatchIndex }: Spelling): Members {
  const { success, conflictIndex, conflictTerm, request } = reply;
  if (hint === 'last-index-always' || (hint === 'last-index' && !success))
    return { lastLogIndex: reply.lastIndex };
  if (hint === 'none' || conflictIndex === undefined || request.type !== 'append') return {};
  if (hint === 'conflict-term') return { conflictIndex, conflictTerm: conflictTerm ?? 0 };
  if (hint === 'after-commit' && conflictTerm !== undefined) return { conflictIndex: reply.commit + 1 };
  if (hint === 'refused-index' && hasMatchIndex) return { conflictIndex, matchIndex: request.prev.index };
  return { conflictIndex };
}

function emptyStruct({ hasMatchIndex, hasCommitIndex, hint, preVoteMark }: Spelling): Members {
  return {
    candidateId: '',
    lastLogIndex: 0,
    lastLogTerm: 0,
    voteGranted: false,
    leaderId: '',
    prevLogIndex: 0,
    prevLogTerm: 0,
    entries: null,
    leaderCommit: 0,
    lastIncludedIndex: 0,
    lastIncludedTerm: 0,
    success: false,
    preVote: preVoteMark === 'member' ? false : undefined,
    matchIndex: hasMatchIndex ? 0 : undefined,
    commitIndex: hasCommitIndex ? 0 : undefined,
    conflictIndex: hint === 'none' || hint.startsWith('last-index') ? undefined : 0,
    conflictTerm: hint === 'conflict-term' ? 0 : undefined,
  };
}
