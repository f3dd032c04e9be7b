// Finds calls and results in a form that an object does not have. They must never be checked as if they were understood.

import type { History } from '../history/history.ts';
import type { Model } from '../model.ts';

export type Refuses = NonNullable<Model<unknown>['refuses']>;

interface RefusedOperation {
  /** The index of the invocation. */
  readonly id: number;
  readonly f: string;
  /** A clause that fits after "because". */
  readonly why: string;
  /** Whether the call itself is known, but not the form of its result. */
  readonly isAnswer: boolean;
}

/** The first operation that `refuses` does not accept. Definite failures have no effect and are left out. */
export function refusedOperation(history: History, refuses: Refuses): RefusedOperation | undefined {
  for (let id = 0; id < history.length; id++) {
    if (history.type(id) !== 'invoke' || history.isNemesis(id)) continue;
    const operation = history.operation(id);
    if (operation === undefined) continue;
    const { call, result } = operation;
    const why = refuses(call, result?.value);
    if (why !== undefined) return { id, f: call.f, why, isAnswer: refuses(call) === undefined };
  }
  return undefined;
}
