// Data about nodes in a run directory besides the history, for the reports: leadership claims, and the nodes' logs.
// Files that cannot be read are left out and named.

import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { clockOf } from '../../reports/model/logs/log-times.ts';
import {
  historyBegan,
  LogParts,
  type LogWindow,
  logWindows,
  maxWholeLines,
  wholeRun,
} from '../../reports/model/logs/node-logs.ts';
import { nearerPath } from '../core/nearer-path.ts';
import type { LeaderLine } from '../facts/leader-claims.ts';
import { isSample } from '../facts/status-lines.ts';
import { readExplanation, readMinimized } from '../run-directory/explanation.ts';
import { fileInDirectory } from '../run-directory/file-in-directory.ts';
import type { TestRun } from '../run-directory/finished-run.ts';
import { readLeaders } from '../run-directory/leaders-file.ts';
import { readMarks } from '../run-directory/node-marks.ts';
import { parentPageOf } from '../run-directory/parent-page.ts';
import { readPointOfNoReturn } from '../run-directory/point-of-no-return.ts';
import { readStatusLines } from '../run-directory/status-file.ts';
import type { NodeLog, WatchedNodes } from '../run-directory/watched-nodes.ts';
import { readLogLines } from './read-log-lines.ts';
import { readMessages } from './read-messages.ts';
import { readRaftBreach } from './read-raft-breach.ts';

const maxShortLogBytes = 256 * 1024;

export async function readWatchedNodes(
  run: TestRun,
  directory: string,
  warn: (text: string) => void,
): Promise<WatchedNodes> {
  const leaders = await readLeaders(directory, warn);
  const parent = parentPageOf(directory);
  try {
    const began = historyBegan(run, leaders);
    const messages = began === undefined ? [] : await readMessages(run, directory, began.ms);
    const logs = await readLogs(run, leaders, directory);
    const statuses = (await readStatusLines(directory))?.filter(isSample);
    const raft = await readRaftBreach(run, directory);
    const marks =
      began && (await Promise.all(run.plan.nodes.map((node) => readMarks(directory, node, began.ms))));
    const pointOfNoReturn = await readPointOfNoReturn(directory, warn);
    const explanation = await readExplanation(directory, warn);
    const minimized = await readMinimized(directory, warn);
    return {
      directory: nearerPath(directory),
      leaders,
      logs,
      ...(parent && { parent }),
      ...(minimized && { minimized }),
      ...(explanation && { explanation }),
      ...(statuses && { statuses }),
      ...(raft && { raft }),
      ...(messages.length > 0 && { messages }),
      ...(marks && { marks: marks.flat() }),
      ...(pointOfNoReturn && { pointOfNoReturn }),
    };
  } catch (error) {
    warn(`the node logs cannot be read: ${(error as Error).message}`);
    return { leaders, logs: [], ...(parent && { parent }) };
  }
}

/** Without `windows`, short logs are read in full. Reads line by line, because a log may be larger than memory. */
export async function readLogs(
  run: TestRun,
  leaders: readonly LeaderLine[],
  directory: string,
  windows?: readonly LogWindow[],
): Promise<NodeLog[]> {
  const began = historyBegan(run, leaders);
  if (began === undefined) return [];
  const chosen = windows ?? logWindows(run);
  const maxLines = Math.floor(maxWholeLines / run.plan.nodes.length);
  const logs: NodeLog[] = [];
  for (const node of run.plan.nodes) {
    for (const file of await logFiles(directory, node)) {
      const path = join(directory, file);
      const timing = { clock: clockOf(run, node), beganMs: began.ms };
      const whole =
        windows === undefined
          ? await readShortLog(path, new LogParts({ ...timing, windows: [wholeRun], maxLines }))
          : undefined;
      if (whole !== undefined) {
        logs.push({ node, file, ...whole, isWhole: true });
        continue;
      }
      const parts = new LogParts({ ...timing, windows: chosen });
      if (chosen.length > 0)
        for await (const { text, arrivedMs } of readLogLines(path)) parts.offer(text, arrivedMs);
      logs.push({ node, file, ...parts.end() });
    }
  }
  return logs;
}

/** Undefined as soon as the log has more lines than `parts` takes. */
async function readShortLog(path: string, parts: LogParts): Promise<ReturnType<LogParts['end']> | undefined> {
  if ((await stat(path)).size > maxShortLogBytes) return undefined;
  for await (const { text, arrivedMs } of readLogLines(path)) {
    parts.offer(text, arrivedMs);
    if (parts.hasOverflowed) return undefined;
  }
  return parts.end();
}

/** The log files directly in the node's directory. Subdirectories hold its data. */
async function logFiles(directory: string, node: string): Promise<string[]> {
  const nodeDirectory = await fileInDirectory(directory, join('nodes', node));
  const entries = await readdir(nodeDirectory, { withFileTypes: true }).catch(() => []);
  const names = entries.filter((entry) => entry.isFile() && /\.(?:txt|log)$/.test(entry.name));
  return names.map(({ name }) => `nodes/${node}/${name}`).sort();
}
