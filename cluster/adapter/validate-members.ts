// Checks that every member of an adapter is a field, and that every field has its shape. A check that is misspelled or malformed would
// otherwise be left out, and the test could pass without it.

import { stepFields } from './actions/declared-steps.ts';
import { adapterFields, fieldMeantBy, roleFields } from './field-names.ts';
import { fieldShapes, isRecord, roleFieldShapes, type Shapes } from './field-shapes.ts';
import { ifOwnAdvice, ownAdvice } from './own-advice.ts';
import type { StoreWithRoles } from './roles/role-fields.ts';

const faultFields = ['about', 'start', 'stop', 'tookEffect', 'own'];

/** A clause without its subject, or `undefined` if all members are valid. */
export function findMemberError(adapter: StoreWithRoles): string | undefined {
  const problem = findFieldError(adapter, adapterFields, fieldShapes);
  if (problem !== undefined) return `has ${problem}`;
  for (const [name, role] of recordsIn(adapter.roles)) {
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
  const problem = findUnknown(owner, fields) ?? findMisshapen(owner, shapes);
  if (problem !== undefined) return problem;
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

/** Names all unknown members at once, so that one edit fixes them. */
function findUnknown(owner: object, fields: readonly string[]): string | undefined {
  const names = [...new Set(memberNames(owner))].filter((each) => !fields.includes(each));
  if (names.length === 0) return undefined;
  const unsetFields = fields.filter((field) => !(field in owner));
  const guesses = names.flatMap((name) => {
    const meant = fieldMeantBy(name, unsetFields);
    if (meant === undefined) return [];
    return names.length === 1 ? `'${meant}'` : `'${meant}' for '${name}'`;
  });
  const listed = names.map((name) => `'${name}'`).join(', ');
  const unknown = `the unknown ${names.length === 1 ? 'field' : 'fields'} ${listed}`;
  const advice = `your own helpers and state, ${ownAdvice(owner, names)}`;
  return guesses.length === 0
    ? `${unknown}; for ${advice}`
    : `${unknown}; did you mean ${guesses.join(', ')}? For ${advice}`;
}

function findMisshapen(owner: object, shapes: Shapes): string | undefined {
  for (const [field, { matches, expected }] of Object.entries(shapes)) {
    const value: unknown = Reflect.get(owner, field);
    if (value !== undefined && !matches(value, owner))
      return `an invalid ${field}; expected ${expected}. ${ifOwnAdvice(owner, field)}`;
  }
  return undefined;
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
