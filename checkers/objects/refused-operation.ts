// Finds calls and results in a form that an object does not have. They must never be checked as if they were understood.

import type { History } from '../history/history.ts';
import { invocationsWhere, operationKinds } from '../history/operation-kinds.ts';
import type { Model } from '../model.ts';

export type Refuses = NonNullable<Model<unknown>['refuses']>;

export interface RefusedOperation {
  /** The index of the invocation. */
  readonly id: number;
  readonly f: string;
  /** A clause that fits after "because". */
  readonly why: string;
  /** Whether the call itself is known, but not the form of its result. */
  readonly isAnswer: boolean;
}

/**
 * The first operation that `refuses` does not accept. Definite failures have no effect and are left out. `takesAnyValue`: as in a
 * register, only the form of a value and the length of an array matter, so one operation can stand for others of its kind.
 */
export function refusedOperation(
  history: History,
  refuses: Refuses,
  { takesAnyValue = false } = {},
): RefusedOperation | undefined {
  const firstOfKinds = operationKinds(history).map(({ first }) => first);
  const refused = firstRefused(history, refuses, firstOfKinds);
  const others = invocationsWhere(
    history,
    ({ argument, first }) => first < (refused?.id ?? Infinity) && (!takesAnyValue || argument === 'array'),
  );
  return firstRefused(history, refuses, others, refused?.id) ?? refused;
}

function firstRefused(
  history: History,
  refuses: Refuses,
  invocations: Iterable<number>,
  before = Infinity,
): RefusedOperation | undefined {
  for (const id of invocations) {
    if (id >= before) break;
    const operation = history.operation(id);
    if (operation === undefined) continue;
    const { call, result } = operation;
    const why = refuses(call, result?.value);
    if (why !== undefined) return { id, f: call.f, why, isAnswer: refuses(call) === undefined };
  }
  return undefined;
}
