// The first breach of Raft's rules in a run, with the scenes that its report draws.

import { checkRaft } from '../../checkers/raft/check-raft.ts';
import { scenesOf } from '../../checkers/raft/story.ts';
import type { TestRun } from '../run/finished-run.ts';
import type { WatchedNodes } from '../run/observers/watched-nodes.ts';
import { circumstancesOf } from '../run/raft/circumstances.ts';
import { readRaftRecording } from '../run/raft/recording-file.ts';
import type { StatusLine } from '../run/status/status-file.ts';
import { judgedRun } from '../run/verdict/check-run.ts';
import { undeclaredRaft } from '../run/verdict/listed-excuses.ts';
import { raftCheck } from '../run/verdict/signatures.ts';

/** Undefined unless the run's result has a breach, as a violation or as a warning. */
export async function readRaftBreach(
  { plan, history, result }: TestRun,
  directory: string,
  statusLines: readonly StatusLine[] | undefined,
): Promise<WatchedNodes['raft']> {
  const violations = result.parts?.[raftCheck]?.violations;
  const hasWarning = result.excused?.some(({ excuse }) => excuse === undeclaredRaft.id) === true;
  const recording = violations !== undefined || hasWarning ? await readRaftRecording(directory) : undefined;
  if (recording === undefined) return undefined;
  const { breaches } = checkRaft(
    recording,
    circumstancesOf(judgedRun(plan, history, { exits: [] }, false), statusLines),
  );
  const breach = breaches.find(({ rule }) => rule === (violations?.[0]?.name ?? rule));
  return breach && { breach, scenes: scenesOf(recording, breach) };
}
