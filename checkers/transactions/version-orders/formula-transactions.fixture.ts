// Turns a Boolean formula into concurrent register transactions that are serializable, and snapshot isolated, if and only if it is
// satisfiable. This is the reduction that makes both levels NP-complete.
//
// A variable is the order of two writers of a key. So is each literal of a clause, and a false variable leaves only one order for it.
// If all literals of a clause have that order, their readers close a cycle.

import type { Json } from '../../json.ts';

/** Each clause has literals: the number of a variable, from 1, or its negative. */
export type Formula = readonly (readonly number[])[];

export function formulaTransactions(formula: Formula): Json[][] {
  const transactions = new Map<string, Json[]>();
  const add = (transaction: string, f: 'r' | 'w', key: string, value: number): void =>
    void transactions.getOrInsert(transaction, []).push([f, key, value]);
  const order = (first: string, second: string): void => {
    add(first, 'w', `${first} before ${second}`, 1);
    add(second, 'r', `${first} before ${second}`, 1);
  };
  for (const variable of new Set(formula.flat().map(Math.abs))) {
    for (const literal of [variable, -variable]) {
      add(`writer ${literal}`, 'w', `variable ${variable}`, literal > 0 ? 1 : 2);
      add(`reader ${literal}`, 'r', `variable ${variable}`, literal > 0 ? 1 : 2);
    }
  }
  for (const [c, clause] of formula.entries()) {
    for (const [i, literal] of clause.entries()) {
      const key = `literal ${c}.${i}`;
      add(`first of ${key}`, 'w', key, 1);
      add(`reader of ${key}`, 'r', key, 1);
      add(`second of ${key}`, 'w', key, 2);
      order(`first of ${key}`, `reader ${-literal}`);
      order(`writer ${literal}`, `second of ${key}`);
      order(`second of ${key}`, `reader of literal ${c}.${(i + 1) % clause.length}`);
    }
  }
  return [...transactions.values()];
}

/** Says that one more pigeon than there are holes has a hole of its own. Refuting it by cases takes exponential time (Haken). */
export function pigeonholeFormula(holes: number): Formula {
  const pigeons = Array.from({ length: holes + 1 }, (_, pigeon) =>
    Array.from({ length: holes }, (_, hole) => 1 + pigeon * holes + hole),
  );
  const notShared = pigeons.flatMap((own, pigeon) =>
    pigeons.slice(0, pigeon).flatMap((other) => own.map((variable, hole) => [-variable, -other[hole]!])),
  );
  return [...pigeons, ...notShared];
}
