// Porcupine's operations, and most records that are modeled on them, keep a call's members in an `input` and an `output`.

import { FormatError } from '../../../history/history-file-error.ts';
import { canonicalJson, isJsonObject, type Json, sameValue } from '../../../json.ts';
import { bare } from '../../../json-errors.ts';
import { isVersionName, roleOf } from '../../fields/field-roles.ts';
import type { Fields } from '../../rules/imported-operation.ts';
import { columnsOf, plainName, type Role } from '../../table/table-columns.ts';
import { mapAdvice } from '../map-records.ts';
import {
  changed,
  functionReader,
  isDelete,
  isRead,
  isUnset,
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
export const nestedStructs: RecordStep = (records, _, lines) => {
  const input = structsIn(records, inputNames).find((struct) => describesCall(struct, records));
  const calls = input === undefined ? records : flattened(records, input, 'input', lines);
  const output = structsIn(calls, outputNames).find(describesReply);
  if (output === undefined || returnsDocuments(calls, output, readerOf(calls, 'value'))) return calls;
  if (input === undefined && isRawReply(calls, output)) return calls;
  const marked = withMissingOutputs(calls, output);
  return flattened(input === undefined ? marked : withoutUnusedArguments(marked), output, 'output', lines);
};

/** Whether some output is an object that was written. An object with one member is more likely a struct. */
function returnsDocuments(
  records: Records,
  { name }: Struct,
  argumentOf: (record: Fields) => Json | undefined,
): boolean {
  const isDocument = (value: Json | undefined): value is Json =>
    isJsonObject(value) && Object.keys(value).length > 1;
  const written = new Set(records.map(argumentOf).filter(isDocument).map(canonicalJson));
  return written.size > 0 && records.some((record) => written.has(canonicalJson(record.get(name) ?? null)));
}

/** Whether the reply only accompanies the results, or is for the checker of key-value stores, which reads its versions. */
function isRawReply(records: Records, { members }: Struct): boolean {
  const [functionOf, valueOf] = [functionReader(records), readerOf(records, 'value')];
  const hasResult = (record: Fields): boolean => isRead(functionOf(record)) && !isUnset(valueOf(record));
  const storesObjects = records.map(valueOf).some(isJsonObject);
  return members.some(isVersionName) || storesObjects || records.some(hasResult);
}

/** A call that lacks the output of the other calls of its function may have timed out. A flag raises that question. */
function withMissingOutputs(records: Records, { name }: Struct): Records {
  const functionOf = functionReader(records);
  const withOutput = new Set(records.filter((record) => isJsonObject(record.get(name))).map(functionOf));
  return records.map((record) =>
    record.get(name) === null && withOutput.has(functionOf(record))
      ? changed(record, { [`${name}:null`]: true })
      : record,
  );
}

/** A generator may give every call a value. In a read's input, that is not what it returned. */
function withoutUnusedArguments(records: Records): Records {
  const [functionOf, value] = [functionReader(records), nameOfRole(namesOf(records), 'value') ?? 'value'];
  const hasArgument = (f: string): boolean => !isRead(f) && !isDelete(f);
  return records.map((record) =>
    hasArgument(functionOf(record)) ? record : changed(record, { [value]: undefined }),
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
  const completes = (role: Role): boolean => roles.has(role) && nameOfRole(others, role) === undefined;
  if (members.length === 0 || completes('f') || completes('key')) return true;
  const isReadBack = (output: Struct): boolean =>
    returnsDocuments(records, output, (record) => record.get(name));
  return roles.has('value') && !structsIn(records, outputNames).some(isReadBack);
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

function flattened(
  records: Records,
  { name, members }: Struct,
  side: 'input' | 'output',
  lines: readonly number[],
): Records {
  const memberOf = (record: Fields, member: string): Json | undefined => {
    const struct = record.get(name);
    return isJsonObject(struct) ? struct[member] : undefined;
  };
  const taken = new Map(namesOf(records).flatMap((each) => (each === name ? [] : [[plainName(each), each]])));
  const result = side === 'output' ? nameOfRole(members, 'value') : undefined;
  const targets = members.map((member) => {
    if (member === result) return [member, 'output'] as const;
    // A field that is named like a version is the one that the call returned.
    if (side === 'input' && isVersionName(member)) return [member, `input_${member}`] as const;
    const own = taken.get(plainName(member)) ?? member;
    const differing = records.findIndex((record) => differ(record.get(own), memberOf(record, member)));
    return [member, differing === -1 ? own : secondName(member, side, lines[differing]!)] as const;
  });
  return records.map((record) => {
    const moved = targets.map(([member, target]) => {
      const [own, value] = [target === name ? undefined : record.get(target), memberOf(record, member)];
      return [target, isBlank(value) ? (own ?? value) : value] as const;
    });
    return changed(record, { [name]: undefined, ...Object.fromEntries(moved) });
  });
}

const isBlank = (value: Json | undefined): boolean => (value ?? '') === '';

function differ(own: Json | undefined, member: Json | undefined): boolean {
  return !isBlank(own) && !isBlank(member) && !sameValue(own, member);
}

/** For a member that differs from the record's own field of that name. Throws a FormatError if another name would hide its meaning. */
function secondName(member: string, side: 'input' | 'output', line: number): string {
  if (roleOf(member) === 'success' && plainName(member) !== 'applied') return 'applied';
  const { roles } = columnsOf([member]);
  const isPlain = roleOf(member) === undefined && (roles.size === 0 || roles.has('error'));
  if (isPlain || roleOf(member) === 'status') return `${side}_${member}`;
  throw new FormatError(
    `a record and its ${side} differ in ${bare(member)}; record only one of the two, ${mapAdvice}`,
    { line },
  );
}
