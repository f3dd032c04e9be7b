// Looks at the nodes' data directories at the end of a run: notes the empty ones, and keeps those of the nodes that crashed.

import type { NodeName } from '../../core/environment.ts';
import { findNodesWithoutFiles } from '../../run-directory/empty-data.ts';
import { keepCrashedData } from '../../run-directory/keep-files.ts';
import { killingFaults } from '../../verdict/live.ts';
import type { RunningTest } from '../state/running-test.ts';
import { findSaveDirectory, type Observer } from './observer.ts';

export function observeData(test: RunningTest): Observer {
  const { environment, state } = test;
  return {
    async afterStop() {
      const directory = findSaveDirectory(test);
      if (directory === undefined) return;
      const empty = await findEmptyNodes(test);
      if (empty.length > 0) state.seen.nodesWithoutFiles = empty;
      const { crashes } = state;
      const crashed = environment.nodes.filter(({ name }) => crashes.some(({ node }) => node === name));
      await keepCrashedData(crashed, directory, (text) => state.observer.note?.(text));
    },
  };
}

async function findEmptyNodes({ plan, environment, state }: RunningTest): Promise<readonly NodeName[]> {
  const { summary, system } = plan;
  if (killingFaults(summary).length === 0 || summary.isAttached || system.isBuiltIn || state.end.isCutOff)
    return [];
  const isSimulated = plan.environment.simulatesController === true;
  return findNodesWithoutFiles(environment.nodes, isSimulated, system.configurationFiles?.() ?? []);
}
