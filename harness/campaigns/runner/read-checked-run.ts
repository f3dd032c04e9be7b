// Reads a saved run and checks it again, including the observed leaders.

import { checkRecording } from '../../check/check-recording.ts';
import { readWatchedNodes } from '../../check/read-watched-nodes.ts';
import { settings } from '../../plan/settings/settings.ts';
import type { TestRun } from '../../run-directory/finished-run.ts';

export async function readCheckedRun(directory: string, { isOwnRun = false } = {}): Promise<TestRun> {
  const timeMs = settings.checkTimeoutMs.default;
  const memoryBytes = settings.checkMemoryMiB.default * 2 ** 20;
  const run = await checkRecording(
    directory,
    { read: {}, timeMs, memoryBytes, isOwnRun },
    { note: () => {} },
  );
  return { ...run, watched: await readWatchedNodes(run, directory, () => {}) };
}
