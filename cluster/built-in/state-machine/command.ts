// The commands of the state machine, and their encoding in the log.

import * as v from 'valibot';
import { canonicalJson, type Json } from '../../../checkers/json.ts';

const key = v.string();
const value = v.custom<Json>((given) => given !== undefined);
const integer = v.pipe(v.number(), v.safeInteger());
const count = v.pipe(integer, v.minValue(0));

const write = v.strictObject({ op: v.literal('write'), key, value });
/**
 * Appends the value to the list in the key; an absent key counts as the empty list. `limit` is the
 * list's maximum size, as the length of its JSON text in UTF-16 units. The limit is part of the log
 * entry, so that every server version replays it with the same result. Entries from early versions
 * have no limit.
 */
const append = v.strictObject({ op: v.literal('append'), key, value, limit: v.exactOptional(count) });
/** Adds to the integer in the key; an absent key counts as 0. */
const add = v.strictObject({ op: v.literal('add'), key, amount: integer });
/** `version`: see `Content` in operation.ts. */
const condition = v.union([
  v.strictObject({ key, value }),
  v.strictObject({ key, version: count }),
  v.strictObject({ key, absent: v.literal(true) }),
]);
/** One step of a transaction. */
const operation = v.variant('op', [
  v.strictObject({ op: v.literal('read'), key }),
  v.strictObject({ op: v.literal('delete'), key }),
  write,
  append,
  add,
]);
const operations = v.pipe(v.array(operation), v.readonly());

/** Executes `then` if all conditions hold, and `else` otherwise. If an operation is impossible, nothing is changed. */
export const transactionShape = v.strictObject({
  op: v.literal('txn'),
  if: v.pipe(v.array(condition), v.readonly()),
  then: operations,
  else: operations,
});
/** A change of registers. Executing it twice may have an effect twice. */
const registerCommandShape = v.variant('op', [
  write,
  append,
  add,
  /** Sets the key to `to` if it holds `from`. An absent key equals nothing, not even null. */
  v.strictObject({ op: v.literal('cas'), key, from: value, to: value }),
  transactionShape,
]);
/**
 * Commands of client sessions (Ongaro's dissertation, §6.3). `atMs` is log time: the leader stamps each command, and the
 * state machine has no other clock.
 */
const sessionCommandShape = v.variant('op', [
  /** Opens a session that expires after `idleMs` without use. */
  v.strictObject({ op: v.literal('open-session'), atMs: count, idleMs: count }),
  v.strictObject({ op: v.literal('close-session'), atMs: count, session: count }),
  /**
   * Executes `command`, unless the session has executed this sequence number before. `keep`: results up to this size are
   * kept for repetitions, as the length of the JSON text in UTF-16 units. If absent, as in early versions, all results
   * are kept.
   */
  v.strictObject({
    op: v.literal('once'),
    atMs: count,
    session: count,
    sequence: count,
    command: registerCommandShape,
    keep: v.exactOptional(count),
  }),
]);
const commandShape = v.variant('op', [registerCommandShape, sessionCommandShape]);

export type Condition = v.InferOutput<typeof condition>;
export type Operation = v.InferOutput<typeof operation>;
export type Transaction = v.InferOutput<typeof transactionShape>;
export type RegisterCommand = v.InferOutput<typeof registerCommandShape>;
export type SessionCommand = v.InferOutput<typeof sessionCommandShape>;
export type Command = RegisterCommand | SessionCommand;

/** The `limit` of new appends: each append copies the list, and each read sends it. */
export const maxListSize = 1024 * 1024;
/** The `keep` of new commands in sessions. */
export const maxResultSize = 1024;

/** Equal commands have equal encodings, which are never empty. Throws TypeError for values that JSON cannot represent. */
export function encodeCommand(command: Command): string {
  return canonicalJson(command);
}

/** Throws TypeError for any text that {@link encodeCommand} does not produce. */
export function decodeCommand(data: string): Command {
  try {
    return v.parse(commandShape, JSON.parse(data));
  } catch (cause) {
    const excerpt = data.length > 80 ? `${data.slice(0, 80)}…` : data;
    throw new TypeError(`not a register command: ${JSON.stringify(excerpt)}`, { cause });
  }
}

/** The command with this limit for its appends, or without one. */
export function withLimit(command: RegisterCommand, limit?: number): RegisterCommand {
  const limited = <C extends { readonly op: string }>(one: C): C =>
    one.op === 'append' ? { ...one, limit } : one;
  if (command.op !== 'txn') return limited(command);
  return { ...command, then: command.then.map(limited), else: command.else.map(limited) };
}
