// What faults may see of the Raft messages between the nodes.

import type { RaftRecording, Transfer } from '../../checkers/raft/events.ts';
import type { NodeName } from '../core/environment.ts';
import type { LeaderClaim } from '../core/system.ts';

export interface RaftMessages {
  /** Whether messages can be seen as they are sent, and faults may aim by them. */
  readonly isLive: boolean;
  /** Where messages are read from; undefined if nowhere. */
  findSource(): RaftRecording['source'] | undefined;
  /** The messages that have been seen to leave since the last call. */
  takeSent(): readonly Transfer[];
  /** Which of these nodes lead now. Undefined if the messages cannot tell. */
  leadersAmong(nodes: readonly NodeName[]): readonly LeaderClaim[] | undefined;
}
