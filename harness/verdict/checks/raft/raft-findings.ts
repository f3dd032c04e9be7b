// Checks the recorded messages of Raft, and summarizes them for the run's other checks.

import { liveness } from '../../../../checkers/faults/liveness.ts';
import { activityIn } from '../../../../checkers/raft/activity.ts';
import { activityText } from '../../../../checkers/raft/activity-text.ts';
import { checkRaft, type RaftFindings } from '../../../../checkers/raft/check-raft.ts';
import type { RaftRecording } from '../../../../checkers/raft/events.ts';
import type { StatusLine } from '../../../facts/status-lines.ts';
import { majorityCheck } from '../../names/signatures.ts';
import type { JudgedRun } from '../../record/judged-run.ts';
import { judgeMajority } from '../majority/majority.ts';
import { finalStall } from '../recovery/end-failures.ts';
import { circumstancesOf } from './circumstances.ts';
import { withStaleSenders } from './stale-terms.ts';

export function raftFindingsOf(
  recording: RaftRecording | undefined,
  run: JudgedRun,
  statusLines: readonly StatusLine[] | undefined,
): RaftFindings | undefined {
  if (recording === undefined) return undefined;
  const findings = checkRaft(recording, circumstancesOf(run, statusLines));
  return withStaleSenders(withStalls(findings, recording, run), recording, run);
}

/** What the nodes sent each other during a stall, since very different bugs look the same to clients. */
function withStalls(findings: RaftFindings, recording: RaftRecording, run: JudgedRun): RaftFindings {
  if (findings.messages === 0) return findings;
  const scopes = { [liveness]: finalStall(run), [majorityCheck]: judgeMajority(run).stall };
  const isLegible = run.raftObstacle === undefined && findings.unreadKinds.length === 0;
  const stalls = Object.entries(scopes).flatMap(([check, scope]) => {
    const activity = scope && activityIn(recording, scope);
    const text = activity && activityText({ ...activity, isComplete: activity.isComplete && isLegible });
    return text === undefined ? [] : { check, text };
  });
  return stalls.length === 0 ? findings : { ...findings, stalls };
}
