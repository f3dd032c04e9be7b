// The arguments and results that recorders give to a delete, although a register's delete has neither.

import type { LoadedHistory } from '../../history/history-reader.ts';
import { completionsWhere, invocationsWhere, isNil } from '../../history/operation-kinds.ts';
import { IgnoredCounts } from '../../ignored.ts';
import type { Json } from '../../json.ts';
import { withFailedCalls } from './failed-calls.ts';
import type { CallReader } from './known-calls.ts';

/** A recorder that writes every field of a struct gives a delete the empty string. */
export const emptyDeleteArguments: CallReader = (loaded) => {
  const { history } = loaded;
  const events = [...invocationsWhere(history, ({ f, argument }) => f === 'delete' && argument === 'string')]
    .flatMap((id) => [id, history.partner(id)])
    .filter((index) => history.value(index) === '');
  return { ...loaded, history: history.withoutValues(events) };
};

/** Whether the result may say if the key existed, as a boolean or as a count. */
export function isExistenceFlag(result: Json | undefined): boolean {
  return typeof result === 'boolean' || result === 0 || result === 1;
}

/**
 * True may also be a plain acknowledgement, so such results are named as not checked, until {@link restoringDeleteResults} takes that
 * back. A delete that returned false or 0 either left the key absent or was declined, and each is a reading.
 */
export const deleteResults: CallReader = (loaded, { reading, skipResults }) => {
  if (skipResults === true) return loaded;
  const { history, notes } = loaded;
  const flagged = [
    ...completionsWhere(
      history,
      ({ f, outcome, result }) => f === 'delete' && outcome === 'ok' && !isNil(result),
    ),
  ].filter((end) => isExistenceFlag(history.value(end)));
  if (flagged.length === 0) return loaded;
  const ignored = new IgnoredCounts(loaded.ignored);
  ignored.add('result', 'delete', flagged.length);
  const negative = flagged.filter((end) => !history.value(end));
  const [first] = negative;
  const haveFailed =
    first !== undefined &&
    reading.assumes('zeroCountFailed', `the result ${JSON.stringify(history.value(first))} of a delete`);
  const mayReportExistence = first !== undefined && reading.settled.zeroCountFailed !== true;
  const positive = flagged.filter((end) => history.value(end));
  const isCount = history.value(first ?? -1) === 0;
  return {
    ...loaded,
    history: haveFailed ? withFailedCalls(history, negative) : history,
    ignored: ignored.list(),
    notes: [...notes, uncheckedNote],
    ...(mayReportExistence && { deleteResults: { positive, negative, isCount } }),
  };
};

const uncheckedNote =
  "a register's delete does not say whether the key existed; to check that, name the calls get, put and delete, and use --model kv";

/** For a model that checks the results of deletes, which the readers have dropped. */
export function restoringDeleteResults(loaded: LoadedHistory): LoadedHistory {
  const { history, notes, ignored = [], deleteResults } = loaded;
  if (deleteResults === undefined) return loaded;
  const { positive, negative, isCount } = deleteResults;
  const note =
    "a delete's result is treated as saying whether the key existed; use --assume zero-count-failed if it says whether the call succeeded";
  return {
    ...loaded,
    history: history
      .withOutcomes(positive, 'ok', isCount ? 1 : true)
      .withOutcomes(negative, 'ok', isCount ? 0 : false),
    ignored: ignored.filter(({ kind, name }) => kind !== 'result' || name !== 'delete'),
    notes: notes.map((each) => (each === uncheckedNote ? note : each)),
    areDeleteResultsChecked: true,
  };
}
