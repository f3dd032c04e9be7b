// The worker process that checks one of many files for each task.

import { serveTasks } from '../core/workers/serve-tasks.ts';
import { judgeFile } from './judge-file.ts';
import type { JudgeOptions } from './judge-options.ts';

export interface CheckTask {
  readonly path: string;
  readonly options: JudgeOptions;
  readonly json: boolean;
}

/** Polled during the search, which blocks the event loop. */
const parent = process.ppid;
const isOrphaned = (): boolean => process.ppid !== parent;

serveTasks(({ path, options, json }: CheckTask) => judgeFile(path, options, json, isOrphaned));
