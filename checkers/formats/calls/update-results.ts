// Models assume that a completed update took effect, whatever it returned. This applies results that say otherwise, and
// rejects results that it does not understand.

import { type History, HistoryError } from '../../history/history.ts';
import { completionsWhere, isNil, type OperationKind } from '../../history/operation-kinds.ts';
import { IgnoredCounts } from '../../ignored.ts';
import type { Json } from '../../json.ts';
import { textOf } from '../rules/versioned-values.ts';
import { classifyResult, unusedMembers } from './classify-result.ts';
import { withFailedCalls } from './failed-calls.ts';
import type { CallReader } from './known-calls.ts';

export interface UpdateRule {
  /** Whether false means that the call had no effect. */
  readonly canDecline?: boolean;
  /** Whether the model knows results of this form. */
  readonly isModeled?: (result: Json) => boolean;
  /** Extra advice for the error about an unknown result. */
  readonly hint?: string;
}

/** Creates a reader that applies `rules`, which are keyed by function. */
export function updateResults(rules: Readonly<Record<string, UpdateRule>>): CallReader {
  return (loaded, { skipResults }) => {
    if (skipResults === true) return loaded;
    const { history, notes } = loaded;
    const counts = new IgnoredCounts(loaded.ignored);
    const declined = Object.entries(rules).flatMap(([f, rule]) => findDeclined(history, f, rule, counts));
    const ignored = counts.list();
    if (declined.length === 0) return { ...loaded, ignored };
    const names = [...new Set(declined.map((index) => history.f(index)))];
    const added = names.map((f) => `each ${f} that returned false is treated as failed`);
    return { ...loaded, ignored, history: withFailedCalls(history, declined), notes: [...notes, ...added] };
  };
}

/** The completions of `f` that report no effect. Counts the members of responses that say nothing about it. Throws a HistoryError. */
function findDeclined(
  history: History,
  f: string,
  { canDecline, isModeled, hint }: UpdateRule,
  ignored: IgnoredCounts,
): number[] {
  const isDone = (kind: OperationKind): boolean => kind.f === f && kind.outcome === 'ok';
  const declined: number[] = [];
  let acknowledged = -1;
  for (const index of completionsWhere(
    history,
    (kind) => isDone(kind) && !isNil(kind.result) && !kind.isEcho,
  )) {
    const result = history.value(index) as Json;
    if (isModeled?.(result) === true) continue;
    const argument = history.value(history.partner(index));
    const kind = classifyResult(f, argument, result);
    for (const member of unusedMembers(argument, result)) ignored.add('member', member);
    if (kind === 'acknowledged' && typeof result !== 'object') acknowledged = index;
    else if (kind === 'declined' && canDecline === true) declined.push(index);
    else if (kind === 'declined' || kind === 'unknown') {
      const call = argument === undefined ? f : `${f} of ${textOf(argument)}`;
      throw new HistoryError(
        index,
        `the ${call} returned ${textOf(result)}, which the checker cannot interpret; ${outcomeAdvice}${hint === undefined ? '' : `; ${hint}`}`,
      );
    }
  }
  // Redis answers SET NX with OK or nil.
  const [silent] =
    acknowledged === -1 ? [] : completionsWhere(history, (kind) => isDone(kind) && isNil(kind.result));
  if (silent !== undefined) {
    const other = textOf(history.value(acknowledged));
    throw new HistoryError(
      silent,
      `the ${f} returned nothing while another returned ${other}, so it may have had no effect; ${outcomeAdvice}`,
    );
  }
  return declined;
}

const outcomeAdvice = "repeat the invocation's value if it took effect, or use the type fail if it did not";
