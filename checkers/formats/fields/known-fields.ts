// Applies or rejects the extra fields of a recording that change what its operations mean. Built-in models
// see only the function, the key and the value, so any other field would be ignored.

import { type History, HistoryError } from '../../history/history.ts';
import { HistoryFileError } from '../../history/history-file-error.ts';
import type { LoadedHistory } from '../../history/history-reader.ts';
import { isPair } from '../../history/keys.ts';
import { type Json, sameValue } from '../../json.ts';
import { bare } from '../../json-errors.ts';
import { Reading } from '../../readings/reading.ts';
import { withFailedCalls } from '../calls/failed-calls.ts';
import { mapAdvice } from '../records/map-records.ts';
import { textOf } from '../rules/versioned-values.ts';
import { plainName, processNameOf } from '../table/table-columns.ts';
import { disputedOutcomes } from './disputed-outcomes.ts';
import { type ExtraField, extraFields, ignoringField } from './extra-fields.ts';
import { conditionalCalls, readCalls, reportsNoEffect, roleOf } from './field-roles.ts';
import { keyField } from './key-field.ts';
import { presenceField } from './presence-field.ts';
import { resultField } from './result-field.ts';
import { unansweredField } from './unanswered-field.ts';

/** Returns undefined if it does not use the field. Throws a HistoryError if the field's meaning is unclear. */
export type FieldReader = (loaded: LoadedHistory, field: ExtraField) => LoadedHistory | undefined;

/** Faultline records `returned`, and `original` in counterexamples. The log checker reads the others. */
const knownElsewhere = new Set(['returned', 'original', 'rebalance-log', 'seek-to-beginning?', 'final?']);

/** `file` is the name for messages. Throws a HistoryFileError. */
export function withKnownFields(
  recorded: LoadedHistory,
  file: string,
  reading = new Reading(),
): LoadedHistory {
  let loaded = disputedOutcomes(recorded, reading);
  try {
    // The other fields of a call without an answer say nothing, so those calls are found first.
    const others: ExtraField[] = [];
    for (const field of extraFields(recorded.history)) {
      const read = unansweredField(loaded, field);
      loaded = read ?? loaded;
      if (read === undefined) others.push(field);
    }
    for (const field of others) {
      const { name } = field;
      rejectUnsupported(loaded.history, field);
      const read = applyField(loaded, field);
      if (read !== undefined) loaded = read;
      else if (!knownElsewhere.has(name) && !namesProcess(loaded.history, field))
        loaded = ignoringField(loaded, name, field.values.keys());
    }
  } catch (error) {
    if (!(error instanceof HistoryError)) throw error;
    throw new HistoryFileError(file, loaded.lineOf?.(error.index), error.message);
  }
  return loaded;
}

/** Whether the field is the source of the process, or says nothing more. */
function namesProcess(history: History, { name, values }: ExtraField): boolean {
  if (processNameOf([name]) === undefined) return false;
  const byProcess = new Map(Array.from(values, ([index, value]) => [history.process(index), value]));
  return [...values].every(([index, value]) => sameValue(byProcess.get(history.process(index)), value));
}

/** Like {@link withKnownFields} for a custom model, which gets every field and decides what the unclear ones mean. */
export function withCustomFields(recorded: LoadedHistory): LoadedHistory {
  let loaded = recorded;
  const passed: string[] = [];
  for (const field of extraFields(recorded.history)) {
    const read = applyIfClear(loaded, field);
    if (read !== undefined) loaded = read;
    else if (!knownElsewhere.has(field.name) && processNameOf([field.name]) === undefined)
      passed.push(bare(field.name));
  }
  if (passed.length === 0) return loaded;
  return {
    ...loaded,
    notes: [...loaded.notes, `passed to the model as members of call and result: ${passed.join(', ')}`],
  };
}

const applyField: FieldReader = (loaded, field) =>
  successField(loaded, field) ??
  presenceField(loaded, field) ??
  resultField(loaded, field) ??
  keyField(loaded, field);

const applyIfClear: FieldReader = (loaded, field) => {
  try {
    return applyField(loaded, field);
  } catch (error) {
    if (error instanceof HistoryError) return undefined;
    throw error;
  }
};

const successField: FieldReader = (loaded, { name, values }) => {
  if (roleOf(name) !== 'success') return undefined;
  const { history, notes } = loaded;
  const declined = [...values].flatMap(([index, value]) =>
    history.type(index) === 'ok' && reportsNoEffect(name, value, history.f(index)) ? index : [],
  );
  const failed = declined.filter((index) => conditionalCalls.has(history.f(index)));
  if (failed.length === 0) return declined.length === 0 ? loaded : undefined;
  const note = `operations with ${bare(name)} false are treated as failed`;
  return { ...loaded, history: withFailedCalls(history, failed), notes: [...notes, note] };
};

function rejectUnsupported(history: History, { name, values }: ExtraField): void {
  const role = roleOf(name);
  if (role !== 'modifier' && role !== 'amount') return;
  for (const [index, value] of values) {
    const f = history.f(index);
    const isInvocation = history.type(index) === 'invoke';
    const [invocation, completion] = isInvocation
      ? [index, history.partner(index)]
      : [history.partner(index), index];
    if (completion !== -1 && history.type(completion) === 'fail') continue;
    const argument = history.value(invocation);
    let fix: string | undefined;
    if (role === 'modifier' && !readCalls.has(f) && isModifier(name, value, f, argument))
      fix = `which would not be checked; record a conditional write as a cas with the value [from, to] or an update with {value, ifVersion}, remove the field, ${mapAdvice}`;
    else if (role === 'amount' && /^(?:inc|dec|add)/.test(f) && (argument ?? 1) !== Number(value))
      fix = 'which would be ignored; put the amount in value';
    if (fix !== undefined)
      throw new HistoryError(index, `the ${f} has ${bare(name)} ${textOf(value)}, ${fix}`);
  }
}

/** False for a default such as a TTL of 0, and for a further condition of a cas that has its pair, unless it contradicts that pair. */
function isModifier(name: string, value: Json, f: string, argument: Json | undefined): boolean {
  if (value === null || value === false || value === '' || value === 'false') return false;
  if (/^(?:ttl|expir|priority)/.test(plainName(name))) return !(Number(value) <= 0);
  if (f !== 'cas' || !isPair(argument)) return true;
  const [from] = argument;
  const isExpectedValue = /^(?:expect|expected|prev|previous|old)(?:_val|_value)?$/.test(plainName(name));
  return isExpectedValue && !sameValue(from, value) && textOf(from) !== value;
}
