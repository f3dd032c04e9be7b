// The adapter interface for systems whose nodes differ.

import type { StoreWithRoles } from '../../../harness/api/adapter-roles.ts';
import type { Store } from '../adapter.ts';

export {
  restartPolicies,
  type StoreRole,
  type StoreWithRoles,
  systemFields,
} from '../../../harness/api/adapter-roles.ts';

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

/** Older adapters may use these names for their own state, so a field counts only if the adapter cannot work without it. */
export function hasRoles(adapter: unknown): adapter is StoreWithRoles {
  const { roles, compose, clients, start } = Object(adapter) as Readonly<Record<string, unknown>>;
  const namesClients = clients !== undefined && [clients].flat().some((each) => typeof each === 'string');
  return (roles !== undefined || compose !== undefined) && (start === undefined || namesClients);
}

/** For an adapter that `hasRoles` rejects, although a field looks like a declaration and not like its own state. */
export function ignoredRoleWarnings(adapter: Pick<Store, 'name'>): readonly string[] {
  const { roles, compose } = Object(adapter) as Readonly<Record<string, unknown>>;
  const subject = `the adapter ${adapter.name} has`;
  if ([compose].flat().some((file) => typeof file === 'string'))
    return [
      `${subject} start and no clients, so compose is ignored; remove start, and add a field such as clients: 'app:8080'`,
    ];
  const [role] = Object.entries(Object(roles)).find(([, fields]) => typeof fields === 'object') ?? [];
  if (role === undefined) return [];
  return [
    `${subject} no clients, so its roles are ignored and all nodes run the same start; name the role that clients connect to, as in clients: '${role}'`,
  ];
}
