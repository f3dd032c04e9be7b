// Keeps the nodes' logs with the times at which they grew, and searches them for the lines that the adapter forbids.

import { catchUpWaitMs } from '../../../core/catch-up-wait.ts';
import { simulatesInProcess } from '../../../core/environment-traits.ts';
import { forbiddenPatterns } from '../../../core/system-roles.ts';
import { logMarks } from '../../../nemesis/files/log-marks.ts';
import { findAllForbiddenLines } from '../../../run-directory/forbidden-lines.ts';
import { keepLogs } from '../../../run-directory/keep-files.ts';
import type { RunningTest } from '../../state/running-test.ts';
import { findSaveDirectory, type Observer } from '../observer.ts';
import type { SlowingTimer } from '../slowing-timer.ts';
import { watchLogs } from './watch-logs.ts';

export function observeLogs(test: RunningTest, slowing: SlowingTimer | undefined): Observer {
  const { plan, environment, state } = test;
  const arrivals = watchArrivals(test, slowing);
  return {
    async afterStop() {
      arrivals?.[Symbol.dispose]();
      const directory = findSaveDirectory(test);
      if (directory === undefined) return;
      const unread = await keepLogs(plan.system, environment.nodes, directory, (text) =>
        state.observer.note?.(text),
      );
      if (unread.length > 0) state.seen.unreadLogs = unread;
    },
    async finish() {
      const patterns = forbiddenPatterns(plan.system, plan.summary.nodes);
      const { path } = state.directory;
      if (patterns.size === 0 || path === undefined) return {};
      return { facts: await findAllForbiddenLines(path, patterns, logMarks(state.history())) };
    },
  };
}

function watchArrivals(
  { plan, environment }: RunningTest,
  slowing: SlowingTimer | undefined,
): Disposable | undefined {
  // The built-in simulator's log lines already have timestamps.
  if (simulatesInProcess(plan.environment)) return undefined;
  const regularWaitMs = catchUpWaitMs(plan.finalMs) + (plan.workload.recheck?.quietTimeMs ?? 0);
  const logFiles = environment.nodes.flatMap((node) => node.logFiles);
  return watchLogs(logFiles, (ms) => slowing?.pauseMs(ms, regularWaitMs) ?? ms);
}
