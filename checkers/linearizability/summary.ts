// Combines the verdicts of all keys into one result: the worst verdict, a summary and statistics.

import { checkedCountOf } from '../checked-count.ts';
import {
  type Budget,
  type CheckResult,
  type GaveUp,
  gravity,
  type UnknownReason,
  type Validity,
  worst,
} from '../checker.ts';
import type { Counterexample } from '../counterexample.ts';
import { groupedDigits } from '../grouped-digits.ts';
import type { Operation } from '../history/operation.ts';
import type { Json } from '../json.ts';
import { operationRef } from '../operation-reference.ts';
import { plural } from '../plural.ts';
import type { SubhistoryResult } from './check-subhistory.ts';
import { list } from './explain/describe-operation.ts';
import { acted } from './explain/explanation.ts';
import type { Partition } from './partition.ts';
import type { Subhistory } from './subhistory.ts';

export type KeyVerdict = SubhistoryResult & {
  readonly subhistory: Pick<Subhistory<unknown>, 'key' | 'size' | 'operations'>;
};

export interface Checked extends Pick<Partition<unknown>, 'operations' | 'succeeded'> {
  readonly model: string;
  /** Only keys on which an operation completed. */
  readonly verdicts: readonly KeyVerdict[];
  readonly counterexamples: readonly Counterexample[];
  readonly ms: number;
  /** Number of worker threads used; 0: everything was checked in the calling thread. */
  readonly threads: number;
  readonly budget: Budget;
}

/** Maximum number of keys listed in a sentence. */
const MAX_LISTED_KEYS = 5;

export function summarize(checked: Checked): CheckResult {
  const { verdicts, counterexamples, succeeded } = checked;
  const decided = worst(verdicts.map(({ decision }) => decision.validity));
  const validity = decided === 'valid' && !succeeded ? 'unknown' : decided;
  const lacks = validity === 'unknown' ? lacksOf(checked) : [];
  return {
    validity,
    ...(validity === 'valid' ? summarizeValid(checked) : { summary: sentence(validity, checked) }),
    details: details(checked),
    ...(lacks.length > 0 ? { lacks } : {}),
    ...(counterexamples.length > 0 ? { counterexamples } : {}),
  };
}

function summarizeValid({ verdicts, operations }: Checked): Pick<CheckResult, 'summary' | 'checkedCount'> {
  if (verdicts.every(({ subhistory }) => subhistory.key === undefined)) {
    const checkedCount = checkedCountOf(operations);
    return { summary: `linearizable${checkedCount.clause}`, checkedCount };
  }
  const clause = `, ${plural(operations, 'operation')}`;
  return {
    summary: `linearizable: ${plural(verdicts.length, 'key')}${clause} checked`,
    checkedCount: { operations, clause },
  };
}

function sentence(validity: Exclude<Validity, 'valid'>, checked: Checked): string {
  const { verdicts, counterexamples, succeeded } = checked;
  const invalid = verdicts.filter(({ decision }) => decision.validity === 'invalid');
  switch (validity) {
    case 'unknown':
      return succeeded || verdicts.some(({ decision }) => decision.validity === 'unknown')
        ? describeUndecided(verdicts, checked.budget)
        : 'nothing to check: no call returned a result';
    case 'invalid': {
      const [first] = counterexamples;
      const open = verdicts.filter(({ decision }) => decision.validity === 'unknown');
      const more = [
        ...(invalid.length > 1 ? [`${plural(invalid.length - 1, 'more key')} with violations`] : []),
        ...(open.length > 0 ? [`${describeKeys(open) ?? plural(open.length, 'part')} left undecided`] : []),
      ];
      const others = more.length === 0 ? '' : ` (and ${list(more)})`;
      return `${first?.sentence ?? 'not linearizable'}${others}`;
    }
  }
  return validity satisfies never;
}

function describeUndecided(verdicts: readonly KeyVerdict[], budget: Budget): string {
  const open = verdicts.filter(({ decision }) => decision.validity === 'unknown');
  const clauses = (['memory', 'time', 'interrupted'] as const).flatMap((cause) => {
    const keys = open.filter(
      ({ decision, why }) => why === undefined && decision.validity === 'unknown' && decision.cause === cause,
    );
    return keys.length === 0
      ? []
      : [`${describeKeys(keys) ?? 'the search'} ${describeExhaustion(cause, keys, budget)}`];
  });
  const reasons = new Set(open.flatMap(({ why }) => why ?? []));
  for (const reason of reasons) {
    const subject = describeKeys(open.filter(({ why }) => why === reason));
    clauses.push(subject === undefined ? reason : `${subject}: ${reason}`);
  }
  const decided = verdicts.filter(({ decision }) => decision.validity === 'valid').length;
  const rest =
    decided === 0 ? '' : `; ${plural(decided, 'other key')} ${decided === 1 ? 'is' : 'are'} linearizable`;
  return `${list(clauses)}${describeProgress(open)}${rest}`;
}

/** Names the earliest operation at which a search was stuck, since a violation would be there or later. */
function describeProgress(open: readonly KeyVerdict[]): string {
  const [first] = open
    .flatMap(({ subhistory, decision }) =>
      decision.validity === 'unknown' && decision.reached !== undefined
        ? { subhistory, reached: decision.reached }
        : [],
    )
    .sort((a, b) => a.reached - b.reached);
  if (first === undefined) return '';
  const operations = first.subhistory.operations();
  const stuckAt = operations.find(({ completedAt }) => completedAt === first.reached) as Operation;
  const ordered = operations.filter(({ completedAt }) => completedAt < first.reached).length;
  const keyClause =
    open.length > 1 && first.subhistory.key !== undefined ? ` on key ${first.subhistory.key}` : '';
  return (
    `; an order exists for the first ${groupedDigits(ordered)} of ${plural(operations.length, 'operation')}${keyClause}, ` +
    `but none was found past ${operationRef(stuckAt.id)} (${acted(stuckAt)})`
  );
}

/** Each reason once, even if it applies to several keys. */
function lacksOf({ verdicts, budget }: Checked): UnknownReason[] {
  const isHeapLimited = budget.wasHeapFull?.() === true;
  const kinds = verdicts.flatMap(({ decision, why }) => {
    if (decision.validity !== 'unknown' || decision.cause === 'interrupted') return [];
    if (decision.cause === 'limit') return 'algorithm';
    return decision.cause === 'memory' && (why !== undefined || isHeapLimited) ? 'heap' : decision.cause;
  });
  return [...new Set(kinds)].map((of) => ({ of }));
}

/** Undefined if the operations have no keys. */
function describeKeys(verdicts: readonly KeyVerdict[]): string | undefined {
  const keys = verdicts.flatMap(({ subhistory: { key } }) => (key === undefined ? [] : [key]));
  if (keys.length === 0) return undefined;
  const shown = keys.sort().slice(0, MAX_LISTED_KEYS);
  const more = keys.length - shown.length;
  return `${keys.length === 1 ? 'key' : 'keys'} ${list(more > 0 ? [...shown, `${more} more`] : shown)}`;
}

function describeExhaustion(cause: GaveUp, verdicts: readonly KeyVerdict[], budget: Budget): string {
  if (cause === 'interrupted') return verdicts.length === 1 ? 'was interrupted' : 'were interrupted';
  const allowed = budget.allowance?.(cause);
  if (cause === 'time') return allowed === undefined ? 'ran out of time' : `ran out of time (${allowed})`;
  const maxBytes = verdicts.reduce((max, { bytes }) => Math.max(max, bytes), 0);
  return `ran out of memory (${allowed ?? `${Math.round(maxBytes / 2 ** 20)} MB`})`;
}

/**
 * - `algorithm`: all algorithms that decided a key or gave up on it.
 * - `keys`: the number of keys by verdict, without keys on which no operation completed.
 * - `statesSearched`: the configurations of all keys. `perKey`: worst verdict first, then slowest first.
 * - `bytes`: the maximum number of bytes in the search of a key. `threads`: the number of worker threads used.
 */
function details({ model, verdicts, operations, ms, threads }: Checked): Json {
  const total = (validity: Validity): number =>
    verdicts.filter(({ decision }) => decision.validity === validity).length;
  const sorted = [...verdicts].sort(
    (a, b) => gravity[b.decision.validity] - gravity[a.decision.validity] || b.ms - a.ms,
  );
  return {
    algorithm: list([...new Set(verdicts.map(({ algorithm }) => algorithm))].sort()),
    model,
    keys: {
      total: verdicts.length,
      valid: total('valid'),
      invalid: total('invalid'),
      unknown: total('unknown'),
    },
    operations,
    statesSearched: verdicts.reduce((sum, { configurations }) => sum + configurations, 0),
    ms: rounded(ms),
    threads,
    perKey: sorted.map(({ subhistory, decision, algorithm, configurations, bytes, why, ms }) => ({
      key: subhistory.key ?? null,
      validity: decision.validity,
      algorithm,
      operations: subhistory.size,
      states: configurations,
      bytes,
      ms: rounded(ms),
      ...(decision.validity === 'unknown' ? { cause: why ?? decision.cause } : {}),
    })),
  };
}

function rounded(ms: number): number {
  return Math.round(ms * 10) / 10;
}
