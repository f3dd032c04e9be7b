// Converts the operations of a recorded history to the columns of a transaction table.

import { ABSENT } from '../history/columns.ts';
import type { History } from '../history/history.ts';
import type { Json } from '../json.ts';
import {
  dataTypeOf,
  findReplyMismatch,
  type MicroOperation,
  microOperations,
  TransactionError,
} from './micro-operation.ts';
import { type DataType, FAILED, NEVER, NIL, OK, TransactionTable, UNKNOWN } from './transaction-table.ts';
import { hasRealTime } from './without-real-time.ts';

/** Throws a TransactionError. */
export function tableOfHistory(history: History, initial: Json = null): TransactionTable {
  const table = new TransactionTable(dataTypeOfHistory(history));
  table.events = history.length;
  table.hasRealTime = hasRealTime(history);
  setInitial(table, initial);
  const neverCompleted: number[] = [];
  for (let event = 0; event < history.length; event++) {
    if (history.isNemesis(event)) continue;
    const partner = history.partner(event);
    if (history.type(event) !== 'invoke') addTransaction(table, history, partner, event);
    else if (partner === ABSENT) neverCompleted.push(event);
  }
  for (const event of neverCompleted) addTransaction(table, history, event, ABSENT);
  return table;
}

function dataTypeOfHistory(history: History): DataType {
  for (let event = 0; event < history.length; event++) {
    if (history.isNemesis(event)) continue;
    for (const operation of microOperations(history.value(event), event)) {
      const type = dataTypeOf(operation);
      if (type !== undefined) return type;
    }
  }
  return 'lists';
}

function addTransaction(table: TransactionTable, history: History, invocation: number, end: number): void {
  const type = end === ABSENT ? 'info' : history.type(end);
  const isOk = type === 'ok';
  // Only a completion that is ok has the results of reads. Others may have no value at all.
  const event = isOk ? end : invocation;
  for (const operation of microOperations(history.value(event), event))
    addOperation(table, operation, isOk, event);
  if (isOk) checkReply(history, invocation, end);
  const status = isOk ? OK : type === 'fail' ? FAILED : UNKNOWN;
  const process = history.process(invocation) as number;
  table.endTransaction(status, process, invocation, isOk ? end : NEVER);
}

function checkReply(history: History, invocation: number, completion: number): void {
  const request = history.value(invocation);
  // Some recorders write the micro-operations only when the transaction ends.
  if (!Array.isArray(request)) return;
  const mismatch = findReplyMismatch(request as readonly Json[], history.value(completion));
  if (mismatch === undefined) return;
  const fix =
    'a completion must repeat the micro-operations of its invocation, with the results of the reads';
  throw new TransactionError(completion, `${mismatch}; ${fix}`);
}

function addOperation(
  table: TransactionTable,
  operation: MicroOperation,
  isOk: boolean,
  event: number,
): void {
  const { name, key, value } = operation;
  const type = dataTypeOf(operation);
  if (type !== undefined && type !== table.dataType) {
    const found = name === 'r' ? `reads a value of ${type}` : `has ${name === 'w' ? 'a write' : 'an append'}`;
    throw new TransactionError(event, `it ${found}, but the history uses ${table.dataType}`);
  }
  const row = table.keyRow(key);
  if (name !== 'r') table.addOp(1, row, table.codes.of(value));
  else if (!isOk) return;
  else if (table.dataType === 'registers') table.addOp(0, row, value === null ? NIL : table.codes.of(value));
  else {
    const list = ((value ?? []) as readonly Json[]).map((element) => table.codes.of(element));
    table.addListRead(row, list, list.length);
  }
}

/** `initial`: the value of every register before the history; null if none was written. */
export function setInitial(table: TransactionTable, initial: Json): void {
  if (initial !== null) table.initial = table.codes.of(initial);
}
