// Adds to a stall what the nodes sent each other during it, since very different bugs look the same to clients.

import { liveness } from '../../../checkers/faults/liveness.ts';
import { activityIn } from '../../../checkers/raft/activity.ts';
import { activityText } from '../../../checkers/raft/activity-text.ts';
import type { RaftFindings } from '../../../checkers/raft/check-raft.ts';
import type { RaftRecording } from '../../../checkers/raft/events.ts';
import type { JudgedRun } from '../excuses/excuse.ts';
import type { Judgement } from '../judgement.ts';
import { majorityCheck } from '../signatures.ts';
import { finalStall } from './end-failures.ts';
import { judgeMajority } from './judge-majority.ts';

export function withStalls(findings: RaftFindings, recording: RaftRecording, run: JudgedRun): RaftFindings {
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

/** The clause comes last, so that the headline stays the same. */
export function withActivity(judgement: Judgement, findings: RaftFindings | undefined): Judgement {
  const { name, result, items } = judgement;
  const stall = findings?.stalls?.find(({ check }) => check === name);
  if (stall === undefined || result.validity !== 'invalid') return judgement;
  const sentence = `${result.summary}; ${stall.text}`;
  const violations = result.violations?.map((violation) => ({ ...violation, sentence }));
  return {
    ...judgement,
    result: { ...result, summary: sentence, ...(violations && { violations }) },
    items: items.map((item) => ({ ...item, detail: sentence })),
  };
}
