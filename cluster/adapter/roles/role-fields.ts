// The adapter interface for systems whose nodes differ.

import type { StoreWithRoles } from '../../../harness/api/adapter-roles.ts';
import type { Store } from '../adapter.ts';

export {
  type StoreRole,
  type StoreWithRoles,
  systemFields,
} from '../../../harness/api/adapter-roles.ts';

export function hasRoles({ roles, compose }: StoreWithRoles): boolean {
  return roles !== undefined || compose !== undefined;
}

/** Functions that talk to a running node. At the top of an adapter, they apply only to the roles that serve clients. */
export const nodeHooks = [
  'join',
  'prepare',
  'afterEveryStart',
  'finishJoin',
  'prepareLeader',
  'isComplete',
  'faults',
  'leads',
  'status',
  'leave',
  'rejoin',
  'finishRejoin',
  'members',
  'transferLeadership',
  'takeSnapshot',
  'logEnd',
  'version',
] as const satisfies readonly (keyof Store)[];
