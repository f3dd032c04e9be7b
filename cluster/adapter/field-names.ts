// The names of an adapter's fields, and suggestions for other names.

import { nearestWord } from '../../harness/core/nearest-word.ts';
import { actionFields } from './actions/declared-steps.ts';
import type { Store } from './adapter.ts';
import { fieldShapes, firstFunctions, pinOnlyShapes } from './field-shapes.ts';
import { systemFields } from './roles/role-fields.ts';

/** The fields that describe a store's nodes and clients. */
export const storeFields: readonly string[] = ['name', ...firstFunctions, ...Object.keys(fieldShapes)].filter(
  (field) => !actionFields.includes(field),
);
export const layoutFields: readonly string[] = ['roles', 'compose', 'clients'];
export const adapterFields: readonly string[] = [
  ...storeFields,
  ...layoutFields,
  ...actionFields,
  ...Object.keys(pinOnlyShapes),
  'faultline',
  'own',
];
export const roleFields: readonly string[] = [
  'count',
  'services',
  'dependsOn',
  'oneShot',
  'standIn',
  'restart',
  ...storeFields.filter((field) => !systemFields.some((each) => each === field)),
  'own',
];

/** Names that other tools use for an adapter's fields. */
const synonyms: Readonly<Record<string, keyof Store>> = {
  dockerImage: 'image',
  containerImage: 'image',
  baseImage: 'image',
  isLeader: 'leads',
  compareAndSet: 'cas',
  compareAndSwap: 'cas',
};

export function fieldMeantBy(name: string, fields: readonly string[]): string | undefined {
  if (Object.hasOwn(synonyms, name)) return fields.find((field) => field === synonyms[name]);
  // Any short name is near some field.
  if (name.length < 4) return fields.find((field) => field === name.toLowerCase());
  return nearestWord(
    name,
    fields.filter((field) => field[0] === name[0]?.toLowerCase()),
  );
}
