// Finds misspelled adapter fields. Other unknown members are allowed, because adapters may keep their own state and helpers.

import { latestPin } from '../../../harness/core/pinned-versions.ts';
import type { MisspelledField } from '../../../harness/core/system.ts';
import { actionFields } from '../../adapter/actions/declared-steps.ts';
import type { Store } from '../../adapter/adapter.ts';
import { fieldMeantBy, layoutFields, storeFields } from '../../adapter/field-names.ts';
import { fieldShapes } from '../../adapter/field-shapes.ts';
import { readsMember } from './own-members.ts';

const commonFields = [...storeFields, ...layoutFields];

/** The members that resemble a field which is not set, and that the adapter's own code does not read. */
export function misspelledFields(adapter: object): readonly MisspelledField[] {
  const fields = 'actions' in adapter ? [...commonFields, ...actionFields] : commonFields;
  const found: MisspelledField[] = [];
  // Includes inherited members, since one adapter may extend another.
  for (const name in adapter) {
    if (fields.includes(name) || Object.hasOwn(fieldShapes, name)) continue;
    const meant = fieldMeantBy(name, fields);
    if (meant !== undefined && !(meant in adapter) && !readsMember(adapter, name))
      found.push({ name, meant });
  }
  return found;
}

export function unknownFieldWarnings(store: Pick<Store, 'name'>): readonly string[] {
  return misspelledFields(store).map(
    ({ name, meant }) =>
      `the adapter ${store.name} has the unknown field '${name}', which is ignored; did you mean '${meant}'?`,
  );
}

/** For a member that looks like a pin but is not one, such as `faultline: 0.8` or `faultLine: '0.8'`. */
export function attemptedPinWarnings(adapter: Pick<Store, 'name'>): readonly string[] {
  const names = Object.keys(adapter).filter((name) => name.toLowerCase() === 'faultline');
  return [...new Set(['faultline', ...names])].flatMap((name) => {
    const value: unknown = Reflect.get(adapter, name);
    const isVersion = typeof value === 'string' && /^(?:[\s^~<>=v]*\d+\.[\dx*]|latest$)/.test(value);
    if (!isVersion && typeof value !== 'number') return [];
    const text = isVersion ? `'${value}'` : String(value);
    return `the adapter ${adapter.name} has ${name}: ${text}, which pins no version; write faultline: '${latestPin}'`;
  });
}
