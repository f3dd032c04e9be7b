// Finds misspelled adapter fields. Other unknown members are allowed, because adapters may keep their own state and helpers.

import { nearestWord } from '../../harness/core/nearest-word.ts';
import type { MisspelledField } from '../../harness/core/system.ts';
import { actionFields, ignoredPropertyWarnings } from './actions/declared-steps.ts';
import type { Store } from './adapter.ts';
import { firstFunctions, laterFields } from './later-fields.ts';
import { readsMember } from './own-members.ts';

export const adapterFields: readonly string[] = [
  'name',
  ...firstFunctions,
  ...Object.keys(laterFields),
].filter((field) => !actionFields.includes(field));
const commonFields = [...adapterFields, 'roles', 'compose', 'clients'];

/** Names that other tools use for an adapter's fields. */
const synonyms: Readonly<Record<string, keyof Store>> = {
  dockerImage: 'image',
  containerImage: 'image',
  baseImage: 'image',
  isLeader: 'leads',
  compareAndSet: 'cas',
  compareAndSwap: 'cas',
};

/** The members that resemble a field which is not set, and that the adapter's own code does not read. */
export function misspelledFields(adapter: object): readonly MisspelledField[] {
  const fields = 'actions' in adapter ? [...commonFields, ...actionFields] : commonFields;
  const found: MisspelledField[] = [];
  // Includes inherited members, since the runtime wraps an adapter by inheriting from it.
  for (const name in adapter) {
    if (fields.includes(name) || Object.hasOwn(laterFields, name)) continue;
    const meant = fieldMeantBy(name, fields);
    if (meant !== undefined && !(meant in adapter) && !readsMember(adapter, name))
      found.push({ name, meant });
  }
  return found;
}

function fieldMeantBy(name: string, fields: readonly string[]): string | undefined {
  if (Object.hasOwn(synonyms, name)) return synonyms[name];
  // Any short name is near some field.
  if (name.length < 4) return fields.find((field) => field === name.toLowerCase());
  return nearestWord(
    name,
    fields.filter((field) => field[0] === name[0]?.toLowerCase()),
  );
}

export function unknownFieldWarnings(store: Pick<Store, 'name'>): readonly string[] {
  return [
    ...ignoredPropertyWarnings(store),
    ...misspelledFields(store).map(
      ({ name, meant }) =>
        `the adapter ${store.name} has the unknown field '${name}', which is ignored; did you mean '${meant}'?`,
    ),
  ];
}
