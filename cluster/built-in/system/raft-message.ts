// The register's frames in the names of the Raft paper, so that they are checked like any store's messages.

import type { Json } from '../../../checkers/json.ts';
import type { RoleSystem } from '../../../harness/core/system.ts';
import type { Message } from '../raft/messages.ts';
import type { PeerFrame } from '../server/peers/peer-frame.ts';

/** Unlike `{}`, a bare type also says that the frame holds no snapshot. */
const other = { type: 'other' };

/** Each Raft group has connections of its own, and only their first frame names it. */
export function frameReader(isSharded: boolean): NonNullable<RoleSystem['raftMessage']> {
  const groups = new Map<number | undefined, string>();
  return (json, _, channel) => {
    const frame = json as PeerFrame;
    if (frame.kind === 'hello' && isSharded) groups.set(channel, frame.cluster.replace(/.* /, ''));
    const message = frame.kind === 'raft' ? inPaperNames(frame.message) : undefined;
    if (message === undefined) return other;
    return isSharded ? { ...message, group: groups.get(channel) } : message;
  };
}

function inPaperNames(message: Message): Record<string, Json> | undefined {
  const { term } = message;
  switch (message.kind) {
    case 'request-vote':
      return { type: 'RequestVote', term, lastLogIndex: message.lastIndex, lastLogTerm: message.lastTerm };
    case 'vote':
      return { term, voteGranted: message.granted };
    case 'append':
      return {
        term,
        prevLogIndex: message.prevIndex,
        prevLogTerm: message.prevTerm,
        entries: message.entries.map((entry) =>
          entry.membership === undefined
            ? { term: entry.term, hash: entry.data }
            : { term: entry.term, type: 'configuration' },
        ),
        leaderCommit: message.commit,
      };
    case 'appended':
      return { term, success: true, matchIndex: message.match };
    case 'refused': {
      if (message.round === 0) return { term, success: false };
      const { prevIndex, firstIndex, conflictTerm = -1 } = message;
      return { term, success: false, prevLogIndex: prevIndex, conflictIndex: firstIndex, conflictTerm };
    }
    case 'install':
      return { term, lastIncludedIndex: message.mark.index, lastIncludedTerm: message.mark.term };
    case 'installed':
      return { term, success: message.done, ...(message.done && { matchIndex: message.index }) };
    case 'pre-vote':
    case 'pre-voted':
    case 'timeout-now':
    case 'ask-read':
    case 'read-at':
      return undefined;
  }
}
