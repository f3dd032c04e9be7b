// The rows of a table of events may have been sorted by any column. Only their times then show which completion is whose.

import type { TableCall } from './table-calls.ts';

export interface EventRow {
  readonly call: TableCall;
  readonly time: number;
}

/** The rows by time, if their calls pair up in that order but not in their own. */
export function sortedIfUnpaired<T extends EventRow>(rows: readonly T[]): readonly T[] | undefined {
  if (arePaired(rows)) return undefined;
  const completionsFirst = rows.toSorted((a, b) => Number(isInvocation(a)) - Number(isInvocation(b)));
  // These differ in the order of events with the same time.
  return [completionsFirst, rows, rows.toReversed()]
    .values()
    .map((candidate) => candidate.toSorted((a, b) => a.time - b.time))
    .find(arePaired);
}

/** Whether each completion is the next event of its client after its invocation. */
function arePaired(rows: readonly EventRow[]): boolean {
  const open = new Map<string, EventRow>();
  for (const row of rows) {
    const { client, f, key } = row.call;
    if (/nemesis/i.test(client)) continue;
    if (isInvocation(row)) {
      open.set(client, row);
      continue;
    }
    const start = open.get(client);
    if (start?.call.f !== f || start.time > row.time || (key !== '' && key !== start.call.key)) return false;
    open.delete(client);
  }
  return true;
}

function isInvocation({ call }: EventRow): boolean {
  return call.type === 'invoke';
}
