// The first breach of Raft's rules in a run, with the scenes that its report draws.

import { scenesOf } from '../../checkers/raft/story.ts';
import type { TestRun } from '../run/finished-run.ts';
import type { WatchedNodes } from '../run/observers/watched-nodes.ts';
import { isHeldToRaft } from '../run/raft/raft-roles.ts';
import { readRaftRecording } from '../run/raft/recording-file.ts';
import { raftCheck } from '../run/verdict/signatures.ts';

/** Undefined unless the run's result has a breach, as a violation or as a warning. */
export async function readRaftBreach(
  { plan, result, raftEvidence }: TestRun,
  directory: string,
): Promise<WatchedNodes['raft']> {
  const violated = result.parts?.[raftCheck]?.violations?.[0]?.name;
  const breach = raftEvidence?.findings.breaches.find(({ rule }) => !isHeldToRaft(plan) || rule === violated);
  if (breach === undefined) return undefined;
  const recording = raftEvidence?.recording ?? (await readRaftRecording(directory));
  return recording && { breach, scenes: scenesOf(recording, breach) };
}
