// The messages that prove a breach of Raft's rules. They show it better than the nodes' logs do.

import { scenesOf } from '../../../../checkers/raft/story.ts';
import { sceneTime } from '../../../../reports/model/violation/raft-steps.ts';
import type { LogExcerpt } from '../../../run-directory/explanation.ts';
import type { TestRun } from '../../../run-directory/finished-run.ts';
import { readRaftRecording } from '../../../run-directory/raft/recording-file.ts';
import { listPowerLosses } from '../../../verdict/details.ts';
import { raftCheck, signatureIn } from '../../../verdict/names.ts';

/** Undefined unless the run's messages show a breach with this signature. */
export async function raftMessages(
  { history, raftEvidence }: TestRun,
  signature: string,
  directory: string,
): Promise<LogExcerpt | undefined> {
  const breach = raftEvidence?.findings.breaches.find(
    ({ rule }) => signatureIn(raftCheck, rule) === signature,
  );
  if (breach === undefined) return undefined;
  const recording = raftEvidence?.recording ?? (await readRaftRecording(directory));
  const scenes = recording === undefined ? [] : scenesOf(recording, breach, listPowerLosses(history));
  // The report and `explain` also have the elections before them.
  const lines = scenes
    .filter(({ isContext }) => !isContext)
    .map((scene) => `${sceneTime(scene)}: ${scene.from} ${scene.text}`);
  return lines.length === 0 ? undefined : { title: `Raft messages that led to ${breach.rule}`, lines };
}
