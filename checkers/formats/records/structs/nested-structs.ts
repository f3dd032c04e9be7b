// Porcupine's operations, and most records that are modeled on them, keep a call's members in an `input` and an `output`.

import { FormatError } from '../../../history/history-file-error.ts';
import { isJsonObject, type Json, sameValue } from '../../../json.ts';
import { bare } from '../../../json-errors.ts';
import { isVersionName, roleOf } from '../../fields/field-roles.ts';
import type { Fields } from '../../rules/imported-operation.ts';
import { columnsOf, plainName } from '../../table/table-columns.ts';
import { mapAdvice } from '../map-records.ts';
import {
  changed,
  functionReader,
  isRead,
  nameOfRole,
  namesOf,
  type RecordStep,
  type Records,
  readerOf,
} from './record-fields.ts';

const inputNames = /^(?:input|in|args|arguments|params|request|req|cmd|command|op|operation)$/;
const outputNames = /^(?:output|out|response|resp|result|res|reply|observed|ret|outcome)$/;

interface Struct {
  readonly name: string;
  /** The names of its members, in all records together. */
  readonly members: readonly string[];
}

/** Moves those members into the records themselves. */
export const nestedStructs: RecordStep = (records) => {
  const input = structsIn(records, inputNames).find((struct) => describesCall(struct, records));
  const calls = input === undefined ? records : flattened(records, input, 'input');
  // A store of documents returns objects, and the checker of key-value stores reads the versions in a reply itself.
  const storesObjects = (): boolean => calls.map(readerOf(calls, 'value')).some(isJsonObject);
  const output = structsIn(calls, outputNames).find(
    (struct) => describesReply(struct) && (input !== undefined || !struct.members.some(isVersionName)),
  );
  if (output === undefined || (input === undefined && storesObjects())) return calls;
  return flattened(input === undefined ? calls : withoutReadArguments(calls), output, 'output');
};

/** A generator may give every call a value. In a read's input, that is not what it returned. */
function withoutReadArguments(records: Records): Records {
  const [functionOf, value] = [functionReader(records), nameOfRole(namesOf(records), 'value') ?? 'value'];
  return records.map((record) =>
    isRead(functionOf(record)) ? changed(record, { [value]: undefined }) : record,
  );
}

/** The fields with such a name that hold nothing but objects. */
function structsIn(records: Records, names: RegExp): Struct[] {
  return namesOf(records)
    .filter((name) => names.test(plainName(name)))
    .flatMap((name) => {
      const values = records.flatMap((record) => [record.get(name) ?? null].filter((each) => each !== null));
      if (values.length === 0 || !values.every(isJsonObject)) return [];
      return { name, members: [...new Set(values.flatMap((value) => Object.keys(value)))] };
    });
}

/** False for an argument that is an object, such as a document to store. */
function describesCall({ name, members }: Struct, records: Records): boolean {
  const others = namesOf(records).filter((each) => each !== name);
  if (nameOfRole(others, 'value') !== undefined) return false;
  const { roles } = columnsOf(members);
  return members.length === 0 || roles.has('f') || roles.has('key') || roles.has('value');
}

function describesReply({ members }: Struct): boolean {
  const { roles } = columnsOf(members);
  const saysOutcome = (name: string): boolean =>
    ['result', 'success', 'presence', 'failure'].includes(roleOf(name) ?? '');
  return (
    members.length === 0 ||
    roles.has('value') ||
    roles.has('type') ||
    roles.has('error') ||
    members.some(saysOutcome)
  );
}

function flattened(records: Records, { name, members }: Struct, side: 'input' | 'output'): Records {
  const memberOf = (record: Fields, member: string): Json | undefined => {
    const struct = record.get(name);
    return isJsonObject(struct) ? struct[member] : undefined;
  };
  const taken = new Set(namesOf(records).flatMap((each) => (each === name ? [] : plainName(each))));
  const result = side === 'output' ? nameOfRole(members, 'value') : undefined;
  const isRepeated = (member: string): boolean =>
    records.every((record) => sameValue(memberOf(record, member) ?? record.get(member), record.get(member)));
  const targets = members.flatMap((member) => {
    if (member === result) return [[member, 'output'] as const];
    // A field that is named like a version is the one that the call returned.
    if (side === 'input' && isVersionName(member)) return [[member, `input_${member}`] as const];
    if (!taken.has(plainName(member))) return [[member, member] as const];
    return isRepeated(member) ? [] : [[member, secondName(member, side)] as const];
  });
  return records.map((record) =>
    changed(record, {
      [name]: undefined,
      ...Object.fromEntries(targets.map(([member, target]) => [target, memberOf(record, member)])),
    }),
  );
}

/** For a member that differs from the record's own field of that name. Throws a FormatError if another name would hide its meaning. */
function secondName(member: string, side: 'input' | 'output'): string {
  if (roleOf(member) === 'success' && plainName(member) !== 'applied') return 'applied';
  if (roleOf(member) === undefined && columnsOf([member]).roles.size === 0) return `${side}_${member}`;
  throw new FormatError(
    `a record and its ${side} differ in ${bare(member)}; record only one of the two, ${mapAdvice}`,
  );
}
