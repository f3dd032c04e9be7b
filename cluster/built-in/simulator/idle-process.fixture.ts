// For tests whose store lives in the test's own memory. Its nodes still need a process, since a run checks that each is up at the end.

import type { EnvironmentProvider, Node } from '../../../harness/core/environment.ts';
import { defaultExecutables, simEnvironment } from './simulated-environment.ts';

export function simWithIdleProcess(seed: number): EnvironmentProvider {
  return simEnvironment({ seed, programs: { ...defaultExecutables, idle: () => async () => {} } });
}

/** The members of a system whose nodes run that process. */
export const idleNodes = {
  start: (node: Pick<Node, 'start'>) => node.start({ argv: ['simulated', 'idle'] }),
  awaitReady: async () => {},
  checkHealth: async () => ({ isHealthy: true, detail: 'it is running' }),
  warnings: async () => [],
};
