// Records in status.jsonl what the adapter's `status` says about each node.

import { systemOfNode } from '../../../core/system-roles.ts';
import type { Timer } from '../../../core/time/clock.ts';
import { readStatusLines, statusWriter } from '../../../run-directory/status-file.ts';
import type { RunningTest } from '../../state/running-test.ts';
import type { Observer } from '../observer.ts';
import { type StatusSampler, sampleStatus } from './sample-status.ts';

export interface StatusObserver extends Observer {
  /** Undefined before the operations, and if the run takes no samples. */
  readonly sampler: () => StatusSampler | undefined;
}

export function observeStatus({ plan, environment, state }: RunningTest, timer: Timer): StatusObserver {
  const { status } = plan.system;
  const { path } = state.directory;
  let sampler: StatusSampler | undefined;
  return {
    sampler: () => sampler,
    beforeOperations({ clock, context }) {
      if (status === undefined || path === undefined) return;
      const report = (error: Error): void => state.problem('status', error);
      sampler = sampleStatus({
        status,
        nodes: environment.nodes.filter(({ name }) => systemOfNode(plan.system, name).status !== undefined),
        clock,
        timer,
        mayPoll: (node) => context.triggers.mayPoll(node),
        write: statusWriter(path, report),
        onAdapterError(error) {
          report(error);
          state.end.forProblem();
        },
      });
    },
    observe: (op) => sampler?.observe(op),
    afterHeal: async () => sampler?.stop(),
    finish: async () =>
      path === undefined ? {} : { recordings: { statusLines: await readStatusLines(path) } },
  };
}
