// The rules for a pinned adapter: every member is a field, and every field has its shape.

import { stepFields } from './actions/declared-steps.ts';
import { adapterFields, fieldMeantBy, roleFields } from './field-names.ts';
import {
  aFunction,
  fieldShapes,
  isRecord,
  misshapenFields,
  pinOnlyShapes,
  roleFieldShapes,
  type Shapes,
} from './field-shapes.ts';
import type { StoreWithRoles } from './roles/role-fields.ts';

const faultFields = ['about', 'start', 'stop', 'tookEffect', 'own'];
const ownAdvice = "move a helper or state into the module, or under 'own'";

/** A clause without its subject, or `undefined` if all members are valid. */
export function findMemberError(adapter: StoreWithRoles): string | undefined {
  const problem = findFieldError(adapter, adapterFields, {
    ...fieldShapes,
    ...pinOnlyShapes,
    state: aFunction,
  });
  if (problem !== undefined) return `has ${problem}`;
  const { roles, compose, clients } = adapter;
  if (clients !== undefined && roles === undefined && compose === undefined)
    return 'has clients, which needs roles or compose';
  for (const [name, role] of recordsIn(roles)) {
    const misplaced = memberNames(role).find(
      (each) => adapterFields.includes(each) && !roleFields.includes(each),
    );
    if (misplaced !== undefined)
      return `has a role ${name} with ${misplaced}; move it to the top of the adapter`;
    const ofRole = findFieldError(role, roleFields, roleFieldShapes) ?? findInherited(role);
    if (ofRole !== undefined) return `has a role ${name} with ${ofRole}`;
  }
  return undefined;
}

function findFieldError(owner: object, fields: readonly string[], shapes: Shapes): string | undefined {
  const unknown = findUnknown(owner, fields);
  if (unknown !== undefined) return unknown;
  const [misshapen] = misshapenFields(owner, shapes);
  if (misshapen !== undefined) return `an invalid ${misshapen}; expected ${shapes[misshapen]?.expected}`;
  for (const field of stepFields) {
    const inherited = findInherited(Object(Reflect.get(owner, field)));
    if (inherited !== undefined) return `${field} with ${inherited}`;
  }
  for (const [name, fault] of recordsIn(Reflect.get(owner, 'faults'))) {
    const ofFault = findUnknown(fault, faultFields);
    if (ofFault !== undefined) return `a fault ${name} with ${ofFault}`;
  }
  return undefined;
}

function findUnknown(owner: object, fields: readonly string[]): string | undefined {
  const name = memberNames(owner).find((each) => !fields.includes(each));
  if (name === undefined) return undefined;
  const meant = fieldMeantBy(name, fields);
  const suggestion = meant === undefined ? '' : `did you mean '${meant}'? If not, `;
  return `the unknown field '${name}'; ${suggestion}${ownAdvice}`;
}

/** Roles, actions and properties are read by their keys, which leave out the methods of a class. */
function findInherited(owner: object): string | undefined {
  const name = memberNames(owner).find((each) => !Object.hasOwn(owner, each));
  return name && `the inherited member '${name}', which would be ignored; use a plain object`;
}

/** Includes inherited members and the methods of a class, but not those that every object has. */
function memberNames(owner: object | null): readonly string[] {
  if (owner === null) return [];
  const names = Object.getOwnPropertyNames(owner).filter((name) => !(name in Object.prototype));
  return [...names, ...memberNames(Reflect.getPrototypeOf(owner))];
}

function recordsIn(value: unknown): readonly (readonly [string, object])[] {
  return Object.entries(isRecord(value) ? value : {}).flatMap(([name, each]) =>
    isRecord(each) ? [[name, each] as const] : [],
  );
}
