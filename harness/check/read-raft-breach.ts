// The first breach of Raft's rules in a run, with the scenes that its report draws.

import { scenesOf } from '../../checkers/raft/story.ts';
import { isHeldToRaft } from '../facts/raft-roles.ts';
import type { TestRun } from '../run-directory/finished-run.ts';
import { readRaftRecording } from '../run-directory/raft/recording-file.ts';
import type { WatchedNodes } from '../run-directory/watched-nodes.ts';
import { listPowerLosses } from '../verdict/details.ts';
import { raftCheck } from '../verdict/names.ts';

/** Undefined unless the run's result has a breach, as a violation or in a store that does not declare Raft. */
export async function readRaftBreach(
  { plan, history, result, raftEvidence }: TestRun,
  directory: string,
): Promise<WatchedNodes['raft']> {
  const violated = result.parts?.[raftCheck]?.violations?.[0]?.name;
  const breach = raftEvidence?.findings.breaches.find(({ rule }) => !isHeldToRaft(plan) || rule === violated);
  if (breach === undefined) return undefined;
  const recording = raftEvidence?.recording ?? (await readRaftRecording(directory));
  return recording && { breach, scenes: scenesOf(recording, breach, listPowerLosses(history)) };
}
