// The worker process that checks one of many files for each task.

import { serveTasks } from '../core/workers/serve-tasks.ts';
import { checkFile } from './check-file.ts';
import type { CheckFileOptions } from './check-file-options.ts';

export interface CheckTask {
  readonly path: string;
  readonly options: CheckFileOptions;
  readonly json: boolean;
}

/** Polled during the search, which blocks the event loop. */
const parent = process.ppid;
const isOrphaned = (): boolean => process.ppid !== parent;

serveTasks(({ path, options, json }: CheckTask) => checkFile(path, options, json, isOrphaned));
