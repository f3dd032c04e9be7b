// A struct has no pair, so the two values of a compare-and-set are in two of its fields.

import { reportsNoEffect, roleOf } from '../../fields/field-roles.ts';
import type { Fields } from '../../rules/imported-operation.ts';
import { isPlainWrite } from '../../table/table-calls.ts';
import { plainName } from '../../table/table-columns.ts';
import {
  changed,
  functionReader,
  isCas,
  isUnset,
  nameOfRole,
  namesOf,
  otherNames,
  type RecordStep,
} from './record-fields.ts';

const expectedNames = /^(?:cas_)?(?:expect|expected|exp|old|prev|previous|from|compare|cmp)(?:_val|_value)?$/;
const newNames = /^(?:cas_)?(?:new|to|next|swap|desired)(?:_val|_value)?$/;

export function expectedNameOf(names: readonly string[]): string | undefined {
  return names.find((name) => expectedNames.test(plainName(name)));
}

/** Gives each cas the value `[from, to]`. */
export const casFields: RecordStep = (records) => {
  const others = otherNames(records);
  const expected = expectedNameOf(others);
  if (expected === undefined) return records;
  const names = namesOf(records);
  const [f = 'f', value = 'value'] = [nameOfRole(names, 'f'), nameOfRole(names, 'value')];
  const next = others.find((name) => newNames.test(plainName(name))) ?? value;
  const functionOf = functionReader(records);
  const storesEmpty = records.some((record) => isPlainWrite(functionOf(record)) && record.get(value) === '');
  // If every cas was refused, `omitempty` leaves nothing that says so.
  const lacksOutcomes =
    (['type', 'error'] as const).every((role) => nameOfRole(names, role) === undefined) &&
    records.every((record) => !isCas(functionOf(record)) || others.every((name) => !isReply(record, name)));
  return records.map((record) => {
    if (!isCas(functionOf(record))) {
      const unused = [expected, next].filter((name) => name !== value && isUnset(record.get(name)));
      return changed(record, Object.fromEntries(unused.map((name) => [name, undefined])));
    }
    if (Array.isArray(record.get(value))) return record;
    const from = record.get(expected) ?? null;
    // Stores differ on whether an empty string matches an absent key, so only a cas that went through shows that it does.
    const wasRefused = others.some((name) => reportsNoEffect(name, record.get(name) ?? null, 'cas'));
    const expectsAbsence = from === '' && !storesEmpty && !wasRefused;
    const pair = [expectsAbsence ? null : from, record.get(next) ?? record.get(value) ?? null];
    const call = { [value]: pair, [f]: 'cas', ...(lacksOutcomes && { 'outcome:omitted': true }) };
    return changed(record, { [expected]: undefined, [next]: undefined, ...call });
  });
};

function isReply(record: Fields, name: string): boolean {
  const value = record.get(name);
  return typeof value === 'boolean' || (value !== undefined && roleOf(name) === 'result');
}
