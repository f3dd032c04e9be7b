// Checks that a get or a list that returns a revision shows exactly the state at that revision.

import type { Operation } from '../../history/operation.ts';
import { sameValue } from '../../json.ts';
import { actor } from '../../linearizability/explain/explanation.ts';
import type { Anomalies, Anomaly } from '../object-checker.ts';
import { type Change, type ChangeLog, changeText } from './change-log.ts';
import { entryText } from './kv-text.ts';
import type { Observation } from './observations.ts';

/** Reports at most one wrong key. */
export function checkSnapshot(
  read: Operation,
  revision: number,
  observations: readonly Observation[],
  log: ChangeLog,
  found: Anomalies,
): void {
  for (const seen of observations) {
    const { key, value, version } = seen;
    if (value !== undefined && Number(version) > revision)
      return found.find('inconsistent', () => fromTheFuture(read, revision, seen));
    const latest = log.latest(key, revision);
    const isCurrent =
      value !== undefined && version !== undefined
        ? Number(version) >= (latest?.revision ?? 0)
        : sameValue(value, latest?.value) || log.mayHide(key, value, latest?.revision ?? -Infinity, revision);
    if (isCurrent) continue;
    return found.find('inconsistent', () =>
      latest === undefined ? fromTheFuture(read, revision, seen) : missedChange(read, revision, seen, latest),
    );
  }
}

function missedChange(
  read: Operation,
  revision: number,
  { key, value }: Observation,
  missed: Change,
): Anomaly {
  return {
    shape: 'torn-read',
    title: `inconsistent ${read.call.f}`,
    happened: `${actor(read)} returned ${entryText(key, value)} at revision ${revision}, and missed ${changeText(missed)}`,
    because: [`a ${read.call.f} shows all writes up to its revision`],
    operations: [missed.witness, read],
    evidence: { element: changeText(missed), fault: 'lost' },
  };
}

function fromTheFuture(read: Operation, revision: number, { key, value }: Observation): Anomaly {
  return {
    shape: 'torn-read',
    title: `inconsistent ${read.call.f}`,
    happened: `${actor(read)} returned ${entryText(key, value)} at revision ${revision}, which was written at a later revision`,
    because: [`a ${read.call.f} shows no write after its revision`],
    operations: [read],
    evidence: { element: entryText(key, value), fault: 'unexpected' },
  };
}
