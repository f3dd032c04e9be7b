// A field without its documented shape is the adapter's own member. It is hidden from the harness, but not from the adapter's functions.

import { roleFields } from '../../adapter/field-names.ts';
import {
  fieldShapes,
  firstFunctions,
  isRecord,
  misshapenFields,
  roleFieldShapes,
} from '../../adapter/field-shapes.ts';
import type { StoreWithRoles } from '../../adapter/roles/role-fields.ts';
import { withMembers } from '../../adapter/with-members.ts';
import { declaredRoles, hasRoles } from './own-roles.ts';

type Fields = Readonly<Record<string, unknown>>;
/** Maps the object on which the harness calls a function to the `this` that the function gets. */
type SelfOf = (receiver: object) => object;

/** Roles inherit `ports`, and take an object's keys for their names. */
function ignoredFields(adapter: StoreWithRoles): readonly string[] {
  const hasRolePorts = hasRoles(adapter) && isRecord(adapter.ports);
  return misshapenFields(adapter).filter((field) => field !== 'ports' || !hasRolePorts);
}

/** A field that no role may have stays, so that it is refused. */
function ignoredRoleFields(role: Fields): readonly string[] {
  return misshapenFields(role, roleFieldShapes).filter((field) => roleFields.includes(field));
}

export function ignoredFieldWarnings(adapter: StoreWithRoles): readonly string[] {
  const shapes: typeof roleFieldShapes = { ...fieldShapes, ...roleFieldShapes };
  const warning = (subject: string, field: string): string =>
    `${subject} has a field '${field}' of another shape, which is ignored; expected ${shapes[field]?.expected}`;
  return [
    ...ignoredFields(adapter).map((field) => warning(`the adapter ${adapter.name}`, field)),
    ...declaredRoles(adapter).flatMap(([name, role]) =>
      ignoredRoleFields(role).map((field) => warning(`the role ${name}`, field)),
    ),
  ];
}

export function withRecognizedFields(adapter: StoreWithRoles): StoreWithRoles {
  const [ignored, roles] = [ignoredFields(adapter), declaredRoles(adapter)];
  if (ignored.length === 0 && roles.every(([, role]) => ignoredRoleFields(role).length === 0)) return adapter;
  const selfOf: SelfOf = (receiver) =>
    receiver === recognized || !hasRoles(adapter) ? adapter : revealing(receiver, adapter, ignored);
  const recognizedRoles = roles.map(([name, role]) => {
    const kept = Object.entries(role).filter(([field]) => !ignoredRoleFields(role).includes(field));
    return [name, rebound(kept, selfOf)];
  });
  const functions = [...firstFunctions, ...Object.keys(fieldShapes)]
    .map((field): [string, unknown] => [field, Reflect.get(adapter, field)])
    .filter(([, member]) => typeof member === 'function');
  const objects = Object.entries(ignored.includes('objects') ? {} : (adapter.objects ?? {})).map(
    ([name, calls]) => [name, Array.isArray(calls) ? calls : rebound(Object.entries(calls), selfOf)],
  );
  const recognized: StoreWithRoles = withMembers(adapter, {
    ...rebound(functions, selfOf),
    ...(objects.length > 0 && { objects: Object.fromEntries(objects) }),
    ...(roles.length > 0 && { roles: { ...adapter.roles, ...Object.fromEntries(recognizedRoles) } }),
    ...Object.fromEntries(ignored.map((field) => [field, undefined])),
  });
  return recognized;
}

/** A role's adapter, with the ignored members that the role does not replace. */
function revealing(ofRole: object, adapter: object, ignored: readonly PropertyKey[]): object {
  const ownerOf = (name: PropertyKey): object =>
    ignored.includes(name) && Reflect.get(ofRole, name) === undefined ? adapter : ofRole;
  return new Proxy(ofRole, {
    get: (_, name): unknown => Reflect.get(ownerOf(name), name),
    set: (_, name, value) => Reflect.set(ownerOf(name), name, value),
  });
}

function rebound(members: readonly (readonly [string, unknown])[], selfOf: SelfOf): Fields {
  const entries = members.map(([name, member]): [string, unknown] => {
    if (typeof member !== 'function') return [name, member];
    const call = function (this: object, ...values: unknown[]): unknown {
      return member.apply(selfOf(Object(this)), values);
    };
    // A function's line in the adapter is found by its text.
    return [name, Object.assign(call, { toString: () => String(member) })];
  });
  return Object.fromEntries(entries);
}
