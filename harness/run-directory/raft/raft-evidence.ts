// What a checked run hands to its report, so that the report need not check or read Raft's messages again.

import type { RaftFindings } from '../../../checkers/raft/check-raft.ts';
import type { RaftRecording } from '../../../checkers/raft/events.ts';
import { type MappingHint, mappingHint } from '../../../checkers/raft/reading/mapping-hint.ts';

export interface RaftEvidence {
  readonly findings: RaftFindings;
  /** How to map the messages that were not understood. */
  readonly hint: MappingHint;
  /** Undefined if no rule was broken, or if another process has checked the messages. */
  readonly recording: RaftRecording | undefined;
}

/** A run without a breach does not hold on to its messages. */
export function raftEvidenceOf(
  findings: RaftFindings | undefined,
  recording: RaftRecording | undefined,
): { readonly raftEvidence?: RaftEvidence } {
  if (findings === undefined) return {};
  return {
    raftEvidence: {
      findings,
      hint: mappingHint(findings.unreadExamples),
      recording: findings.breaches.length > 0 ? recording : undefined,
    },
  };
}
