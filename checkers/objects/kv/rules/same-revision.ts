// Checks that reads with one revision show one state. The other rules miss this if deletes take no revision.

import { pushTo } from '../../../push-to.ts';
import { isCovered } from '../facts/omitted-keys.ts';
import type { KvCall } from '../specification/kv-history.ts';
import type { Finding, Findings } from './findings.ts';

export function findDifferingSnapshots(calls: readonly KvCall[], found: Findings): void {
  const byRevision = new Map<number, KvCall[]>();
  for (const call of calls)
    if (call.entries !== undefined && call.revision !== undefined) pushTo(byRevision, call.revision, call);
  for (const reads of byRevision.values()) {
    const shownBy = new Map(
      reads.flatMap((read) => read.entries?.map(({ key }) => [key, read] as const) ?? []),
    );
    for (const read of reads) {
      const own = new Set(read.entries?.map(({ key }) => key));
      const missing = (read.f === 'get' ? [read.key] : [...shownBy.keys()]).find(
        (key) => shownBy.has(key) && !own.has(key) && key.startsWith(read.key) && isCovered(key, read.page),
      );
      if (missing !== undefined)
        found.add('inconsistent', () => twoStates(missing, shownBy.get(missing) as KvCall, read, found));
    }
  }
}

function twoStates(key: string, present: KvCall, absent: KvCall, found: Findings): Finding {
  const revision = found.revision(absent.revision as number);
  return {
    shape: 'reads-disagree',
    title: 'two states at one revision',
    happened: `${found.actor(absent.id)} returned ${key} absent at revision ${revision}, and ${found.actor(present.id)} returned it present`,
    because: ['a revision identifies one state of the store'],
    operations: [present.id, absent.id],
    element: key,
    fault: 'lost',
  };
}
