import { errorName, meaningOf } from '../../history/error-meanings.ts';
import { IgnoredCounts } from '../../ignored.ts';
import type { CallReader } from './known-calls.ts';

/** A register's model looks only at the outcome of a call. This counts the errors that may say more, such as "not found" for a read. */
export const unusedErrors: CallReader = (loaded) => {
  const { history } = loaded;
  const ignored = new IgnoredCounts(loaded.ignored);
  for (const index of history.raw.errors) {
    const error = history.error(index);
    if (error === undefined || history.isNemesis(index)) continue;
    const meaning = meaningOf(error);
    const isUnderstood =
      history.type(index) === 'ok'
        ? meaning === 'absent' && history.value(index) === undefined
        : meaning === 'unanswered' || (meaning === 'rejected' && history.f(index) === 'cas');
    if (!isUnderstood) ignored.add('error', errorName(error));
  }
  return { ...loaded, ignored: ignored.list() };
};
