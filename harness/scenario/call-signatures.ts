// What the calls of the built-in workloads take. An adapter and a checker rely on it, so anything else could convict a correct store.

import { shown } from '../generator/validate.ts';
import { ImpossibleStep } from './impossible-step.ts';

const parameters = {
  key: (value: unknown) => typeof value === 'string',
  integer: Number.isSafeInteger,
  'integer or null': (value: unknown) => value === null || Number.isSafeInteger(value),
  'positive integer': (value: unknown) => Number.isSafeInteger(value) && Number(value) > 0,
  owner: (value: unknown) => typeof value === 'string' || Number.isSafeInteger(value),
  'list of micro-operations': (value: unknown) => Array.isArray(value) && value.every(Array.isArray),
};

type Signatures = Readonly<Record<string, readonly (keyof typeof parameters)[]>>;

const transactions: Signatures = { txn: ['list of micro-operations'] };

/** By object. The calls of the others take several forms. */
const signatures: Readonly<Record<string, Signatures>> = {
  register: {
    read: ['key'],
    write: ['key', 'integer'],
    cas: ['key', 'integer or null', 'integer'],
    delete: ['key'],
  },
  set: { read: ['key'], add: ['key', 'integer'] },
  counter: { read: ['key'], add: ['key', 'positive integer'] },
  lock: { acquire: ['key', 'owner'], release: ['key', 'owner'] },
  append: transactions,
  wr: transactions,
};

/** `args` follow the nodes. Throws ImpossibleStep. */
export function refuseWrongArguments(object: string, f: string, args: readonly unknown[]): void {
  const wanted = signatures[object]?.[f];
  if (wanted === undefined) return;
  if (args.length === wanted.length && wanted.every((name, place) => parameters[name](args[place]))) return;
  const given = args.map((each) => shown(each)).join(', ') || 'nothing';
  const hint = typeof args[0] === 'number' && wanted[0] === 'key' ? '; a key is a string' : '';
  throw new ImpossibleStep(`after the nodes, it takes (${wanted.join(', ')}), but got ${given}${hint}`);
}
