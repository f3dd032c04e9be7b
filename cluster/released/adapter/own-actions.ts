// Guesses whether `actions`, `always` and `eventually` are a test or the adapter's own members.

import { nearestWord } from '../../../harness/core/nearest-word.ts';
import {
  actionFields,
  findActionError,
  findBodyError,
  isListOf,
  stepFields,
} from '../../adapter/actions/declared-steps.ts';
import type { AdapterReading } from '../../adapter/adapter-reading.ts';
import { isRecord, misshapenFields } from '../../adapter/field-shapes.ts';

type Fields = Readonly<Record<string, unknown>>;

/** `adapter` includes the ignored fields, since the workload must not run without one. */
export function guessActions(adapter: object): AdapterReading['actions'] {
  const runsByDefault = declaresActions(adapter);
  if (!runsByDefault && !('actions' in adapter)) return undefined;
  return {
    runsByDefault,
    problem: findActionError(adapter as Fields) ?? findMisplacedProperties(adapter as Fields),
  };
}

/** Older adapters may keep helpers in `actions`. It is surely a test if there are properties too, or no other calls. */
export function declaresActions(adapter: object): boolean {
  const has = (field: string): boolean => hasField(adapter, field);
  const fields = adapter as Fields;
  if (!['read', 'write', 'objects', 'client'].some(has))
    return stepFields.some((field) => fields[field] !== undefined);
  return (
    has('actions') && Object.keys(fields['actions'] ?? {}).length > 0 && (has('always') || has('eventually'))
  );
}

export function ignoredPropertyWarnings(adapter: { readonly name: string }): readonly string[] {
  if (declaresActions(adapter)) return [];
  return ['always', 'eventually']
    .filter((field) => hasField(adapter, field))
    .map((field) => `the adapter ${adapter.name} has no actions, so its field '${field}' is ignored`);
}

/** A test whose properties are under another name would pass without them. */
function findMisplacedProperties(adapter: Fields): string | undefined {
  const names = ['always', 'eventually', 'invariants', 'properties'];
  // Includes inherited members, since one adapter may extend another.
  for (const field in adapter) {
    if (actionFields.includes(field) || field.length < 5 || nearestWord(field, names) === undefined) continue;
    const members = adapter[field];
    if (isRecord(members) && isListOf(Object.values(members), (body) => findBodyError(body) === undefined))
      return `has functions in '${field}', which would never run; put properties in always or eventually, and rename the field if it holds helpers`;
  }
  return undefined;
}

/** Whether the field is set, and is not ignored for its shape. */
export function hasField(adapter: object, field: string): boolean {
  return (adapter as Fields)[field] !== undefined && !misshapenFields(adapter).includes(field);
}
