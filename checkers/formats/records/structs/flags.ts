// One struct serves all calls, so a flag such as `ok` is false where it is not used. With `omitempty`, Go leaves out every false,
// even one that means something.

import { bare } from '../../../json-errors.ts';
import { reportsNoEffect, roleOf } from '../../fields/field-roles.ts';
import type { Fields } from '../../rules/imported-operation.ts';
import { isPlainWrite } from '../../table/table-calls.ts';
import { plainName, resultNameOf } from '../../table/table-columns.ts';
import {
  changed,
  functionReader,
  isCas,
  isDelete,
  isRead,
  isUnset,
  namesOf,
  otherNames,
  type RecordStep,
  type Records,
  readerOf,
  type StepContext,
} from './record-fields.ts';

const absenceNames = /^(?:is_)?(?:absent|missing|not_found|nil|null)$/;

function isFlag(records: Records, name: string): boolean {
  return records.every((record) => typeof (record.get(name) ?? false) === 'boolean');
}

/** By its name alone, a flag such as `completed` would be the end time. */
export const flagsNamedLikeTimes: RecordStep = (records) => {
  const name = namesOf(records).find((each) => roleOf(each) === 'completion' && isFlag(records, each));
  if (name === undefined || !records.some((record) => record.get(name) === true)) return records;
  return records.map((record) => changed(record, { [name]: undefined, answered: record.get(name) === true }));
};

/** Gives each flag the meaning that it has in this file. */
export const flags: RecordStep = (records, context) =>
  namesOf(records).reduce((all, name) => {
    if (absenceNames.test(plainName(name)) && isFlag(all, name)) return asAbsence(all, name);
    const isSuccess = roleOf(name) === 'success' && isFlag(all, name);
    if (!isSuccess || !all.some((record) => record.get(name) === true)) return all;
    return isAboutWrites(all, name) ? asOutcome(all, name, context) : asResult(all, name, context);
  }, records);

function asAbsence(records: Records, name: string): Records {
  return records.map((record) =>
    changed(record, { [name]: undefined, ...(record.get(name) === true && { found: false }) }),
  );
}

/** If no write has the flag, they may all have failed, unless some read returned one of their values. */
function isAboutWrites(records: Records, name: string): boolean {
  const [functionOf, valueOf] = [functionReader(records), readerOf(records, 'value')];
  const isCasFlag = reportsNoEffect(name, false, 'cas') && !reportsNoEffect(name, false, 'write');
  if (isCasFlag) return false;
  const writes = records.filter((record) => isPlainWrite(functionOf(record)));
  if (writes.some((write) => write.get(name) === true)) return true;
  const result = resultNameOf(otherNames(records)) ?? '';
  const written = new Set(writes.map(valueOf).filter((value) => !isUnset(value)));
  const reads = records.filter((record) => isRead(functionOf(record)));
  return !reads.some((read) => written.has(read.get(result)) || written.has(valueOf(read)));
}

/** The flag says whether a read found its key, or whether a cas went through. */
function asResult(records: Records, name: string, { notes }: StepContext): Records {
  const functionOf = functionReader(records);
  const isSet = (record: Fields): boolean => record.get(name) === true;
  if (reportsNoEffect(name, false, 'write'))
    notes.push(`no write sets ${bare(name)}, so it is read as the result of the other calls`);
  const saysPresence = records.some((record) => isRead(functionOf(record)) && isSet(record));
  return records.map((record) => {
    const f = functionOf(record);
    if (isRead(f) && saysPresence) return changed(record, { [name]: undefined, found: isSet(record) });
    if (isCas(f)) return changed(record, { [name]: undefined, swapped: isSet(record) });
    return isRead(f) || isPlainWrite(f) || isDelete(f) ? changed(record, { [name]: undefined }) : record;
  });
}

/** The flag says whether a call succeeded. For a read, Go's `ok` may also say whether it found its key. */
function asOutcome(records: Records, name: string, { reading }: StepContext): Records {
  const [functionOf, errorOf] = [functionReader(records), readerOf(records, 'error')];
  const isSet = (record: Fields): boolean => record.get(name) === true;
  const omitsFalse = !records.some((record) => record.get(name) === false);
  const withFlag = new Set(records.filter(isSet).map(functionOf));
  const isFalse = (record: Fields): boolean =>
    omitsFalse ? !isSet(record) && withFlag.has(functionOf(record)) : record.get(name) === false;
  const unexplained = records.filter((record) => isFalse(record) && isUnset(errorOf(record)));
  const mayMeanAbsent =
    plainName(name) === 'ok' &&
    unexplained.some((record) => isRead(functionOf(record))) &&
    !unexplained.some((record) => isPlainWrite(functionOf(record))) &&
    !namesOf(records).some((other) => roleOf(other) === 'presence');
  const absent = new Set(
    mayMeanAbsent && reading.assumes('falseIsAbsent', `a read has ${bare(name)} false`)
      ? unexplained.filter((record) => isRead(functionOf(record)))
      : [],
  );
  return records.map((record) => {
    if (absent.has(record)) return changed(record, { [name]: true, found: false });
    return omitsFalse && isFalse(record) ? changed(record, { [name]: false }) : record;
  });
}
