// A recorder may mark the calls that timed out in a field of any name. Such a call may take effect later, or never.

import { phases } from '../../faults/fault-spans.ts';
import { mayBeUnanswered, meaningOf } from '../../history/error-meanings.ts';
import type { LoadedHistory } from '../../history/history-reader.ts';
import { isJsonObject, type Json } from '../../json.ts';
import { bare } from '../../json-errors.ts';
import { countOperations, type ExtraField, extraFields } from '../fields/extra-fields.ts';
import { roleOf, saysUnanswered } from '../fields/field-roles.ts';
import { outcomes } from '../fields/stated-outcome.ts';
import { isUnset } from '../records/structs/record-fields.ts';
import { plainName } from '../table/table-columns.ts';
import { isAcknowledgement } from './classify-result.ts';
import type { CallReader } from './known-calls.ts';

/** Flags that are plainly what a call returned. */
const resultFlags = /^(?:key_|was_)?(?:existed|deleted|removed|created)$/;

/** Asks whether an unchecked field marks timeouts, unless the file says that its calls succeeded. */
export const timeoutMarks: CallReader = (loaded, { reading, skipResults }) => {
  const { history, notes, ignored = [] } = loaded;
  const unchecked = new Set(ignored.flatMap(({ kind, name }) => (kind === 'field' ? name : [])));
  if (skipResults === true || unchecked.size === 0 || phases(history).length > 0) return loaded;
  const isUnknown = (name: string): boolean =>
    unchecked.has(name) && roleOf(name) === undefined && !resultFlags.test(plainName(name));
  const marks = extraFields(history, isUnknown)
    .map((field) => ({ name: bare(field.name), completions: markedCompletions(loaded, field) }))
    .filter(({ completions }) => completions.length > 0);
  const names = marks.map(({ name }) => name).join(' or ');
  if (marks.length === 0 || !reading.assumes('fieldsMarkTimeouts', `the field ${names}`)) return loaded;
  return {
    ...loaded,
    history: history.withOutcomes(
      marks.flatMap(({ completions }) => completions),
      'info',
    ),
    notes: [...notes, `a call that ${names} marks is treated as having an unknown outcome`],
  };
};

function markedCompletions(loaded: LoadedHistory, { name, values }: ExtraField): number[] {
  const { history, areSuccessesAssumed } = loaded;
  const completions = [...values].filter(([index]) => history.type(index) !== 'invoke');
  const [trues = 0, falses = 0] = [true, false].map(
    (flag) => completions.filter(([, value]) => value === flag).length,
  );
  // Most calls get an answer, whether the flag says so with true or with false.
  const mark = !(falses > 0 && falses < trues);
  const namesError = /(?:^|_)(?:err|error|errno|exception|failure|fault)(?:_|$)/.test(plainName(name));
  const marked = completions.filter(([index, value]) => {
    if (history.type(index) === 'fail') return value === true;
    if (history.type(index) !== 'ok') return false;
    // A cas may be ok, and yet have been refused.
    if (history.f(index) === 'cas' && value === false && trues > 0) return true;
    if (areSuccessesAssumed !== true) return false;
    if (typeof value === 'boolean') return value === mark;
    if (isJsonObject(value) && Object.entries(value).some(saysTimeout)) return true;
    if (typeof value !== 'string') return namesError && !isUnset(value);
    if ((outcomes.get(value.toLowerCase()) ?? 'ok') !== 'ok') return true;
    return namesError ? !isAcknowledgement(value) : mayBeUnanswered(meaningOf({ code: value }));
  });
  const calls = countOperations(history, history.raw.columns.type.keys());
  return marked.length < calls ? marked.map(([index]) => index) : [];
}

/** For a member of a field such as Porcupine's `Metadata`. */
function saysTimeout([name, value]: readonly [string, Json]): boolean {
  return (
    saysUnanswered(name, value) || (typeof value === 'string' && mayBeUnanswered(meaningOf({ code: value })))
  );
}
