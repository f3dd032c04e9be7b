// Hides the fields that are ignored, for their shape or as the adapter's own members, from the harness, but not from the adapter's own functions.

import { isLabelled } from './label-calls.ts';
import { firstFunctions, laterFields, laterRoleFields, misshapenFields } from './later-fields.ts';
import { readsMember } from './own-members.ts';
import type { StoreWithRoles } from './roles/role-fields.ts';

/** An adapter may have had a switch of its own under these names before they were fields. */
const plausibleSwitches = ['raft', 'strictCas', 'availableWithMajority'];

export function ownSwitches(adapter: object): readonly string[] {
  return plausibleSwitches.filter(
    (field) => Reflect.get(adapter, field) === true && readsMember(adapter, field),
  );
}

export function ownSwitchWarnings(subject: string, adapter: object): readonly string[] {
  return ownSwitches(adapter).map(
    (field) =>
      `${subject} reads its member '${field}' itself, so Faultline ignores it; to set the field, do not read it`,
  );
}

export function withRecognizedFields<Adapter extends object>(adapter: Adapter): Adapter {
  const ignored = [...misshapenFields(adapter), ...ownSwitches(adapter)];
  if (ignored.length === 0) return adapter;
  // A function may read an ignored member through `this`. Labelled functions are bound already.
  const bound = [...firstFunctions, ...Object.keys(laterFields)].flatMap((field) => {
    const member: unknown = Reflect.get(adapter, field);
    return typeof member === 'function' && !isLabelled(member)
      ? [[field, member.bind(adapter)] as const]
      : [];
  });
  const members = [...bound, ...ignored.map((field) => [field, undefined] as const)];
  // Defined and not assigned, since the adapter may be frozen or have getters.
  const descriptors = members.map(([field, value]) => [field, { value, writable: true, enumerable: true }]);
  return Object.create(adapter, Object.fromEntries(descriptors) as PropertyDescriptorMap) as Adapter;
}

export function withRecognizedRoleFields(adapter: StoreWithRoles): StoreWithRoles {
  const roles = Object.entries(adapter.roles ?? {});
  if (roles.every(([, role]) => misshapenFields(role, laterRoleFields).length === 0)) return adapter;
  const value = Object.fromEntries(roles.map(([name, role]) => [name, recognizedRole(role)]));
  return Object.create(adapter, { roles: { value, enumerable: true } }) as StoreWithRoles;
}

export function recognizedRole(role: object): Readonly<Record<string, unknown>> {
  const ignored = misshapenFields(role, laterRoleFields);
  return Object.fromEntries(Object.entries(role).filter(([field]) => !ignored.includes(field)));
}
