// Handles results that are booleans.

import { HistoryError } from '../../history/history.ts';
import { completionsWhere, invocationsWhere } from '../../history/operation-kinds.ts';
import { textOf } from '../rules/versioned-values.ts';
import type { CallReader } from './known-calls.ts';

/** A table row has only one value. For a lock, true or false is the call's result, not an owner's name. */
export const booleanLockResults: CallReader = (loaded) => {
  const { history } = loaded;
  const invocations = invocationsWhere(history, ({ argument }) => argument === 'boolean');
  if (invocations.length === 0) return loaded;
  return { ...loaded, history: history.withoutValues([...invocations]) };
};

/** Throws a HistoryError for a `contains` that does not say whether it found its element. */
export const containsResults: CallReader = (loaded, { skipResults }) => {
  const { history } = loaded;
  if (skipResults === true) return loaded;
  const [unclear] = completionsWhere(
    history,
    ({ f, outcome, result }) => f === 'contains' && outcome === 'ok' && result !== 'boolean',
  );
  if (unclear !== undefined)
    throw new HistoryError(
      unclear,
      `the contains returned ${textOf(history.value(unclear))}; record its result as true or false`,
    );
  return loaded;
};
