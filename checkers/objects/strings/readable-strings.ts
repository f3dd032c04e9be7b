// Merges the strings and the calls that no get can tell apart. Each order of concurrent appends leaves another string, so the search
// would otherwise grow with the factorial of their number.

import { firstIndex } from '../../first-index.ts';
import type { Operation, Result } from '../../history/operation.ts';
import type { Poll } from '../../linearizability/direct-algorithm.ts';
import { illegal, legal, type Model, type Step } from '../../model.ts';
import { casTexts, Pieces, textRead } from './pieces.ts';

/** Stands for every string that no result begins with. Such a string stays unreadable until the next put. */
const UNREADABLE = 0;
type ReadableString = string | typeof UNREADABLE;

/** The model of a string, for these operations only. A put or an append without a value leaves an unreadable string. */
export function readableStrings(operations: readonly Operation[], initial: string): Model<ReadableString> {
  const results = sortedResults(operations);
  const merge = (text: string): ReadableString =>
    results[firstIndex(results.length, (i) => results[i]! >= text)]?.startsWith(text) ? text : UNREADABLE;
  return {
    name: 'readable-strings',
    keyed: true,
    init: () => merge(initial),
    step(state, call, result) {
      const { f, value } = call;
      const pair = casTexts(call);
      if (pair !== undefined) return casStep(state, [pair[0], merge(pair[1])], result);
      if (f === 'get') {
        const isLegal = result === undefined || (state !== UNREADABLE && state === (result.value ?? ''));
        return isLegal ? legal(state) : illegal(() => 'it read another string');
      }
      const start = f === 'put' ? '' : state;
      return legal(start === UNREADABLE || typeof value !== 'string' ? UNREADABLE : merge(start + value));
    },
    key: (state) => state,
    describe: (state) => JSON.stringify(state),
    isObserver: ({ f }, result) => f === 'get' || result?.mismatch === true,
  };
}

/** A refusal shows that the string was the one that it reports, or else not `from`. */
export function casStep<State>(
  state: State,
  [from, to]: readonly [State, State],
  result: Result | undefined,
): Step<State> {
  const isRefused = result?.mismatch === true;
  const why = (): string =>
    `its cas from ${JSON.stringify(from)} ${isRefused ? 'failed' : 'succeeded'} where the value was ${JSON.stringify(state)}`;
  if (!isRefused)
    return state === from || result === undefined ? legal(state === from ? to : state) : illegal(why);
  const fits =
    result.untold === true
      ? state !== from
      : state === (result.value ?? '') && (state !== from || from === '');
  return fits ? legal(state) : illegal(why);
}

/** Removes the values that cannot be part of any result. Their calls are then equal, and the search tries only one order of them. */
export function withoutUnreadValues(operations: readonly Operation[], poll: Poll): Operation[] {
  const pieces = new Pieces(operations);
  const readRows = new Set<readonly number[]>();
  for (const { text, ends } of longestResults(operations)) {
    // The set grows during the loop.
    for (const end of ends) {
      poll();
      pieces.visitEndingAt(text, end, (start, rows) => {
        ends.add(start);
        readRows.add(rows);
      });
    }
  }
  const isRead = new Set([...readRows].flat());
  return operations.map((operation, row) =>
    operation.call.f === 'get' || operation.call.f === 'cas' || operation.call.value === '' || isRead.has(row)
      ? operation
      : { ...operation, call: { f: operation.call.f }, ...(operation.result && { result: {} }) },
  );
}

/** The results that no other one continues, with the lengths of the results that they begin with. */
function longestResults(operations: readonly Operation[]): { text: string; ends: Set<number> }[] {
  const longest: { text: string; ends: Set<number> }[] = [];
  for (const text of sortedResults(operations).reverse()) {
    const last = longest.at(-1);
    if (last?.text.startsWith(text) === true) last.ends.add(text.length);
    else longest.push({ text, ends: new Set([text.length]) });
  }
  return longest;
}

/** The strings that some call read, or compared with the stored one. */
function sortedResults(operations: readonly Operation[]): string[] {
  const texts = operations.flatMap((operation) => [textRead(operation), casTexts(operation.call)?.[0]]);
  return [...new Set(texts.filter((text) => text !== undefined))].sort();
}
