// The last step of each watcher: it opens a watch without a start revision, writes a key, and waits for its event. Otherwise a store could
// pass whose watches only replay the past.

import type { Call } from '../../checkers/history/operation.ts';
import { type KvPlan, lanes, type OpenWatch } from './observed.ts';

export interface LiveWatch {
  readonly id: number;
  /** The polls in which the watch has not said where it starts. */
  readonly waits: number;
  /** The revision of the write, or 0 if the store returned none. */
  readonly marker?: bigint;
}

export const liveMarkerName = 'live-';
const maxWaits = 5;

/** Undefined once the watcher is done. `open`: the watch of its process. `id`: a number that no call has used. */
export function liveWatchStep(
  live: LiveWatch | undefined,
  open: OpenWatch | undefined,
  plan: KvPlan,
  id: number,
): { readonly call: Call; readonly live: LiveWatch } | undefined {
  const [key] = lanes;
  if (live === undefined) return { call: { f: 'watch', key, value: { id } }, live: { id, waits: 0 } };
  if (open?.id !== live.id) return undefined;
  const poll = { f: 'poll', key, value: live.id };
  // Without a start revision, nothing shows that the watch was ready before the write.
  if (open.from === undefined)
    return live.waits < maxWaits ? { call: poll, live: { ...live, waits: live.waits + 1 } } : undefined;
  if (live.marker === undefined)
    return { call: { f: plan.write, key: `${key}${liveMarkerName}${id}`, value: id }, live };
  return open.from <= live.marker && open.reached < live.marker ? { call: poll, live } : undefined;
}
