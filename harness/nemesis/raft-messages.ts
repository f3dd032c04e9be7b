// What faults may see of the Raft messages between the nodes.

import type { Transfer } from '../../checkers/raft/events.ts';
import type { NodeName } from '../core/environment.ts';
import type { LeaderClaim } from '../core/system.ts';

/** A fault that waits for a message sees it this much later at most. */
export const awaitIntervalMs = 4;

/** Resolves to undefined at the timeout. Each call goes on where the last one has stopped. */
export type AwaitMessage = (
  isWanted: (sent: Transfer) => boolean,
  timeoutMs: number,
) => Promise<Transfer | undefined>;

export interface RaftMessages {
  /** Whether messages can be seen as they are sent, and faults may aim by them. */
  readonly isLive: boolean;
  /** Follows the messages that nodes send from now on. */
  follow(signal: AbortSignal): AwaitMessage;
  /** Which of these nodes lead now. Undefined if the messages cannot tell. */
  leadersAmong(nodes: readonly NodeName[]): readonly LeaderClaim[] | undefined;
}

/** For a run in which no fault can wait for a message. */
export const noRaftMessages: Pick<RaftMessages, 'isLive' | 'follow'> = {
  isLive: false,
  follow: () => async () => undefined,
};
