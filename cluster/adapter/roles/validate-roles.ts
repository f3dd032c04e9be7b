// Validates the fields `roles`, `compose` and `clients`. Each role's other fields are validated like any adapter's.

import { ifOwnAdvice, ownAdvice } from '../own-advice.ts';
import { hasRoles, type StoreWithRoles } from './role-fields.ts';

type Fields = Readonly<Record<string, unknown>>;

const maxCount = 15;
/** The Compose file says how its services start. */
const startFields = ['start', 'image', 'dockerfile', 'context', 'packages', 'files', 'count'];

/** A clause without its subject, or `undefined` if the fields are valid. */
export function findLayoutError(adapter: StoreWithRoles): string | undefined {
  const { roles = {}, compose, clients } = adapter as unknown as Fields;
  if (!hasRoles(adapter))
    return clients === undefined
      ? undefined
      : `has clients, which needs roles or compose. ${ifOwnAdvice(adapter, 'clients')}`;
  if (compose !== undefined && !isStrings([compose].flat()))
    return `has an invalid compose; expected a path, such as './docker-compose.yml'. ${ifOwnAdvice(adapter, 'compose')}`;
  if (clients !== undefined && !isStrings([clients].flat()))
    return `has invalid clients; expected ${compose === undefined ? "a role, such as 'app'" : "a service and its port, such as 'app:8080'"}. ${ifOwnAdvice(adapter, 'clients')}`;
  if (!isObject(roles) || (compose === undefined && Object.keys(roles).length === 0))
    return `has invalid roles; expected an object such as { db: { start }, app: { count: 2, start } }. ${ifOwnAdvice(adapter, 'roles')}`;
  const clash =
    compose === undefined ? undefined : startFields.find((field) => Object(adapter)[field] !== undefined);
  if (clash !== undefined)
    return `has both compose and ${clash}; remove ${clash}, since the Compose file says how nodes start`;
  for (const [name, role] of Object.entries(roles)) {
    const problem = findRoleError(name, role, adapter);
    if (problem !== undefined) return `has a role ${name} ${problem}`;
  }
  return undefined;
}

function findRoleError(name: string, role: unknown, adapter: StoreWithRoles): string | undefined {
  const hasCompose = adapter.compose !== undefined;
  if (!/^[A-Za-z0-9][\w-]{0,36}$/.test(name)) return "with an invalid name; expected a name such as 'db'";
  if (!isObject(role))
    return `that is not an object. If roles is your own state, ${ownAdvice(adapter, ['roles'])}`;
  const misplaced = (hasCompose ? startFields : ['services']).find((field) => role[field] !== undefined);
  if (misplaced !== undefined)
    return `with ${misplaced}, which ${hasCompose ? 'the Compose file decides' : 'needs compose'}`;
  const { count = 1, ports = [] } = role;
  if (!Number.isInteger(count) || Number(count) < 1 || Number(count) > maxCount)
    return `with an invalid count; expected 1 to ${maxCount}`;
  const flag = ['oneShot', 'standIn'].find(
    (field) => role[field] !== undefined && typeof role[field] !== 'boolean',
  );
  if (flag !== undefined) return `with an invalid ${flag}; expected true or false`;
  const list = ['services', 'dependsOn'].find(
    (field) => role[field] !== undefined && !isStrings(role[field]),
  );
  if (list !== undefined) return `with an invalid ${list}; expected a list of names, such as ['db']`;
  const isValid = Array.isArray(ports)
    ? !hasCompose || ports.length === 0
    : isObject(ports) && Object.values(ports).every(isPort);
  return isValid ? undefined : 'with invalid ports; expected their numbers, such as { client: 5432 }';
}

export function isPort(port: unknown): boolean {
  return Number.isInteger(port) && Number(port) > 0 && Number(port) < 2 ** 16;
}

function isObject(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function isStrings(value: unknown): boolean {
  return (
    Array.isArray(value) && value.length > 0 && value.every((each) => typeof each === 'string' && each !== '')
  );
}
