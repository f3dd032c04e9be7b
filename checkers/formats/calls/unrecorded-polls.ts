// A successful poll without a result may have been empty, or its recorder may have dropped the records.

import { phases } from '../../faults/fault-spans.ts';
import { completionsWhere } from '../../history/operation-kinds.ts';
import { IgnoredCounts } from '../../ignored.ts';
import { hasMicroOps } from '../../objects/log/log-calls.ts';
import type { CallReader } from './known-calls.ts';

export const unrecordedPolls: CallReader = (loaded, { reading }) => {
  const { history } = loaded;
  const polls: number[] = [];
  for (const index of completionsWhere(history, ({ f, outcome }) => f === 'poll' && outcome === 'ok')) {
    const value = history.value(index);
    const results = hasMicroOps(value) ? value.map(([, records]) => records) : [value];
    if (results.every((result) => result === undefined || result === null)) polls.push(index);
  }
  // Faultline records every result.
  if (polls.length === 0 || phases(history).length > 0 || !reading.assumes('unrecordedPolls')) return loaded;
  const ignored = new IgnoredCounts(loaded.ignored);
  ignored.add('record', 'of a poll with no recorded result', polls.length);
  return { ...loaded, history: history.withOutcomes(polls, 'info'), ignored: ignored.list() };
};
