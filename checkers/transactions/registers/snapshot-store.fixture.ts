// A simulated store of registers with snapshot isolation: a transaction reads from a snapshot, and aborts if another one has
// committed a write to one of its keys since.

import { randomNumbers } from '../../random-numbers.ts';
import { FAILED, NEVER, NIL, OK, TransactionTable } from '../transaction-table.ts';

const keys = 10;

interface Running {
  readonly invoked: number;
  snapshot?: Int32Array;
  end?: (event: number) => void;
}

export function snapshotStore(transactions: number, clients: number, seed: number): TransactionTable {
  const random = randomNumbers(seed);
  const table = new TransactionTable('registers');
  for (let key = 0; key < keys; key++) table.keyRow(key);
  const current = new Int32Array(keys).fill(NIL);
  const running = new Map<number, Running>();
  let value = 0;
  while (table.size < transactions) {
    const client = Math.floor(random() * clients);
    const transaction = running.get(client);
    if (transaction === undefined) running.set(client, { invoked: table.events++ });
    else if (transaction.snapshot === undefined) transaction.snapshot = current.slice();
    else if (transaction.end === undefined)
      transaction.end = commit(client, transaction.invoked, transaction.snapshot);
    else {
      transaction.end(table.events++);
      running.delete(client);
    }
  }
  // Finish the running transactions, because their commits may have been read.
  for (const { end } of running.values()) end?.(table.events++);
  return table;

  function commit(client: number, invoked: number, snapshot: Int32Array): (event: number) => void {
    const own = snapshot.slice();
    const ops = Array.from({ length: 1 + Math.floor(random() * 4) }, () => {
      const key = Math.floor(random() * keys);
      const isWrite = random() < 0.5 ? 1 : 0;
      if (isWrite === 1) own[key] = ++value;
      return [isWrite, key, own[key]!] as const;
    });
    const written = ops.flatMap(([isWrite, key]) => (isWrite === 1 ? [key] : []));
    const isOk = written.every((key) => current[key] === snapshot[key]);
    if (isOk) for (const key of written) current[key] = own[key]!;
    return (event) => {
      for (const op of ops) table.addOp(...op);
      table.endTransaction(isOk ? OK : FAILED, client, invoked, isOk ? event : NEVER);
    };
  }
}
