// A run in a worker or in the simulator keeps what it is doing in a file, which the waiting process reads at its own pace.

import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { PlanSummary } from '../facts/plan-summary.ts';
import type { Progress } from './progress.ts';
import { RunStatus } from './run-status.ts';

const activityFile = '.activity';

/** Returns what something is doing at the moment, if that is known. */
export type Activity = () => string | undefined;

/** Undefined unless a run is in progress in the directory. */
export function readActivity(directory: string | undefined): string | undefined {
  if (directory === undefined) return undefined;
  try {
    return readFileSync(join(directory, activityFile), 'utf8') || undefined;
  } catch {
    return undefined;
  }
}

export function savingActivity(display: Progress, plan: PlanSummary): Progress {
  const status = new RunStatus(plan, false);
  let file: string | undefined;
  let saved = '';
  const save = (): void => {
    if (file === undefined || status.activity === saved) return;
    saved = status.activity;
    try {
      writeFileSync(file, saved);
    } catch {
      // A run does not depend on its observer.
    }
  };
  return {
    ...display,
    folder(path) {
      file = join(path, activityFile);
      display.folder?.(path);
    },
    stage(name) {
      status.stage = name;
      save();
      display.stage?.(name);
    },
    onWaitFor(what) {
      status.awaited = what;
      save();
      display.onWaitFor?.(what);
    },
    op(op) {
      if (op.process === 'nemesis') {
        status.add(op);
        save();
      }
      display.op?.(op);
    },
    end() {
      if (file !== undefined) rmSync(file, { force: true });
      display.end();
    },
  };
}
