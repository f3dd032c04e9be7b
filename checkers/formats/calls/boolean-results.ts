// Handles results that are booleans.

import { HistoryError } from '../../history/history.ts';
import { textOf } from '../rules/versioned-values.ts';
import type { CallReader } from './known-calls.ts';

/** A table row has only one value. For a lock, true or false is the call's result, not an owner's name. */
export const booleanLockResults: CallReader = (loaded) => {
  const { history } = loaded;
  const invocations = history.opsWhere(({ type, value }) => type === 'invoke' && typeof value === 'boolean');
  if (invocations.length === 0) return loaded;
  return { ...loaded, history: history.withoutValues(invocations.map(({ index }) => index)) };
};

/** Throws a HistoryError for a `contains` that does not say whether it found its element. */
export const containsResults: CallReader = (loaded, { skipResults }) => {
  const { history } = loaded;
  if (skipResults === true) return loaded;
  for (let index = 0; index < history.length; index++) {
    const isContains = history.type(index) === 'ok' && history.f(index) === 'contains';
    if (isContains && typeof history.value(index) !== 'boolean')
      throw new HistoryError(
        index,
        `the contains returned ${textOf(history.value(index))}; record its result as true or false`,
      );
  }
  return loaded;
};
