// One struct serves all calls, so a flag such as `ok` is false where it is not used. With `omitempty`, Go leaves out every false,
// even one that means something.

import { bare } from '../../../json-errors.ts';
import { reportsNoEffect, roleOf, saysUnanswered } from '../../fields/field-roles.ts';
import type { Fields } from '../../rules/imported-operation.ts';
import { isPlainWrite, queryFunctions } from '../../table/table-calls.ts';
import { plainName, resultNameOf } from '../../table/table-columns.ts';
import {
  changed,
  functionReader,
  isCas,
  isDelete,
  isRead,
  isUnset,
  nameOfRole,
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

/** Whether the flag is false, or is left out although other calls of the same function set it. */
function falseTest(records: Records, name: string): (record: Fields) => boolean {
  const functionOf = functionReader(records);
  if (records.some((record) => record.get(name) === false)) return (record) => record.get(name) === false;
  const withFlag = new Set(records.filter((record) => record.get(name) === true).map(functionOf));
  return (record) => record.get(name) !== true && withFlag.has(functionOf(record));
}

/** By its name alone, a flag such as `completed` would be the end time. */
export const flagsNamedLikeTimes: RecordStep = (records) => {
  const name = namesOf(records).find((each) => roleOf(each) === 'completion' && isFlag(records, each));
  if (name === undefined || !records.some((record) => record.get(name) === true)) return records;
  const isFalse = falseTest(records, name);
  return records.map((record) => changed(record, { [name]: undefined, answered: !isFalse(record) }));
};

/** Gives each flag the meaning that it has in this file. */
export const flags: RecordStep = (records, context) =>
  namesOf(records).reduce((all, name) => {
    if (absenceNames.test(plainName(name)) && isFlag(all, name)) return asAbsence(all, name);
    const isSuccess = roleOf(name) === 'success' && isFlag(all, name);
    if (!isSuccess || !all.some((record) => record.get(name) === true)) return all;
    return mayBeOutcome(all, name) ? asOutcome(all, name, context) : asResult(all, name, context);
  }, records);

/** A flag that writes set too describes the value. */
function asAbsence(records: Records, name: string): Records {
  const functionOf = functionReader(records);
  if (records.some((record) => record.get(name) === true && isPlainWrite(functionOf(record)))) return records;
  return records.map((record) =>
    changed(record, { [name]: undefined, ...(record.get(name) === true && { found: false }) }),
  );
}

/** False if the flag is false for all writes, although some read returned one of their values. */
function mayBeOutcome(records: Records, name: string): boolean {
  const [functionOf, valueOf] = [functionReader(records), readerOf(records, 'value')];
  const isCasFlag = reportsNoEffect(name, false, 'cas') && !reportsNoEffect(name, false, 'write');
  if (isCasFlag) return false;
  const writes = records.filter((record) => isPlainWrite(functionOf(record)));
  if (writes.some((write) => write.get(name) === true)) return true;
  const writesFalse = records.some((record) => record.get(name) === false);
  if (writesFalse && !writes.some((write) => write.get(name) === false)) return true;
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

/** The flag says whether a call succeeded. False without an error may also be an answer, such as "not found" or "no match". */
function asOutcome(records: Records, name: string, { reading }: StepContext): Records {
  const [functionOf, errorOf] = [functionReader(records), readerOf(records, 'error')];
  const names = namesOf(records);
  const isFalse = falseTest(records, name);
  const isExplained = (record: Fields): boolean =>
    !isUnset(errorOf(record)) || names.some((other) => saysUnanswered(other, record.get(other) ?? null));
  const unexplained = records.filter((record) => isFalse(record) && !isExplained(record));
  const hasPresence = names.some((other) => roleOf(other) === 'presence');
  const candidates = unexplained.filter((record) => mayBeAnswer(name, functionOf(record), hasPresence));
  const isInDoubt =
    name === nameOfRole(names, 'type') &&
    candidates.length > 0 &&
    !unexplained.some((record) => isPlainWrite(functionOf(record)));
  const areAnswers = isInDoubt && reading.assumes('falseIsAnswer', `a call has ${bare(name)} false`);
  const answers = new Set(areAnswers ? candidates : []);
  return records.map((record) => {
    if (answers.has(record))
      return changed(record, { [name]: true, [isCas(functionOf(record)) ? 'swapped' : 'found']: false });
    return isFalse(record) ? changed(record, { [name]: false }) : record;
  });
}

/** `hasPresence`: another field says whether a read found its key. */
export function mayBeAnswer(flag: string, f: string, hasPresence = false): boolean {
  return isCas(f) || (plainName(flag) === 'ok' && !hasPresence && queryFunctions.has(f));
}
