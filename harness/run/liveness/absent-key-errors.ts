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

/** An error counts if that kind of call was never answered on an absent key, and no write got it, as writes do from a node in trouble. */
export function findAbsentKeyErrors(history: History, plan: PlannedAdditions): readonly AbsentKeyError[] {
  if (!adds(plan, 'mixed-deletes')) return [];
  const { onAbsentKeys, failedWrites } = sortCalls(history);
  const ofWrites = new Set(failedWrites.map(errorKind));
  return [...groupBy(onAbsentKeys, ({ f }) => f)].flatMap(([f, calls]) => {
    if (calls.some(isAnswer)) return [];
    return [...groupBy(calls.filter(isReply), errorKind)]
      .filter(([kind]) => !ofWrites.has(kind))
      .map(([kind, own]) => ({ f, kind, example: errorOf(own[0] as Op), count: own.length }));
  });
}

/** The members other than `openWrites` are indexes in the history. */
interface KeyState {
  /** Writes that may yet take effect. A `cas` cannot create a key. */
  openWrites: number;
  lastWriteEnd: number;
  /** The start and the end of the last acknowledged delete. */
  deleteStart: number;
  deleteEnd: number;
}

/** `onAbsentKeys` are the completions of `cas` and `delete` whose key was absent all the time. */
function sortCalls(history: History): { readonly onAbsentKeys: Op[]; readonly failedWrites: Op[] } {
  const [onAbsentKeys, failedWrites]: [Op[], Op[]] = [[], []];
  const keys = new Map<string | undefined, KeyState>();
  for (let index = 0; index < history.length; index++) {
    const [type, f, key] = [history.type(index), history.f(index), history.key(index)];
    if (history.isNemesis(index) || f === 'read') continue;
    const state = keys.get(key) ?? { openWrites: 0, lastWriteEnd: -1, deleteStart: -1, deleteEnd: -1 };
    keys.set(key, state);
    if (f === 'write') {
      if (type === 'invoke') state.openWrites++;
      else if (type !== 'info') state.openWrites--;
      if (type === 'ok') state.lastWriteEnd = index;
      else if (type !== 'invoke') failedWrites.push(history.op(index));
    } else if (type !== 'invoke') {
      const start = history.partner(index);
      const isAbsent = state.openWrites === 0 && state.lastWriteEnd <= state.deleteStart;
      if (isAbsent && state.deleteEnd < start) onAbsentKeys.push(history.op(index));
      if (f === 'delete' && type === 'ok' && !isAbsent) {
        state.deleteStart = start;
        state.deleteEnd = index;
      }
    }
  }
  return { onAbsentKeys, failedWrites };
}
