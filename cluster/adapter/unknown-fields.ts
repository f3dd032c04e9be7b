// Warns about misspelled adapter fields. Other unknown members are allowed, because adapters may keep their own state and helpers.

import { nearestWord } from '../../harness/core/nearest-word.ts';
import { actionFields, ignoredPropertyWarnings } from './actions/declared-steps.ts';
import type { Store } from './adapter.ts';
import { firstFunctions, laterFields } from './later-fields.ts';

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

export function unknownFieldWarnings(store: Pick<Store, 'name'>): readonly string[] {
  const fields = 'actions' in store ? [...commonFields, ...actionFields] : commonFields;
  const unset = fields.filter((field) => !(field in store));
  const warnings = [...ignoredPropertyWarnings(store)];
  // Includes inherited members, since the runtime wraps an adapter by inheriting from it.
  for (const name in store) {
    if (fields.includes(name) || Object.hasOwn(laterFields, name) || name.length < 4) continue;
    const similar = fields.filter((field) => field[0] === name[0]?.toLowerCase());
    const meant = Object.hasOwn(synonyms, name) ? synonyms[name] : nearestWord(name, similar);
    if (meant !== undefined && unset.includes(meant))
      warnings.push(
        `the adapter ${store.name} has the unknown field '${name}', which is ignored; did you mean '${meant}'?`,
      );
  }
  return warnings;
}
