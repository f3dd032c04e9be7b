// hashicorp/raft's structs in the paper's names.

import type { RaftRequest } from '../../events.ts';
import type { Label } from '../labels.ts';
import type { JsonObject, Members } from '../members.ts';
import { libraryEntries } from './log-entries.ts';

export type Call = 'AppendEntries' | 'RequestVote' | 'RequestPreVote' | 'InstallSnapshot';

export interface Struct {
  readonly call: Call;
  readonly isReply: boolean;
}

/** Go's encoders promote the fields of the header. The last three are for a line in a message file. */
const common = ['rpcheader', 'protocolversion', 'id', 'addr', 'term', 'to', 'from', 'time'];
const fields = {
  append: [...common, 'leader', 'prevlogentry', 'prevlogterm', 'entries', 'leadercommitindex'],
  appendReply: [...common, 'lastlog', 'success', 'noretrybackoff'],
  vote: [...common, 'candidate', 'lastlogindex', 'lastlogterm', 'leadershiptransfer'],
  voteReply: [...common, 'peers', 'granted'],
  snapshot: [
    ...common,
    'snapshotversion',
    'leader',
    'lastlogindex',
    'lastlogterm',
    'peers',
    'configuration',
    'configurationindex',
    'size',
    'data',
  ],
};
const configurationTypes = [2, 'logaddpeerdeprecated', 3, 'logremovepeerdeprecated', 5, 'logconfiguration'];

/** Undefined also for the reply to a snapshot, which has the paper's names already. */
export function hashicorpStruct(
  members: Members,
  label: Label,
  request: RaftRequest | undefined,
): Struct | undefined {
  const isAppend = members.number('prevlogentry') !== undefined;
  if (!isAppend && !members.hasAny(['rpcheader', 'protocolversion'])) return undefined;
  if (members.hasAny(['snapshotversion', 'configurationindex']) && members.hasOnly(fields.snapshot))
    return { call: 'InstallSnapshot', isReply: false };
  if (!members.number('term')) return undefined;
  const omitsPosition = members.has('rpcheader') && members.has('leader');
  if ((isAppend || omitsPosition) && members.hasOnly(fields.append))
    return { call: 'AppendEntries', isReply: false };
  if (members.has('lastlog') && members.hasOnly(fields.appendReply))
    return { call: 'AppendEntries', isReply: true };
  const isReply = members.has('granted');
  if (!isReply && (!members.has('lastlogindex') || label.isReply || request !== undefined)) return undefined;
  if (!members.hasOnly(isReply ? fields.voteReply : fields.vote) || (label.kind ?? 'vote') !== 'vote')
    return undefined;
  return { call: isPreVote(members, label, request) ? 'RequestPreVote' : 'RequestVote', isReply };
}

function isPreVote(members: Members, label: Label, request: RaftRequest | undefined): boolean {
  if (request?.type === 'vote') return request.isPreVote === true;
  if (label.kind === 'vote') return label.isPreVote;
  // Every version with pre-votes has `Addr`, and only its structs for real votes have these fields.
  if (members.has('granted')) return members.has('addr') && !members.has('peers');
  return members.hasAny(['addr', 'rpcheader']) && !members.hasAny(['candidate', 'leadershiptransfer']);
}

export function fromHashicorp(members: Members, { call, isReply }: Struct): JsonObject {
  return isReply ? replyOf(members, call) : requestOf(members, call);
}

function requestOf(members: Members, call: Call): JsonObject {
  const number = (name: string): number => members.number(name) ?? 0;
  const [term, lastLogIndex, lastLogTerm] = [number('term'), number('lastlogindex'), number('lastlogterm')];
  if (call === 'InstallSnapshot')
    return { term, lastIncludedIndex: lastLogIndex, lastIncludedTerm: lastLogTerm };
  if (call !== 'AppendEntries')
    return { term, lastLogIndex, lastLogTerm, preVote: call === 'RequestPreVote', votersOnly: true };
  return {
    term,
    prevLogIndex: number('prevlogentry'),
    prevLogTerm: number('prevlogterm'),
    entries: libraryEntries(members, configurationTypes),
    leaderCommit: number('leadercommitindex'),
  };
}

function replyOf(members: Members, call: Call): JsonObject {
  const [term, success] = [members.number('term') ?? 0, members.boolean('success') === true];
  if (call === 'AppendEntries') return { term, success, lastLogIndex: members.number('lastlog') ?? 0 };
  if (call === 'InstallSnapshot') return { term, success };
  return { term, voteGranted: members.boolean('granted') === true, preVote: call === 'RequestPreVote' };
}
