// What transactions read when they do not execute atomically: database-style snapshots, each with one check missing.

import { type Json, sameValue } from '../../../../checkers/json.ts';
import { correctServerRules, type ServerRules } from '../../server/server-rules.ts';
import type { Command, Condition, Operation, Transaction } from '../../state-machine/command.ts';
import { type Content, executeAll, type OperationResult } from '../../state-machine/operation.ts';
import { RegisterMap } from '../../state-machine/register.ts';

/** By command: its results on the state that the leader had when the request arrived. */
const resultsOnArrival = new WeakMap<Command, readonly OperationResult[]>();

/** Transactions write at their position in the log, but return what they read when they arrived. */
export const readOnArrival: ServerRules['commandFor'] = (requested, register) =>
  withSnapshot(requested, register, () => []);

/**
 * Like `readOnArrival`, unless a key that the transaction writes has changed since it arrived:
 * snapshot isolation.
 */
export const readOnArrivalUnlessOverwritten: ServerRules['commandFor'] = (requested, register) =>
  withSnapshot(requested, register, ({ then }) =>
    then.filter(({ op }) => op !== 'read').map(({ key }) => unchanged(key, register.content(key))),
  );

function withSnapshot(
  requested: Command,
  register: RegisterMap,
  conditionsOf: (transaction: Transaction) => readonly Condition[],
): Command {
  if (requested.op !== 'txn' || requested.if.length > 0 || readsOwnWrites(requested.then)) return requested;
  const [result] = executeAll(requested, (key) => register.content(key), 0);
  if (result.kind !== 'transacted') return requested;
  const command = { ...requested, if: conditionsOf(requested), else: requested.then };
  resultsOnArrival.set(command, result.results);
  return command;
}

function readsOwnWrites(operations: readonly Operation[]): boolean {
  return operations.some(
    ({ op, key }, at) =>
      op === 'read' && operations.slice(0, at).some((other) => other.op !== 'read' && other.key === key),
  );
}

function unchanged(key: string, { value, version = 0 }: Content): Condition {
  return value === undefined ? { key, absent: true } : { key, version };
}

export const snapshotResults: ServerRules['resultOf'] = (command, applied, register) => {
  const result = correctServerRules.resultOf(command, applied, register);
  const results = resultsOnArrival.get(command);
  if (results === undefined || result.kind !== 'transacted') return result;
  return { ...result, branch: 'then', results: result.branch === 'then' ? results : result.results };
};

const changesPerCopy = 20;
const copies = new WeakMap<RegisterMap, RegisterMap>();

/** Reads a copy of the registers that is renewed after some changes. */
export const readOldCopy: ServerRules['found'] = (key, register) => {
  let copy = copies.get(register);
  if (copy === undefined || register.version - copy.version >= changesPerCopy) {
    copy = new RegisterMap(register.entries(), register.version);
    copies.set(register, copy);
  }
  return { value: null, ...copy.read(key) };
};

/** The registers as reads see them, without the deferred transactions. */
interface View {
  readonly registers: RegisterMap;
  /** No two deferred transactions have a key in common. */
  deferred: Transaction[];
}

const views = new WeakMap<RegisterMap, View>();
const maxDeferred = 20;

/** Makes some transactions visible later than others that touch none of their keys. Each node chooses them by itself. */
export const applyOutOfOrder: ServerRules['apply'] = (machine, command, host) => {
  const { registers } = machine;
  const view = views.get(registers) ?? {
    registers: new RegisterMap(registers.entries(), registers.version),
    deferred: [],
  };
  views.set(registers, view);
  const result = machine.apply(command);
  if (command.op !== 'txn') {
    views.delete(registers);
    return result;
  }
  const keys = new Set(keysOf(command));
  const isDue = (other: Transaction, i: number) =>
    i < view.deferred.length - maxDeferred || keysOf(other).some((key) => keys.has(key));
  for (const other of view.deferred.filter(isDue)) view.registers.apply(other);
  view.deferred = view.deferred.filter((other, i) => !isDue(other, i));
  if ((registers.version + host.pid) % 2 === 0) view.deferred.push(command);
  else view.registers.apply(command);
  return result;
};

export const readOutOfOrder: ServerRules['found'] = (key, register) => {
  const view = views.get(register);
  return view === undefined ? register.read(key) : { value: null, ...view.registers.read(key) };
};

function keysOf({ if: conditions, then, else: otherwise }: Transaction): string[] {
  return [...conditions, ...then, ...otherwise].map(({ key }) => key);
}

/** Rolls back every tenth transaction by an append to a list that is already full. */
export const rollBackSome: ServerRules['commandFor'] = (requested, register) => {
  if (requested.op !== 'txn' || requested.if.length > 0 || register.version % 10 !== 0) return requested;
  return { ...requested, then: [...requested.then, { op: 'append', key: 'full', value: 0, limit: 0 }] };
};

interface Change {
  readonly before: Json | undefined;
  readonly value: Json;
}

/** Values that were never committed. Per register map, because a simulation runs many nodes in one process. */
const uncommitted = new WeakMap<RegisterMap, Map<string, Change>>();

function recordUncommitted(register: RegisterMap, key: string, value: Json): void {
  const changes = uncommitted.get(register) ?? new Map<string, Change>();
  uncommitted.set(register, changes.set(key, { before: register.read(key).value, value }));
}

export const recordRolledBack: ServerRules['commandFor'] = (requested, register) => {
  const command = rollBackSome(requested, register);
  if (command === requested || requested.op !== 'txn') return command;
  const [, contents] = executeAll(requested, (key) => register.content(key), 0);
  for (const [key, { value = null }] of contents) recordUncommitted(register, key, value);
  return command;
};

export const recordWrite: ServerRules['commandFor'] = (requested, register) => {
  const written = requested.op === 'once' ? requested.command : requested;
  if (written.op === 'write') recordUncommitted(register, written.key, written.value);
  return requested;
};

/** Returns the recorded uncommitted value until the register changes. */
export const readUncommitted: ServerRules['found'] = (key, register) => {
  const found = register.read(key);
  const change = uncommitted.get(register)?.get(key);
  return change !== undefined && sameValue(change.before, found.value) ? { value: change.value } : found;
};
