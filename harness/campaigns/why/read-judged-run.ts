// A run from its folder, judged again, with the leaders that were seen.

import { judgeRecording } from '../../check/judge-recording.ts';
import { readWatchedNodes } from '../../check/read-watched-nodes.ts';
import { durationMs } from '../../plan/duration.ts';
import { checkOptions } from '../../plan/test-options.ts';
import type { TestRun } from '../../run/finished-run.ts';

export async function readJudgedRun(folder: string): Promise<TestRun> {
  const timeMs = durationMs('time-budget', checkOptions['time-budget'].default);
  const memoryBytes = checkOptions['memory-budget'].default * 2 ** 20;
  const run = await judgeRecording(folder, { read: {}, timeMs, memoryBytes }, { note: () => {} });
  return { ...run, watched: await readWatchedNodes(run, folder, () => {}) };
}
