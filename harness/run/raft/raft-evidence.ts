// What a checked run hands to its report, so that the report need not check or read Raft's messages again.

import type { RaftFindings } from '../../../checkers/raft/check-raft.ts';
import type { RaftRecording } from '../../../checkers/raft/events.ts';
import type { Breach } from '../../../checkers/raft/rule-names.ts';

export interface RaftEvidence {
  readonly breaches: readonly Breach[];
  /** Undefined if another process has checked the messages. */
  readonly recording: RaftRecording | undefined;
}

/** A run without a breach does not hold on to its messages. */
export function raftEvidenceOf(
  findings: RaftFindings | undefined,
  recording: RaftRecording | undefined,
): { readonly raftEvidence?: RaftEvidence } {
  const breaches = findings?.breaches ?? [];
  return breaches.length === 0 ? {} : { raftEvidence: { breaches, recording } };
}
