// What a system does unless it says otherwise: its nodes are independent servers without a restart policy.

import type { SystemDefaults } from './system.ts';

export const systemDefaults: SystemDefaults = {
  adopt: () => {},
  checkHealth: async () => ({ isHealthy: true, detail: 'it is running' }),
  commandWords: () => [],
  definitionWarnings: [],
  dependenciesOf: () => [],
  faults: {},
  hasCompleted: () => false,
  listsOutage: () => false,
  markCompleted: () => {},
  maxRestarts: () => undefined,
  mayComplete: () => false,
  restartsAfter: () => false,
  versions: async () => ({}),
  warnings: async () => [],
};
