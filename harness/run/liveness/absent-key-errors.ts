// Finds the errors with which an adapter says that a key is absent, as when it throws for HTTP 404. They say nothing about the node.

import type { History } from '../../../checkers/history/history.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import { groupBy } from '../../core/group-by.ts';
import { adds, type PlannedAdditions } from '../additions.ts';
import { errorKind, errorOf, isAnswer, isReply } from './call-errors.ts';

export interface AbsentKeyError {
  readonly f: string;
  readonly kind: string;
  readonly example: string;
  readonly count: number;
}

/**
 * An error counts if that kind of call was never answered on an absent key. A node in trouble gives its errors to other calls too,
 * so no write may have got it, and no call whose key had a value.
 */
export function findAbsentKeyErrors(history: History, plan: PlannedAdditions): readonly AbsentKeyError[] {
  if (!adds(plan, 'mixed-deletes')) return [];
  const changes = completedChanges(history);
  const unrelated = changes.filter(({ op, key }) => !isAnswer(op) && (op.f === 'write' || key === 'present'));
  const otherKinds = new Set(unrelated.map(({ op }) => errorKind(op)));
  const onAbsentKeys = changes
    .filter(({ op, key }) => op.f !== 'write' && key === 'absent')
    .map(({ op }) => op);
  return [...groupBy(onAbsentKeys, ({ f }) => f)].flatMap(([f, calls]) => {
    if (calls.some(isAnswer)) return [];
    return [...groupBy(calls.filter(isReply), errorKind)]
      .filter(([kind]) => !otherKinds.has(kind))
      .map(([kind, own]) => ({ f, kind, example: errorOf(own[0] as Op), count: own.length }));
  });
}

interface Change {
  readonly op: Op;
  /** What the other calls have left the key as, throughout this one. Undefined if that is not certain. */
  readonly key: 'absent' | 'present' | undefined;
}

/** The writes of one key, or its deletes. A `cas` neither creates nor removes a key. */
interface Calls {
  /** How many may yet take effect. */
  open: number;
  /** The indexes of the one that was acknowledged last. */
  start: number;
  end: number;
}

function completedChanges(history: History): readonly Change[] {
  const changes: Change[] = [];
  const keys = new Map<string | undefined, { readonly write: Calls; readonly delete: Calls }>();
  for (let index = 0; index < history.length; index++) {
    const [type, f, key] = [history.type(index), history.f(index), history.key(index)];
    if (history.isNemesis(index) || f === 'read') continue;
    // At first, it is as if a delete had come last.
    const calls = keys.get(key) ?? {
      write: { open: 0, start: -2, end: -2 },
      delete: { open: 0, start: -1, end: -1 },
    };
    keys.set(key, calls);
    const own = f === 'write' || f === 'delete' ? calls[f] : { open: 0, start: 0, end: 0 };
    own.open += type === 'invoke' ? 1 : -1;
    if (type === 'invoke') continue;
    const start = history.partner(index);
    const decides = (last: Calls, others: Calls): boolean =>
      others.open === 0 && others.end < last.start && last.end < start;
    const state = decides(calls.delete, calls.write)
      ? 'absent'
      : decides(calls.write, calls.delete)
        ? 'present'
        : undefined;
    changes.push({ op: history.op(index), key: state });
    if (type === 'info') own.open++;
    else if (type === 'ok') Object.assign(own, { start, end: index });
  }
  return changes;
}
