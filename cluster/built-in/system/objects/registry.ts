// The objects other than registers that the built-in register's clients support, each with its calls.

import type { Client } from '../../../../harness/core/system.ts';
import { bankCalls } from './bank.ts';
import { counterCalls, idCalls } from './counter.ts';
import { fencingCalls } from './fencing.ts';
import { kvCalls } from './kv.ts';
import { lockCalls } from './lock.ts';
import { logCalls } from './log.ts';
import { queueCalls } from './queue.ts';
import { setCalls } from './set.ts';
import type { ObjectCalls } from './transact.ts';

/** The register executes transactions itself. */
const transactionCalls: ObjectCalls = (register) => (call, signal) => register.invoke(call, signal);

const objects: Readonly<Record<string, readonly [calls: readonly string[], answer: ObjectCalls]>> = {
  set: [['add', 'read'], setCalls],
  queue: [['enqueue', 'dequeue'], queueCalls],
  lock: [['acquire', 'release'], lockCalls],
  fencing: [['acquire', 'put', 'release'], fencingCalls],
  counter: [['add', 'read'], counterCalls],
  ids: [['generate'], idCalls],
  bank: [['open', 'transfer', 'read'], bankCalls],
  log: [['send', 'poll'], logCalls],
  kv: [['get', 'put', 'create', 'update', 'delete'], kvCalls],
  append: [['txn'], transactionCalls],
  wr: [['txn'], transactionCalls],
};

export const objectCalls = Object.fromEntries(
  Object.entries(objects).map(([name, [calls]]) => [name, calls]),
);

/** The client for this object; the register's own for others. */
export function objectClient(register: Client, object: string | undefined): Client {
  const [, answer] = (object !== undefined && Object.hasOwn(objects, object) && objects[object]) || [];
  return answer === undefined ? register : { invoke: answer(register), close: () => register.close() };
}
