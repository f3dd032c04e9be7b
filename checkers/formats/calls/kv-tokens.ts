// Recordings of key-value stores often have the version and the revision beside the value. This moves them into the result, and refuses
// members that the checker does not understand.

import { type History, HistoryError } from '../../history/history.ts';
import type { Op } from '../../history/operation.ts';
import { isJsonObject, type Json } from '../../json.ts';
import { bare } from '../../json-errors.ts';
import { isEnvelope, refusesKvCall } from '../../objects/kv/kv-calls.ts';
import { type Role, roleOf } from '../../objects/kv/reading/members.ts';
import type { CallReader } from './known-calls.ts';

const written: readonly Role[] = ['version', 'etag', 'modRevision', 'revision'];

/** By function. A revision beside a get's value may be the key's revision, which would not be a snapshot of the store. */
const fields: Readonly<Record<string, readonly (Role | undefined)[]>> = {
  get: ['version', 'etag', 'modRevision'],
  put: written,
  create: written,
  update: written,
  batch: written,
  delete: ['deleted', 'modRevision', 'revision'],
  list: ['revision', 'atomic', 'more'],
};

export const kvTokens: CallReader = (loaded, { skipResults }) => {
  const used = new Set<string>();
  for (const index of loaded.history.raw.ext.keys())
    for (const [name] of tokensOf(loaded.history.op(index))) used.add(bare(name));
  const history =
    used.size === 0 ? loaded.history : loaded.history.changed((op) => withTokens(op, loaded.history));
  if (skipResults !== true) refuseUnknownMembers(history);
  if (used.size === 0) return loaded;
  const notes = loaded.notes.flatMap((note) => withoutFields(note, used));
  return { ...loaded, history, notes: [...notes, 'versions and revisions are read from separate fields'] };
};

function tokensOf({ type, f, ext = {} }: Op): (readonly [string, Json])[] {
  if (type !== 'ok' || !Object.hasOwn(fields, f)) return [];
  return Object.entries(ext).filter(([name, token]) => token !== null && fields[f]?.includes(roleOf(name)));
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

/** Corrects the note that lists the ignored fields. */
function withoutFields(note: string, used: ReadonlySet<string>): string[] {
  const [, names] = /^(?:a field is|fields are) ignored: (.*)$/.exec(note) ?? [];
  if (names === undefined) return [note];
  const rest = names.split(', ').filter((name) => !used.has(name));
  return rest.length === 0
    ? []
    : [`${rest.length === 1 ? 'a field is' : 'fields are'} ignored: ${rest.join(', ')}`];
}

/** An unknown member may change what the others mean, as `limit` does for a list. Throws a HistoryError. */
function refuseUnknownMembers(history: History): void {
  for (let id = 0; id < history.length; id++) {
    if (history.type(id) !== 'invoke' || history.isNemesis(id)) continue;
    const end = history.partner(id);
    const [f, key, value] = [history.f(id), history.key(id) ?? '', history.value(id) ?? null];
    let unknown: string | undefined;
    const onUnchecked = (name: string, isKnown: boolean): void =>
      void (unknown ??= isKnown ? undefined : name);
    refusesKvCall(
      { f, key, value },
      end !== -1 && history.type(end) === 'ok' ? history.value(end) : undefined,
      onUnchecked,
    );
    if (unknown === undefined) continue;
    const name = unknown;
    unknown = undefined;
    refusesKvCall({ f, key, value }, undefined, onUnchecked);
    throw new HistoryError(
      unknown === undefined ? end : id,
      `the ${unknown === undefined ? 'result' : 'argument'} of the ${f} has ${bare(name)}, which the kv checker does not understand; remove it if it does not change the meaning of the call`,
    );
  }
}
