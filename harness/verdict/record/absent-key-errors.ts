// Finds the errors with which an adapter says that a key is absent, as when it throws for HTTP 404. They say nothing about the node.

import type { History } from '../../../checkers/history/history.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import { adds, type PlannedAdditions } from '../../facts/additions.ts';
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
export function findAbsentKeyErrors(
  history: History,
  plan: Partial<PlannedAdditions>,
): readonly AbsentKeyError[] {
  if (!adds(plan, 'mixed-deletes')) return [];
  const changes = completedChanges(history);
  const unrelated = changes.filter(({ op, key }) => !isAnswer(op) && (op.f === 'write' || key === 'present'));
  const otherKinds = new Set(unrelated.map(({ op }) => errorKind(op)));
  const onAbsentKeys = changes
    .filter(({ op, key }) => op.f !== 'write' && key === 'absent')
    .map(({ op }) => op);
  return [...Map.groupBy(onAbsentKeys, ({ f }) => f)].flatMap(([f, calls]) => {
    if (calls.some(isAnswer)) return [];
    return [...Map.groupBy(calls.filter(isReply), errorKind)]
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

type KeyCalls = Readonly<Record<'write' | 'delete', Calls>>;

/** At first, it is as if a delete had come last. */
function noCalls(): KeyCalls {
  return { write: { open: 0, start: -2, end: -2 }, delete: { open: 0, start: -1, end: -1 } };
}

function completedChanges(history: History): readonly Change[] {
  const changes: Change[] = [];
  const keys = new Map<string | undefined, KeyCalls>();
  for (let index = 0; index < history.length; index++) {
    const [type, f, key] = [history.type(index), history.f(index), history.key(index)];
    if (history.isNemesis(index) || f === 'read') continue;
    const calls = keys.getOrInsertComputed(key, noCalls);
    const start = history.partner(index);
    if (type !== 'invoke')
      changes.push({ op: history.op(index), key: stateSince(start, calls, f === 'delete') });
    if (f !== 'write' && f !== 'delete') continue;
    if (type === 'invoke') calls[f].open++;
    else if (type !== 'info') calls[f].open--;
    if (type === 'ok') Object.assign(calls[f], { start, end: index });
  }
  return changes;
}

/** For the call that began at `start` and has just ended. If it is a delete, it still counts as open. */
function stateSince(start: number, { write, delete: deletes }: KeyCalls, isDelete: boolean): Change['key'] {
  const cameLast = (last: Calls, others: Calls): boolean => others.end < last.start && last.end < start;
  if (write.open === 0 && cameLast(deletes, write)) return 'absent';
  const otherDeletes = deletes.open - Number(isDelete);
  return otherDeletes === 0 && cameLast(write, deletes) ? 'present' : undefined;
}
