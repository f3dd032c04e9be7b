// The names of an adapter's fields, and suggestions for other names.

import type { Adapter } from '../../harness/api/adapter-actions.ts';
import { meantWord } from '../../harness/core/nearest-word.ts';
import { actionFields } from './actions/declared-steps.ts';
import { fieldShapes } from './field-shapes.ts';
import { systemFields } from './roles/role-fields.ts';

const storeFields = ['name', 'faultline', 'own', ...Object.keys(fieldShapes)];
/** A role has no value of its own for these. */
const topLevelFields: readonly string[] = [...systemFields, ...actionFields];

export const adapterFields: readonly string[] = [...storeFields, 'roles', 'compose', 'clients'];
export const roleFields: readonly string[] = [
  'count',
  'services',
  'dependsOn',
  'oneShot',
  'standIn',
  ...storeFields.filter((field) => !topLevelFields.includes(field)),
];

/** Names that other tools use for an adapter's fields. */
const synonyms: Readonly<Record<string, keyof Adapter & string>> = {
  dockerImage: 'image',
  containerImage: 'image',
  baseImage: 'image',
  isLeader: 'leads',
  compareAndSet: 'cas',
  compareAndSwap: 'cas',
  invariants: 'always',
  properties: 'always',
};

export function fieldMeantBy(name: string, fields: readonly string[]): string | undefined {
  if (Object.hasOwn(synonyms, name)) return fields.find((field) => field === synonyms[name]);
  // Any short name is near some field.
  if (name.length < 4) return fields.find((field) => field === name.toLowerCase());
  return meantWord(name, fields);
}
