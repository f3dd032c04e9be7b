// A watch owes no event up to the revision at which it says that it started, so that revision must not be in the future.

import { firstIndex } from '../../../first-index.ts';
import type { Facts } from '../facts/facts.ts';
import type { Findings } from './findings.ts';

/** Reports each watch whose start revision is not below the revision of every write which began afterwards. */
export function findFutureStarts({ kv, knownRevisions }: Facts, found: Findings): void {
  if (kv.watches.length === 0) return;
  /** By revision: the writes that began later than all writes with a lower one. */
  const latest: { readonly revision: number; readonly id: number; readonly shownBy: number }[] = [];
  for (const { revision, writer = -1, shownBy } of knownRevisions) {
    const call = kv.calls[writer];
    if (call !== undefined && call.invokedAt > (latest.at(-1)?.id ?? -1))
      latest.push({ revision, id: call.id, shownBy });
  }
  for (const { from, startedBy } of kv.watches) {
    if (from === undefined || startedBy === undefined) continue;
    const write = latest[firstIndex(latest.length, (i) => (latest[i]?.id as number) > startedBy.completedAt)];
    if (write === undefined || write.revision >= from) continue;
    const [started, written] = [found.revision(from - 1), found.revision(write.revision)];
    found.add('decreased', () => ({
      shape: 'never-written',
      title: 'watch started in the future',
      happened: `the watch of ${found.actor(startedBy.id)} claims to start at revision ${started}, which the store had not reached: a later write got revision ${written}`,
      because: ['a write gets a higher revision than any before it'],
      operations: [write.shownBy, write.id, startedBy.id],
      element: `revision ${started}`,
      fault: 'unexpected',
    }));
  }
}
