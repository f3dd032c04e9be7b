import { ABSENT } from '../../history/columns.ts';
import type { History } from '../../history/history.ts';

/** A copy of the history in which the calls with these completions are calls of `query` that found their keys absent. */
export function asAbsentReads(history: History, completions: readonly number[], query: string): History {
  const { columns, dictionary } = history.raw;
  const [f, value] = [columns.f.slice(), columns.value.slice()];
  for (const index of completions.flatMap((end) => [history.partner(end), end])) {
    f[index] = dictionary.intern(query);
    value[index] = ABSENT;
  }
  return history.withColumns({ f, value }).withOutcomes(completions, 'ok');
}
