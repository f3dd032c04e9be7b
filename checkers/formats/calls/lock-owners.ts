import { type History, HistoryError } from '../../history/history.ts';
import type { Op, Process } from '../../history/operation.ts';
import { hasOperation } from '../../history/operation-kinds.ts';
import { canonicalJson, type Json, sameValue } from '../../json.ts';
import { bare } from '../../json-errors.ts';
import { membersOf } from '../../objects/map/map-members.ts';
import { readableJson } from '../../readable-json.ts';
import type { CallReader } from './known-calls.ts';

const ownerNames = ['client', 'owner', 'holder', 'node'];
const tokenNames = ['fence', 'token'];
const functions = new Set(['acquire', 'release']);
/** Two distinct values could also be an owner and another client that released its lock. */
const minRequestIds = 3;

/**
 * Jepsen's Hazelcast tests call a lock with a request ID and get `{client, fence, uid}` back. Converts such
 * calls so that their value is the owner, if known, and an acquire returns its token.
 */
export const lockOwners: CallReader = (loaded) => {
  const { history, notes } = loaded;
  if (!hasOperation(history, ({ f }) => functions.has(f))) return loaded;
  const calls = history.opsWhere(({ f }) => functions.has(f));
  const replies = calls.filter(({ type, value }) => type === 'ok' && membersOf(value) !== undefined);
  if (replies.length === 0 && !haveRequestIds(calls)) return loaded;
  for (const { index, f, value } of replies) {
    if (memberIn(value, [...ownerNames, ...tokenNames]) !== undefined) continue;
    const found = bare(readableJson(value ?? null));
    throw new HistoryError(
      index,
      `the ${f} returned ${found}; expected its token, or a map with client and fence`,
    );
  }
  const owners = ownersOf(calls, replies);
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

/** The owner by process; undefined unless each process has exactly one. */
function ownersOf(calls: readonly Op[], replies: readonly Op[]): ReadonlyMap<Process, Json> | undefined {
  const owners = new Map<Process, Json>();
  for (const { process, value } of replies) {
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
  // Hazelcast uses 0 for no token.
  return token === 0 ? undefined : token;
}

/** Whether all calls have distinct values, which suggests that they are request IDs. */
function haveRequestIds(calls: readonly Op[]): boolean {
  const invocations = calls.filter(({ type }) => type === 'invoke');
  const ids = new Set(
    invocations.flatMap(({ value }) => (value === undefined ? [] : [canonicalJson(value)])),
  );
  const areUnique = ids.size === invocations.length && ids.size >= minRequestIds;
  return areUnique && invocations.some(({ f }) => f === 'release');
}

/** The first member with one of these names, ignoring the colon of an EDN keyword. */
function memberIn(value: Json | undefined, names: readonly string[]): Json | undefined {
  const members = new Map(membersOf(value)?.map(([name, member]) => [name.replace(/^:/u, ''), member]));
  const name = names.find((each) => members.has(each));
  return name === undefined ? undefined : (members.get(name) ?? undefined);
}
