// Some clients record an absent key as a value, such as Go's empty string or Redis's `(nil)`.

import { phases } from '../../faults/fault-spans.ts';
import type { History } from '../../history/history.ts';
import { completionsWhere } from '../../history/operation-kinds.ts';
import { isJsonObject, type Json } from '../../json.ts';
import { quoted } from '../../json-errors.ts';
import type { CallReader } from './known-calls.ts';

const markers =
  /^[:(<[]?(?:|nil|null|none|undefined|absent|missing|empty|(?:err_?)?(?:key[ _-]?)?not[ _-]?found|(?:err_?)?no[ _-]?(?:such[ _-]?)?key)[)>\]]?$/i;

/** `f` is the query. A marker that some call writes is an ordinary value. */
export function absenceMarkers(f: string): CallReader {
  return (loaded, { reading, skipResults }) => {
    if (skipResults === true) return loaded;
    const { history, notes } = loaded;
    const found = markedReads(history, f);
    if (found.size === 0 || phases(history).length > 0) return loaded;
    const written = stringsInArguments(history);
    const reads = [...found].filter(([, marker]) => !written.has(marker));
    const example = reads[0]?.[1];
    if (example === undefined || !reading.assumes('markersAreAbsent', `the result ${quoted(example)}`))
      return loaded;
    const { columns, dictionary } = history.raw;
    const value = columns.value.slice();
    for (const [end] of reads) {
      const result = history.value(end);
      const { value: _, ...rest } = isJsonObject(result) ? result : {};
      value[end] = dictionary.intern(Object.keys(rest).length === 0 ? undefined : rest);
    }
    const note = `a ${f} that returned ${quoted(example)} is treated as finding nothing`;
    return { ...loaded, history: history.withColumns({ value }), notes: [...notes, note] };
  };
}

/** By completion: the marker that it returned, alone or as the member `value`. */
function markedReads(history: History, f: string): ReadonlyMap<number, string> {
  const ends = completionsWhere(
    history,
    (kind) => kind.f === f && kind.outcome === 'ok' && (kind.result === 'string' || kind.result === 'object'),
  );
  const found = new Map<number, string>();
  for (const end of ends) {
    const result = history.value(end);
    const value = f === 'get' && isJsonObject(result) ? result['value'] : result;
    if (typeof value === 'string' && markers.test(value)) found.set(end, value);
  }
  return found;
}

function stringsInArguments(history: History): ReadonlySet<string> {
  const strings = new Set<string>();
  const add = (value: Json | undefined): void => {
    if (typeof value === 'string') strings.add(value);
    else if (typeof value === 'object' && value !== null) for (const part of Object.values(value)) add(part);
  };
  for (let id = 0; id < history.length; id++) {
    const isWrite = /^(?:write|cas|put|create|update|batch|enqueue|push)$/.test(history.f(id));
    if (isWrite && history.type(id) === 'invoke') add(history.value(id));
  }
  return strings;
}
