// What the steps in this directory ask about the records of whole calls, and how they change them.

import type { Json } from '../../../json.ts';
import type { ImportedHistory } from '../../rules/imported-history.ts';
import type { Fields } from '../../rules/imported-operation.ts';
import { columnsOf, type Role } from '../../table/table-columns.ts';

export type Records = readonly Fields[];

/** Receives what a step has assumed, and answers its questions. */
export type StepContext = Pick<ImportedHistory, 'notes' | 'reading' | 'guessedFunctions' | 'style'>;

/** Returns its input if there is nothing to change. `lines` has the line of each record. Throws a FormatError. */
export type RecordStep = (records: Records, context: StepContext, lines: readonly number[]) => Records;

/** The steps ask about the same records several times. */
const knownNames = new WeakMap<Records, readonly string[]>();

/** In order of appearance. */
export function namesOf(records: Records): readonly string[] {
  return knownNames.getOrInsertComputed(records, () => {
    const names = new Set<string>();
    for (const record of records) for (const name of record.keys()) names.add(name);
    return [...names];
  });
}

export function nameOfRole(names: readonly string[], role: Role): string | undefined {
  return names[columnsOf(names).roles.get(role) ?? -1];
}

/** The fields that are neither a role nor a time. */
export function otherNames(records: Records): readonly string[] {
  return columnsOf(namesOf(records)).others.map(({ name }) => name);
}

/** Reads the field with this role, whatever the file calls it. */
export function readerOf(records: Records, role: Role): (record: Fields) => Json | undefined {
  const name = nameOfRole(namesOf(records), role);
  return (record) => (name === undefined ? undefined : record.get(name));
}

/** Reads a record's function, in lower case. */
export function functionReader(records: Records): (record: Fields) => string {
  const read = readerOf(records, 'f');
  return (record) => {
    const f = read(record);
    return typeof f === 'string' ? f.toLowerCase() : '';
  };
}

/** Whether Go would write this for a member that was not set. */
export function isUnset(value: Json | undefined): boolean {
  return value === undefined || value === null || value === '' || value === 0 || value === false;
}

/** A copy with these changes, in which undefined removes a field. */
export function changed(record: Fields, changes: { readonly [name: string]: Json | undefined }): Fields {
  const fields = new Map(Array.from(record.keys(), (name) => [name, record.get(name) ?? null]));
  for (const [name, value] of Object.entries(changes)) {
    if (value === undefined) fields.delete(name);
    else fields.set(name, value);
  }
  return fields;
}

export function isRead(f: string): boolean {
  return f === 'read' || f === 'get';
}

export function isDelete(f: string): boolean {
  return f === 'delete' || f === 'del';
}

export function isCas(f: string): boolean {
  return /^(?:cas|compare[-_ ]?and[-_ ]?(?:swap|set))$/.test(f);
}
