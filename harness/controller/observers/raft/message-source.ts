// What the sources of Raft's messages have in common.

import type { RaftEvent, RaftMessage, RaftRecording } from '../../../../checkers/raft/events.ts';
import type { EventLog } from '../../../run-directory/raft/packing/event-log.ts';
import type { AppendEvidence } from './append-evidence.ts';

/** Counts events and their entries. It bounds the memory and the time of the check. */
export const maxRecordedItems = 2_000_000;

export interface MessageSource {
  readonly name: RaftRecording['source'];
  /** Their times are on the environment's clock. */
  readonly logs: readonly EventLog[];
  readonly appends: AppendEvidence;
  /** Why the recording has ended early, as a clause. */
  readonly cutOffReason: string | undefined;
  /** The events so far, with times counted from `origin`. */
  events(origin: number): Iterable<RaftEvent>;
}

export function entryCount(message: RaftMessage): number {
  return message.type === 'append' ? message.entries.length : 0;
}
