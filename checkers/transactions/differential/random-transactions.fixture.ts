// Random histories of a few transactions on two keys, most of them with some wrong reads.

import { randomNumbers } from '../../random-numbers.ts';
import type { DataType } from '../transaction-table.ts';
import type { ScriptedOperation, ScriptedTransaction } from './scripted-transactions.fixture.ts';

export const KEYS = [0, 1];

export function randomTransactions(
  seed: number,
  dataType: DataType,
  maxTransactions = 5,
): ScriptedTransaction[] {
  const random = randomNumbers(seed);
  const below = (limit: number): number => Math.floor(random() * limit);
  const count = 2 + below(maxTransactions - 1);
  const nextValue = [1, 1];
  const calls = Array.from(
    { length: count },
    () =>
      ({
        operations: Array.from({ length: 1 + below(3) }, (): ScriptedOperation => {
          const key = below(2);
          return random() < 0.5 ? { key } : { key, write: nextValue[key]!++ };
        }),
        type: random() < 0.8 ? 'ok' : random() < 0.4 ? 'fail' : 'info',
      }) as const,
  );
  const transactions = withTimes(calls, 1 + below(3), random);
  // The store runs them roughly in the order of their invocations. A wrong read sees another moment.
  const start = new Map(transactions.map((each) => [each, each.invoked + below(4)]));
  const order = [...transactions].sort((a, b) => start.get(a)! - start.get(b)!);
  const wrong = random() < 0.3 ? 0 : 0.1 + random() * 0.5;
  const tookEffect = new Set(
    transactions.filter(({ type }) => type === 'ok' || (type === 'info' && random() < 0.6)),
  );
  for (const transaction of transactions) {
    if (transaction.type !== 'ok') continue;
    const own: ScriptedOperation[] = [];
    for (const operation of transaction.operations) {
      if (operation.write !== undefined) {
        own.push(operation);
        continue;
      }
      const seen = order
        .slice(0, random() < wrong ? below(count + 1) : order.indexOf(transaction))
        .filter((other) => other !== transaction && (tookEffect.has(other) || random() < 0.02))
        .flatMap(({ operations }) => operations);
      const values = [...seen, ...own].flatMap(({ key, write }) =>
        key === operation.key && write !== undefined && random() > 0.01 ? [write] : [],
      );
      operation.result = dataType === 'lists' ? values : (values.at(-1) ?? null);
    }
  }
  return transactions;
}

/** Each client runs one transaction at a time, and has a new process after an unknown outcome. */
function withTimes(
  calls: readonly Pick<ScriptedTransaction, 'operations' | 'type'>[],
  clients: number,
  random: () => number,
): ScriptedTransaction[] {
  const transactions: ScriptedTransaction[] = [];
  const waiting = [...calls];
  const open: Omit<ScriptedTransaction, 'completed'>[] = [];
  const free = Array.from({ length: clients }, (_, process) => process);
  let processes = clients;
  for (let event = 0; waiting.length + open.length > 0; event++) {
    const canInvoke = waiting.length > 0 && free.length > 0;
    if (canInvoke && (open.length === 0 || random() < 0.6)) {
      const [process] = free.splice(Math.floor(random() * free.length), 1);
      open.push({ ...waiting.shift()!, process: process!, invoked: event });
    } else {
      const [transaction] = open.splice(Math.floor(random() * open.length), 1);
      transactions.push({ ...transaction!, completed: event });
      free.push(transaction!.type === 'info' ? processes++ : transaction!.process);
    }
  }
  return transactions;
}
