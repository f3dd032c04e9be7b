// Recordings of key-value stores often have the version and the revision beside the value. This moves them into the result, and rejects
// what the checker would otherwise drop: other versions, and members that it does not understand.

import { type History, HistoryError } from '../../history/history.ts';
import type { LoadedHistory } from '../../history/history-reader.ts';
import type { Call, Op } from '../../history/operation.ts';
import { IgnoredCounts } from '../../ignored.ts';
import { isJsonObject, type Json, sameValue } from '../../json.ts';
import { bare } from '../../json-errors.ts';
import { type OnUnchecked, type Role, roleOf } from '../../objects/kv/reading/members.ts';
import { isEnvelope, refusesKvCall } from '../../objects/kv/reading/read-reply.ts';
import { countOperations, extraFields } from '../fields/extra-fields.ts';
import { isVersionName } from '../fields/field-roles.ts';
import { mapAdvice } from '../records/map-records.ts';
import { textOf } from '../rules/versioned-values.ts';
import type { CallReader } from './known-calls.ts';

const versions: readonly Role[] = ['version', 'etag', 'modRevision', 'revision'];

/** By function: the fields that belong to its result. */
const resultFields: ReadonlyMap<string, readonly (Role | undefined)[]> = new Map([
  ...['get', 'put', 'create', 'update', 'batch'].map((f) => [f, versions] as const),
  ['delete', ['deleted', 'modRevision', 'revision']],
  ['list', ['revision', 'atomic', 'more']],
]);

export const kvTokens: CallReader = (loaded, { skipResults }) => {
  const recorded = loaded.history;
  const hasTokens = [...recorded.raw.ext.keys()].some((index) => tokensOf(recorded.op(index)).length > 0);
  const history = hasTokens ? recorded.changed((op) => withTokens(op, recorded)) : recorded;
  if (skipResults === true) return { ...loaded, history };
  const ignored = ignoredAfterTokens(loaded, history);
  rejectUnknownForms(history);
  const notes = hasTokens ? ['versions and revisions are read from separate fields'] : [];
  return { ...loaded, history, ignored, notes: [...loaded.notes, ...notes] };
};

function tokensOf({ type, f, ext = {} }: Op): (readonly [string, Json])[] {
  const roles = type === 'ok' ? resultFields.get(f) : undefined;
  return Object.entries(ext).filter(([name, token]) => token !== null && roles?.includes(roleOf(name)));
}

function withTokens(op: Op, history: History): Op {
  const tokens = Object.fromEntries(tokensOf(op));
  if (Object.keys(tokens).length === 0) return op;
  const { f, value = null, index } = op;
  const isEcho = history.raw.columns.value[index] === history.raw.columns.value[history.partner(index)];
  let result: Json = {};
  if (isJsonObject(value) && (f === 'get' ? isEnvelope(value) : !isEcho)) result = value;
  else if (f === 'get') result = { value };
  else if (f === 'list') result = { entries: value ?? [] };
  else if (value !== null && !isEcho && value !== 'OK')
    result = { [f === 'delete' ? 'deleted' : 'succeeded']: value };
  return { ...op, value: { ...tokens, ...(result as object) } };
}

/** `moved`: the history with the tokens in its results. Throws a HistoryError for a version that no result has taken. */
function ignoredAfterTokens({ history, ignored = [], hasWholeOperations }: LoadedHistory, moved: History) {
  const fields = extraFields(
    history,
    (name) => isVersionName(name) || [...resultFields.values()].flat().includes(roleOf(name)),
  );
  const counts = new IgnoredCounts(
    ignored.filter((each) => each.kind !== 'field' || fields.every(({ name }) => name !== each.name)),
  );
  for (const { name, values } of fields) {
    const unused: number[] = [];
    for (const [index, value] of values) {
      const isInvocation = history.type(index) === 'invoke';
      const end = isInvocation ? history.partner(index) : index;
      // Both events of a whole operation have all its fields.
      if (value === null || (isInvocation && hasWholeOperations === true && end !== -1)) continue;
      const isToken = tokensOf(history.op(index)).some(([token]) => token === name);
      if (isToken && sameValue(Object(moved.value(index))[name], value)) continue;
      const isOfAnswer = end !== -1 && history.type(end) === 'ok';
      // The specification gives no version to a deleted key, a list or a watch.
      const mayMatter = isInvocation || resultFields.get(history.f(index)) === versions;
      if (isVersionName(name) && isOfAnswer && mayMatter && value !== 0)
        throw new HistoryError(
          index,
          `the ${history.f(index)} has ${bare(name)} ${textOf(value)}, which the kv checker cannot use there; record a condition as ifVersion in the argument, and a returned version as version in the result, ${mapAdvice}`,
        );
      unused.push(index);
    }
    counts.add('field', name, countOperations(history, unused));
  }
  return counts.list();
}

/** Throws a HistoryError. */
function rejectUnknownForms(history: History): void {
  for (let id = 0; id < history.length; id++) {
    if (history.type(id) !== 'invoke' || history.isNemesis(id)) continue;
    const end = history.partner(id);
    const type = end === -1 ? 'info' : history.type(end);
    const call = { f: history.f(id), key: history.key(id) ?? '', value: history.value(id) ?? null };
    const problem = problemOf(call, type === 'ok' ? history.value(end) : undefined);
    // A call that had no effect need not be understood.
    if (problem === undefined || (type === 'fail' && refusesKvCall(call) !== undefined)) continue;
    const inArgument = problemOf(call, undefined);
    throw new HistoryError(inArgument === undefined ? end : id, `${inArgument ?? problem}, ${mapAdvice}`);
  }
}

/** An unknown member may change what the others mean, as `limit` does for a list. */
function problemOf(call: Call, answer: Json | undefined): string | undefined {
  const { f } = call;
  const part = answer === undefined ? 'argument' : 'result';
  let problem: string | undefined;
  const onUnchecked: OnUnchecked = (name, kind) => {
    if (kind === 'unknown')
      problem ??= `the ${part} of the ${f} has ${bare(name)}, which the kv checker does not understand; remove it if it does not change the meaning of the call`;
    else if (kind === 'value')
      problem ??= `the ${part} of the ${f} is ${bare(name)}, whose meaning is unclear; ${part === 'result' ? 'name it, as in {"revision": 7} or {"version": 7}' : 'record an object with named members'}`;
  };
  const why = refusesKvCall(call, answer, onUnchecked);
  return why === undefined ? problem : `the ${bare(f)} cannot be checked, because ${why}; correct it`;
}
