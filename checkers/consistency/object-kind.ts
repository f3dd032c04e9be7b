// The objects whose weaker guarantees can be checked, and the calls that are understood.

import { ABSENT } from '../history/columns.ts';
import type { History } from '../history/history.ts';
import { invocationsWhere, type OperationKind } from '../history/operation-kinds.ts';
import type { Json } from '../json.ts';
import { casPair } from '../objects/register/cas-pair.ts';
import { elementsRead } from '../objects/set/elements-read.ts';

export type ObjectKind = 'register' | 'set' | 'list';

const kindOfModel: Readonly<Record<string, ObjectKind>> = {
  register: 'register',
  'cas-register': 'register',
  'weak-cas-register': 'register',
  'strict-cas-register': 'register',
  set: 'set',
  list: 'list',
};

export const supportedModels: readonly string[] = Object.keys(kindOfModel);

/** Undefined for models of other objects. */
export function objectKind(model: string): ObjectKind | undefined {
  return Object.hasOwn(kindOfModel, model) ? kindOfModel[model] : undefined;
}

export function hasReadAfterWrite(model: string): boolean {
  return objectKind(model) === 'register' || objectKind(model) === 'set';
}

const callsOf: Readonly<Record<ObjectKind, readonly string[]>> = {
  register: ['read', 'write', 'cas'],
  set: ['read', 'add', 'contains'],
  list: ['read', 'append'],
};

/** Why the history has operations that cannot be checked, as a clause that fits after "because". */
export function findUnsupportedCall(history: History, kind: ObjectKind): string | undefined {
  const calls = new Set(callsOf[kind]);
  const isPlainRegisterCall = ({ f, argument }: OperationKind): boolean =>
    f === 'read' || (f === 'write' && argument !== 'absent') || (f === 'cas' && argument === 'naturals');
  for (const index of invocationsWhere(
    history,
    (each) => kind !== 'register' || !isPlainRegisterCall(each),
  )) {
    const f = history.f(index);
    const value = history.value(index);
    if (kind === 'register' && f === 'delete' && value === undefined) continue;
    if (!calls.has(f)) return `operation ${index} is a ${f}`;
    if (f === 'cas' && casPair({ f, ...(value === undefined ? {} : { value }) }) === undefined) {
      return `the cas in operation ${index} has no [from, to] pair`;
    }
    if (f === 'read' && kind !== 'register') {
      const completion = history.partner(index);
      const isOk = completion !== ABSENT && history.type(completion) === 'ok';
      if (isOk && elementsOf(history.value(completion)) === undefined) {
        return `the read in operation ${index} did not return a list`;
      }
    } else if (f !== 'read' && value === undefined) return `the ${f} in operation ${index} has no value`;
  }
  return undefined;
}

/**
 * The elements that a set or list read returned. As in the models, an absent value or null means no elements.
 */
export function elementsOf(result: Json | undefined): readonly Json[] | undefined {
  return (result ?? null) === null ? [] : elementsRead(result);
}
