// Generates large transaction histories of a strict serializable store, directly as a table. Each transaction has 1 to 4
// operations on ten active keys, and a key is retired after 32 writes.

import { randomNumbers } from '../random-numbers.ts';
import { type DataType, NEVER, NIL, OK, TransactionTable, UNKNOWN } from './transaction-table.ts';

const activeKeys = 10;
const writesPerKey = 32;

export interface TransactionShape {
  readonly dataType: DataType;
  readonly transactions: number;
  readonly clients: number;
  /** Two transactions in the middle each miss the write of the other. */
  readonly writeSkew?: boolean;
}

export function simulatedTransactions(
  { dataType, transactions, clients, writeSkew = false }: TransactionShape,
  seed: number,
): TransactionTable {
  const random = randomNumbers(seed);
  const table = new TransactionTable(dataType);
  const keys = Array.from({ length: activeKeys }, (_, key) => ({ key, values: [] as number[] }));
  let nextKey = activeKeys;
  /** By client: the event that invoked its open transaction, or -1. */
  const open = new Int32Array(clients).fill(-1);
  const process = Int32Array.from({ length: clients }, (_, client) => client);
  let processes = clients;
  for (table.events = 0; table.size < transactions;) {
    const event = table.events++;
    const client = Math.floor(random() * clients);
    if (open[client] === -1) {
      open[client] = event;
      continue;
    }
    // It takes effect at its completion.
    const isUnknown = random() < 0.01;
    for (let left = 1 + Math.floor(random() * 4); left > 0; left--) {
      const place = Math.min(activeKeys - 1, Math.floor(-Math.log(1 - random()) * 3));
      const { key, values } = keys[place]!;
      const row = table.keyRow(key);
      if (random() < 0.5) {
        values.push(values.length + 1);
        table.addOp(1, row, values.length);
        if (values.length === writesPerKey) keys[place] = { key: nextKey++, values: [] };
      } else if (isUnknown) continue;
      else if (dataType === 'lists') table.addListRead(row, values, values.length);
      else table.addOp(0, row, values.length === 0 ? NIL : values.length);
    }
    table.endTransaction(
      isUnknown ? UNKNOWN : OK,
      process[client]!,
      open[client]!,
      isUnknown ? NEVER : event,
    );
    open[client] = -1;
    if (isUnknown) process[client] = processes++;
    if (writeSkew && table.size === transactions >> 1) addWriteSkew(table);
  }
  return table;
}

/** Two concurrent transactions of new processes on new keys. */
function addWriteSkew(table: TransactionTable): void {
  const pair = [table.keyRow('x'), table.keyRow('y')] as const;
  const { events, dataType } = table;
  for (const [i, [read, write]] of [pair, [pair[1], pair[0]] as const].entries()) {
    table.addOp(0, read, dataType === 'lists' ? 0 : NIL);
    table.addOp(1, write, 1);
    table.endTransaction(OK, 2 ** 28 + i, events + i, events + 2 + i);
  }
  table.events += 4;
}
