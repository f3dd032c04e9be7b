// Reads a vote request, an append or a snapshot. Encoders omit zeros, so an absent number is read as zero, and an absent index is marked.

import type { Position, RaftRequest, VoteRequest } from '../events.ts';
import { entriesOf } from './entries.ts';
import type { Kind, Label } from './labels.ts';
import { type Members, preVoteNames } from './members.ts';

const candidateNames = ['candidateid', 'candidate'];
const lastNames = ['lastlogindex', 'lastlogterm'];

export function requestOf(members: Members, term: number | undefined, label: Label): RaftRequest | undefined {
  // Only a pre-vote can have the term 0.
  if (term === undefined)
    return isPreVote(members, label) && !members.hasUnknownMembers(lastNames)
      ? voteOf(members, 0, label)
      : undefined;
  switch (label.kind ?? kindByMembers(members, label)) {
    case 'vote':
      return voteOf(members, term, label);
    case 'append':
      return appendOf(members, term, label);
    case 'snapshot': {
      const last = positionOf(members, 'lastincludedindex', 'lastincludedterm');
      return members.number('lastincludedindex') === undefined ? undefined : { type: 'snapshot', term, last };
    }
    case undefined:
      return undefined;
  }
}

function kindByMembers(members: Members, { isNeutral }: Label): Kind | undefined {
  const namesCandidate = members.hasAny(candidateNames);
  const kinds: Kind[] = [];
  if (members.hasAny(['prevlogindex', 'prevlogterm', 'leadercommit'])) kinds.push('append');
  if (members.has('lastincludedindex')) kinds.push('snapshot');
  // Under another label, the end of a log may be part of a status.
  if (members.has('lastlogterm') && (isNeutral || namesCandidate)) kinds.push('vote');
  if (kinds.length > 0) return kinds.length === 1 ? kinds[0] : undefined;
  // All of its positions may be zero.
  if (!isNeutral || members.hasUnknownMembers()) return undefined;
  if (members.hasAny(['entries', 'leaderid'])) return 'append';
  return namesCandidate ? 'vote' : undefined;
}

function positionOf(members: Members, indexName: string, termName: string): Position {
  return { index: members.number(indexName) ?? 0, term: Math.max(0, members.number(termName) ?? 0) };
}

export function isPreVote(members: Members, label: Label): boolean {
  return label.isPreVote || preVoteNames.some((name) => members.get(name) === true);
}

function voteOf(members: Members, term: number, label: Label): RaftRequest | undefined {
  const showsLog = members.hasAny(lastNames);
  if (!showsLog && !label.asksForVote && !members.hasAny(candidateNames)) return undefined;
  const vote: VoteRequest = {
    type: 'vote',
    term,
    ...(isPreVote(members, label) && { isPreVote: true }),
    ...(members.get('votersonly') === true && { isForVoter: true }),
    ...(label.kind === undefined && !members.hasAny(candidateNames) && { isAnonymous: true }),
  };
  const last = positionOf(members, 'lastlogindex', 'lastlogterm');
  if (members.number('lastlogindex') === undefined) return { ...vote, last, omitsIndex: true };
  // A log with entries has a last term, so the store has another name for it.
  return last.index > 0 && !members.has('lastlogterm') ? vote : { ...vote, last };
}

function appendOf(members: Members, term: number, label: Label): RaftRequest | undefined {
  const content = entriesOf(members);
  if (content === undefined) return undefined;
  const { entries } = content;
  const index =
    members.number('leadercommit') ?? members.number('leadercommitindex') ?? members.number('commitindex');
  const commit = index !== undefined && { commit: index };
  if (!isFromLeader(members, label, entries.length > 0)) {
    const isHeartbeat =
      (label.endsWithCall || label.isNeutral) && entries.length === 0 && !members.hasUnknownMembers();
    return isHeartbeat ? { type: 'heartbeat', term, ...commit } : undefined;
  }

  const prev = positionOf(members, 'prevlogindex', 'prevlogterm');
  if (members.number('prevlogindex') !== undefined)
    return { type: 'append', term, prev, ...content, ...commit };
  if (members.hasOwn('prevlogindex')) return { type: 'append', term, ...content, ...commit };
  return { type: 'append', term, prev, omitsIndex: true, ...content, ...commit };
}

/** A reply may repeat the position of its request, a follower may forward entries, and any node may send a heartbeat. */
function isFromLeader(members: Members, label: Label, hasEntries: boolean): boolean {
  if (members.has('leadercommit') && (hasEntries || !label.isHeartbeat)) return true;
  if (members.hasOwn('prevlogindex') && members.hasAny(['entries', 'logentries', 'leaderid'])) return true;
  if (members.has('prevlogterm')) return hasEntries || label.endsWithCall || label.isNeutral;
  // Its position and its commit index may be omitted zeros.
  if (hasEntries) return label.isAppendEntries || label.isNeutral;
  return (
    label.isAppendEntries &&
    members.has('leaderid') &&
    !members.hasUnknownMembers() &&
    !members.hasAny(['key', 'value'])
  );
}
