import { type History, HistoryError } from '../../history/history.ts';
import type { Op, Process } from '../../history/operation.ts';
import { canonicalJson, type Json, sameValue } from '../../json.ts';
import { bare } from '../../json-errors.ts';
import { membersOf } from '../../objects/map/map-members.ts';
import { readableJson } from '../../readable-json.ts';
import type { CallReader } from './known-calls.ts';

const ownerNames = ['client', 'owner', 'holder', 'node'];
const tokenNames = ['fence', 'token'];
const functions = new Set(['acquire', 'release']);
/** Two different values may also be an owner, and another client that released its lock. */
const minIds = 3;

/**
 * Jepsen's tests of Hazelcast call a lock with an id of the request, and get `{client, fence, uid}`. Here a call has its owner as its
 * value, or none, and an acquire returns its token.
 */
export const lockOwners: CallReader = (loaded) => {
  const { history, notes } = loaded;
  const calls = history.opsWhere(({ f }) => functions.has(f));
  const answers = calls.filter(({ type, value }) => type === 'ok' && membersOf(value) !== undefined);
  if (answers.length === 0 && !haveRequestIds(calls)) return loaded;
  for (const { index, f, value } of answers) {
    if (memberIn(value, [...ownerNames, ...tokenNames]) !== undefined) continue;
    const found = bare(readableJson(value ?? null));
    throw new HistoryError(
      index,
      `the ${f} returned ${found}; expected its token, or a map with client and fence`,
    );
  }
  const owners = ownersOf(calls, answers);
  const changed = history.changed((op) => {
    if (!functions.has(op.f)) return op;
    const { value: _, ...rest } = op;
    const value = op.type === 'ok' ? tokenOf(op, history) : owners?.get(op.process);
    return value === undefined ? rest : { ...rest, value };
  });
  const note =
    owners === undefined
      ? "the calls do not identify the lock's owner, so any client may release it"
      : "the lock's owner is the client that its calls returned";
  return { ...loaded, history: changed, notes: [...notes, note] };
};

/** By process; undefined unless each has exactly one. */
function ownersOf(calls: readonly Op[], answers: readonly Op[]): ReadonlyMap<Process, Json> | undefined {
  const owners = new Map<Process, Json>();
  for (const { process, value } of answers) {
    const owner = memberIn(value, ownerNames);
    if (owner === undefined || !sameValue(owners.get(process) ?? owner, owner)) return undefined;
    owners.set(process, owner);
  }
  return calls.every(({ process }) => owners.has(process)) ? owners : undefined;
}

function tokenOf({ f, value, index }: Op, history: History): Json | undefined {
  if (f !== 'acquire' || sameValue(value, history.value(history.partner(index)))) return undefined;
  if (membersOf(value) === undefined) return value;
  const token = memberIn(value, tokenNames);
  // Hazelcast has 0 where there is no token.
  return token === 0 ? undefined : token;
}

/** Whether no two calls have the same value, as if each had the id of its request. */
function haveRequestIds(calls: readonly Op[]): boolean {
  const invocations = calls.filter(({ type }) => type === 'invoke');
  const ids = new Set(
    invocations.flatMap(({ value }) => (value === undefined ? [] : [canonicalJson(value)])),
  );
  const areNew = ids.size === invocations.length && ids.size >= minIds;
  return areNew && invocations.some(({ f }) => f === 'release');
}

/** The first of these members. Keywords of EDN have a colon. */
function memberIn(value: Json | undefined, names: readonly string[]): Json | undefined {
  const members = new Map(membersOf(value)?.map(([name, member]) => [name.replace(/^:/u, ''), member]));
  const name = names.find((each) => members.has(each));
  return name === undefined ? undefined : (members.get(name) ?? undefined);
}
