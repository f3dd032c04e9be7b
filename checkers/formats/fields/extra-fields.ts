import type { History } from '../../history/history.ts';
import type { LoadedHistory } from '../../history/history-reader.ts';
import { IgnoredCounts } from '../../ignored.ts';
import type { Json } from '../../json.ts';
import { marks } from '../rules/imported-operation.ts';

/** A field that client operations have in addition to the format's own. */
export interface ExtraField {
  readonly name: string;
  /** By the index of the event, in increasing order. */
  readonly values: ReadonlyMap<number, Json>;
}

export function extraFields(history: History, isWanted = (_name: string) => true): ExtraField[] {
  const wanted = new Map<string, boolean>();
  const fields = new Map<string, Map<number, Json>>();
  for (const [index, ext] of history.raw.ext) {
    if (history.isNemesis(index)) continue;
    for (const [recorded, value] of Object.entries(ext)) {
      const name = recorded === marks.otherFound ? 'found' : recorded;
      if (!wanted.has(name)) wanted.set(name, !name.startsWith('faultline/') && isWanted(name));
      if (wanted.get(name) === false) continue;
      fields.set(name, (fields.get(name) ?? new Map<number, Json>()).set(index, value));
    }
  }
  return Array.from(fields, ([name, values]) => ({ name, values }));
}

/** The number of operations to which these events belong. */
export function countOperations(history: History, events: Iterable<number>): number {
  return new Set(
    Array.from(events, (index) => (history.type(index) === 'invoke' ? index : history.partner(index))),
  ).size;
}

/** Notes that the field of these events was not used. */
export function ignoringField(loaded: LoadedHistory, name: string, events: Iterable<number>): LoadedHistory {
  const ignored = new IgnoredCounts(loaded.ignored);
  ignored.add('field', name, countOperations(loaded.history, events));
  return { ...loaded, ignored: ignored.list() };
}
