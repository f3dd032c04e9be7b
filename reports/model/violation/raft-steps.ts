// The messages that led to the first breach of Raft's rules, in words.

import type { Scene } from '../../../checkers/raft/story.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import { lineOf, type Part } from '../verdict/verdict-parts.ts';

export function raftParts({ watched }: TestRun): Part[] {
  const { breach, scenes = [] } = watched?.raft ?? {};
  if (breach === undefined || scenes.length === 0) return [];
  const lines = scenes.map((scene) => lineOf(`${sceneTime(scene)}: ${scene.from} ${scene.text}`));
  return [{ title: `Raft messages that led to ${breach.rule}`, lines }];
}

export function sceneTime({ time }: Scene): string {
  return time < 0 ? 'During the start' : `${(time / 1e9).toFixed(3)} s`;
}
