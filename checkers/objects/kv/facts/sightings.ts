// Everything that a result says about a write: the entries of reads, the events of watches, and the conditions that held.

import type { Json } from '../../../json.ts';
import type { KvHistory, Version } from '../specification/kv-history.ts';

/** A state of a key that some write must have caused. */
export interface Sighting {
  readonly key: string;
  readonly isDelete: boolean;
  /** Undefined for a delete, and if the result has no values. */
  readonly value?: Json | undefined;
  readonly version?: Version | undefined;
  readonly revision: number | undefined;
}

/** `visit` also gets the `id` and `completedAt` of the operation that made the sighting. */
export function forEachSighting(
  { calls, watches }: KvHistory,
  visit: (seen: Sighting, id: number, completedAt: number) => void,
): void {
  for (const { id, key, completedAt, entries, condition, outcome, f, deleted } of calls) {
    if (entries !== undefined) {
      for (const { key, value, version, modRevision } of entries)
        visit({ key, revision: modRevision, isDelete: false, value, version }, id, completedAt);
    } else if (outcome === 'ok' && typeof condition === 'object' && (f !== 'delete' || deleted === true)) {
      const { version, modRevision: revision } = condition;
      visit({ key, revision, isDelete: false, value: undefined, version }, id, completedAt);
    }
  }
  for (const { stretches } of watches) {
    for (const { messages } of stretches)
      for (const { id, completedAt, events } of messages)
        for (const event of events) visit(event, id, completedAt);
  }
}
