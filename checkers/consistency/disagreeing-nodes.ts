// Finds the registers on which two nodes never agree in the final reads. Concurrent writes leave either value legal, so no node lacks a
// write, and no weaker level objects. Pure.

import type { History } from '../history/history.ts';
import { canonicalJson, type Json } from '../json.ts';
import { plural } from '../plural.ts';
import { finalReadsOf, transactionsOf } from './final-reads.ts';

/** By node, the values that it returned, as JSON. */
type ValuesByNode = Map<string, string[]>;

/** A clause that can stand alone; undefined if all nodes agree. */
export function describeDisagreement(history: History): string | undefined {
  const descriptions: string[] = [];
  for (const [key, byNode] of finalValues(history)) {
    const pair = disagreeingPair(byNode);
    if (pair !== undefined) descriptions.push(`${key === '' ? '' : `on key ${key}, `}${pair}`);
  }
  const [first] = descriptions;
  return first && `the final reads never agree on ${plural(descriptions.length, 'register')}: ${first}`;
}

function finalValues(history: History): ReadonlyMap<string, ValuesByNode> {
  const byKey = new Map<string, ValuesByNode>();
  const final = finalReadsOf(history);
  if (final === undefined) return byKey;
  for (const op of transactionsOf(history, 'register', final.start)) {
    const { type, f, node, key = '', index } = op;
    if (type !== 'ok' || f !== 'read' || node === undefined || !final.isFinal(op)) continue;
    const byNode: ValuesByNode = byKey.get(key) ?? new Map();
    byKey.set(key, byNode);
    const value: Json = history.value(index) ?? null;
    byNode.set(node, [...new Set(byNode.get(node)).add(canonicalJson(value))]);
  }
  return byKey;
}

function disagreeingPair(byNode: ValuesByNode): string | undefined {
  for (const [node, values] of byNode) {
    for (const [other, its] of byNode) {
      if (!values.some((value) => its.includes(value)))
        return `${node} read ${values.at(-1)}, and ${other} read ${its.at(-1)}`;
    }
  }
  return undefined;
}
