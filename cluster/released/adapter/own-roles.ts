// Guesses whether `roles` and `compose` are fields or the adapter's own members.

import type { Store } from '../../adapter/adapter.ts';
import { isRecord } from '../../adapter/field-shapes.ts';

type NamedRole = [name: string, fields: Readonly<Record<string, unknown>>];

/** Leaves out a role that is not an object, which `validateRoles` refuses. */
export function declaredRoles(adapter: object): readonly NamedRole[] {
  const roles: unknown = Reflect.get(adapter, 'roles');
  if (!hasRoles(adapter) || !isRecord(roles)) return [];
  return Object.entries(roles).filter((entry): entry is NamedRole => isRecord(entry[1]));
}

/** Older adapters may use these names for their own state, so a field counts only if the adapter cannot work without it. */
export function hasRoles(adapter: object): boolean {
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
