// etcd/raft's `raftpb.Message` in the paper's names. The library has no transport, so each store encodes the struct in its own way.

import { isJsonObject } from '../../../json.ts';
import { type JsonObject, Members } from '../members.ts';
import { libraryEntries } from './log-entries.ts';

/** The types that travel between nodes. */
export const types = {
  MsgProp: 2,
  MsgApp: 3,
  MsgAppResp: 4,
  MsgVote: 5,
  MsgVoteResp: 6,
  MsgSnap: 7,
  MsgHeartbeat: 8,
  MsgHeartbeatResp: 9,
  MsgTransferLeader: 13,
  MsgTimeoutNow: 14,
  MsgReadIndex: 15,
  MsgReadIndexResp: 16,
  MsgPreVote: 17,
  MsgPreVoteResp: 18,
  MsgForgetLeader: 23,
};
const typeNumbers = new Map<unknown, number>(
  Object.entries(types).flatMap(([name, number]): [unknown, number][] => [
    [name, number],
    [number, number],
  ]),
);
/** `time` is for a line in a message file. */
const fields = [
  'type',
  'to',
  'from',
  'term',
  'logterm',
  'index',
  'entries',
  'commit',
  'vote',
  'snapshot',
  'reject',
  'rejecthint',
  'context',
  'responses',
  'xxxunrecognized',
  'xxxnounkeyedliteral',
  'xxxsizecache',
  'time',
];
const configurationTypes = [1, 'entryconfchange', 2, 'entryconfchangev'];

/** Whether it is the struct with its zeros, as `encoding/json` and gob show it. */
export function isWholeRaftpb(members: Members): boolean {
  return members.hasOwn('rejecthint') && members.hasOwn('logterm') && fitsRaftpb(members);
}

function fitsRaftpb(members: Members): boolean {
  return typeNumbers.has(members.get('type')) && members.hasOnly(fields);
}

interface Likeness {
  /** It is the struct with its zeros. */
  readonly isWhole: boolean;
  /** The library could have sent it. */
  readonly fits: boolean;
}

/**
 * Without its zeros, a vote is only `{type: 6, to, from, term}`, which may mean anything in another store. So such messages count
 * only if the run began as the library begins, and while all messages with a type, a sender and a term fit the struct.
 */
export class RaftpbEvidence {
  #isRaftpb: boolean | undefined;

  get isEstablished(): boolean {
    return this.#isRaftpb === true;
  }

  /** Must get the messages in order. Without `likeness`, the names of the members decide. */
  accepts(members: Members, likeness?: Likeness): boolean {
    if (likeness?.isWhole ?? isWholeRaftpb(members)) {
      this.#isRaftpb = true;
      return true;
    }
    if (this.#isRaftpb === false || !members.hasOwn('type') || !members.hasOwn('from')) return false;
    const fits = likeness?.fits ?? fitsRaftpb(members);
    if (members.hasOwn('term')) this.#isRaftpb = fits && (this.#isRaftpb ?? mayBeFirst(members));
    return fits && this.isEstablished;
  }

  ruleOut(): void {
    this.#isRaftpb = false;
  }
}

/** A candidate speaks first, or a leader that has founded the cluster. */
function mayBeFirst(members: Members): boolean {
  const type = typeNumbers.get(members.get('type'));
  if (type === types.MsgApp) return members.hasOwn('logterm') && members.hasOwn('commit');
  return type === types.MsgVote || type === types.MsgPreVote || type === types.MsgHeartbeat;
}

/** Undefined for the messages that say nothing about a log or a vote, such as proposals, reads and heartbeats. */
export function fromRaftpb(members: Members): JsonObject | undefined {
  const type = typeNumbers.get(members.get('type'));
  const number = (name: string): number => members.number(name) ?? 0;
  const [term, logTerm, index] = [number('term'), number('logterm'), number('index')];
  const isRejected = members.boolean('reject') === true;
  switch (type) {
    case types.MsgApp: {
      const entries = libraryEntries(members, configurationTypes);
      return { term, prevLogIndex: index, prevLogTerm: logTerm, entries, leaderCommit: number('commit') };
    }
    case types.MsgAppResp:
      if (isRejected) return { term, success: false, prevLogIndex: index };
      // Without an index it only tells a deposed leader the term, and may answer a heartbeat.
      return index === 0 ? undefined : { term, success: true, matchIndex: index };
    case types.MsgVote:
    case types.MsgPreVote:
      return {
        type: 'RequestVote',
        term,
        lastLogIndex: index,
        lastLogTerm: logTerm,
        preVote: type === types.MsgPreVote,
        votersOnly: true,
      };
    case types.MsgVoteResp:
    case types.MsgPreVoteResp:
      return { term, voteGranted: !isRejected, preVote: type === types.MsgPreVoteResp };
    case types.MsgSnap: {
      const metadata = structIn(structIn(members, 'snapshot'), 'metadata');
      return {
        term,
        lastIncludedIndex: metadata.number('index') ?? null,
        lastIncludedTerm: metadata.number('term') ?? 0,
      };
    }
    case undefined:
    default:
      return undefined;
  }
}

function structIn(members: Members, name: string): Members {
  const value = members.get(name);
  return new Members('').with(isJsonObject(value) ? value : {});
}
