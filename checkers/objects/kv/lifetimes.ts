// Checks gets and lists that return no revision, by real time alone. A value can be visible from the invocation of its write until a
// later write has completed. Each value must have been visible during the read, and all values of an atomic list at the same moment.

import { firstIndex } from '../../first-index.ts';
import type { History } from '../../history/history.ts';
import type { Operation } from '../../history/operation.ts';
import { valueText } from '../../linearizability/explain/describe-operation.ts';
import { actor, earlier } from '../../linearizability/explain/explanation.ts';
import type { Anomalies, Anomaly } from '../object-checker.ts';
import { registerKey } from '../register/register-model.ts';
import { neverWritten } from './change-log.ts';
import { sameVersion } from './kv-calls.ts';
import { entryText, writeNoun } from './kv-text.ts';
import type { Observation } from './observations.ts';
import type { Write, Writes } from './writes.ts';

interface Lifetime {
  /** Undefined: the key was absent from the start. */
  readonly write: Write | undefined;
  readonly from: number;
  /** The write that ended it; undefined if none did. */
  readonly replacedBy: Write | undefined;
  readonly until: number;
}

/** The lifetimes of one value by start. `longest[i]` is the one that ends last among the first i + 1. */
interface ValueLifetimes {
  readonly all: Lifetime[];
  readonly longest: Lifetime[];
}

interface Bound {
  readonly seen: Observation;
  readonly lifetime: Lifetime;
}

export class Lifetimes {
  readonly #history: History;
  readonly #writes: Writes;
  readonly #byKey = new Map<string, Map<unknown, ValueLifetimes>>();

  constructor(history: History, writes: Writes) {
    this.#history = history;
    this.#writes = writes;
  }

  /** Reports at most one violation. */
  check(read: Operation, observations: readonly Observation[], isAtomic: boolean, found: Anomalies): void {
    let youngest: Bound | undefined;
    let oldest: Bound | undefined;
    for (const seen of observations) {
      const { all = [], longest = [] } = this.#ofKey(seen.key).get(registerKey(seen.value)) ?? {};
      const last = longest[firstIndex(all.length, (i) => (all[i] as Lifetime).from > read.completedAt) - 1];
      if (last === undefined) return found.find('unexpected', () => neverWritten(seen.key, seen.value, read));
      if (last.until < read.invokedAt)
        return found.find('stale', () => this.#stale(read, { seen, lifetime: last }));
      if (all.length === 1 && hasOtherVersion(seen, last))
        return found.find('conflicting', () => wrongVersion(read, seen, last.write as Write));
      const first = longest[
        firstIndex(all.length, (i) => (longest[i] as Lifetime).until > read.invokedAt)
      ] as Lifetime;
      if (youngest === undefined || first.from > youngest.lifetime.from) youngest = { seen, lifetime: first };
      if (oldest === undefined || last.until < oldest.lifetime.until) oldest = { seen, lifetime: last };
    }
    if (
      isAtomic &&
      youngest !== undefined &&
      oldest !== undefined &&
      oldest.lifetime.until < youngest.lifetime.from
    )
      found.find('inconsistent', () => torn(read, oldest, youngest));
  }

  #ofKey(key: string): ReadonlyMap<unknown, ValueLifetimes> {
    const known = this.#byKey.get(key) ?? lifetimesOf(this.#writes.byKey.get(key)?.all ?? []);
    this.#byKey.set(key, known);
    return known;
  }

  #stale(read: Operation, { seen, lifetime }: Bound): Anomaly {
    const { key, value, operation } = lifetime.replacedBy as Write;
    const acknowledged = `${actor(operation)} had acknowledged${earlier(this.#history, operation, read)}`;
    return {
      shape: 'stale-read',
      title: 'stale read',
      happened: `${actor(read)} returned ${entryText(key, seen.value)}, and missed ${writeNoun(key, value)} that ${acknowledged}`,
      because: [`no write that could restore ${entryText(key, seen.value)} was in progress or came later`],
      operations: [lifetime.write?.operation, operation, read],
      evidence: { element: writeNoun(key, value), fault: 'lost' },
    };
  }
}

/** `writes`: of one key, by invocation. */
function lifetimesOf(writes: readonly Write[]): Map<unknown, ValueLifetimes> {
  /** At i: the write from i on that completed first. */
  const firstCompleted = [...writes];
  for (let i = writes.length - 2; i >= 0; i--) {
    const later = firstCompleted[i + 1] as Write;
    if (later.operation.completedAt < (writes[i] as Write).operation.completedAt) firstCompleted[i] = later;
  }
  const byValue = new Map<unknown, ValueLifetimes>();
  for (const write of [undefined, ...writes]) {
    const { invokedAt: from, completedAt } = write?.operation ?? { invokedAt: -1, completedAt: -1 };
    const replacedBy =
      firstCompleted[
        firstIndex(writes.length, (i) => (writes[i] as Write).operation.invokedAt > completedAt)
      ];
    const lifetime = { write, from, replacedBy, until: replacedBy?.operation.completedAt ?? Infinity };
    const known = byValue.get(registerKey(write?.value)) ?? { all: [], longest: [] };
    byValue.set(registerKey(write?.value), known);
    const longest = known.longest.at(-1);
    known.all.push(lifetime);
    known.longest.push(longest !== undefined && longest.until >= lifetime.until ? longest : lifetime);
  }
  return byValue;
}

function hasOtherVersion({ value, version }: Observation, { write }: Lifetime): boolean {
  const written = write?.reply.version ?? write?.reply.revision;
  return (
    value !== undefined && version !== undefined && written !== undefined && !sameVersion(version, written)
  );
}

function wrongVersion(
  read: Operation,
  { key, value, version }: Observation,
  { operation, reply }: Write,
): Anomaly {
  return {
    shape: 'reads-disagree',
    title: 'wrong version',
    happened: `${actor(read)} returned ${entryText(key, value)} with version ${valueText(version)}, but its write got version ${valueText(reply.version ?? reply.revision)}`,
    because: ['only one write stored this value'],
    operations: [operation, read],
    evidence: { element: `version ${valueText(version)}` },
  };
}

function torn(list: Operation, oldest: Bound, youngest: Bound): Anomaly {
  const [old, young] = [oldest, youngest].map(({ seen }) => entryText(seen.key, seen.value));
  const { key, value, operation } = oldest.lifetime.replacedBy as Write;
  return {
    shape: 'torn-read',
    title: 'inconsistent list',
    happened: `${actor(list)} listed ${old} and ${young}, which were never current at the same time`,
    because: [`${writeNoun(key, value)} had completed before the write of ${young} began`],
    operations: [oldest.lifetime.write?.operation, operation, youngest.lifetime.write?.operation, list],
    evidence: { element: writeNoun(key, value), fault: 'lost' },
  };
}
