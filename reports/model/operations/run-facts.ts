// Counts the operations of a history by function, outcome, error and key.

import type { History } from '../../../checkers/history/history.ts';
import type { OpType } from '../../../checkers/history/operation.ts';
import {
  countInvocations,
  invocationsWhere,
  operationKinds,
} from '../../../checkers/history/operation-kinds.ts';
import { isJsonObject, type Json } from '../../../checkers/json.ts';
import { traitsOf } from '../../../harness/core/environment-traits.ts';

/** The number of operations by outcome. `info` includes those without a completion, whose outcome is unknown too. */
export interface OutcomeCounts {
  ok: number;
  fail: number;
  info: number;
}

export interface ErrorCount {
  readonly f: string;
  readonly outcome: 'fail' | 'info';
  readonly code: string;
  count: number;
  /** The first message seen with this code. */
  readonly example?: string;
}

export interface KeyCounts extends OutcomeCounts {
  readonly key: string;
  /** Nanoseconds since the start of the run. */
  readonly from: number;
  to: number;
}

export interface RunFacts {
  readonly operations: number;
  readonly outcomes: OutcomeCounts;
  readonly byFunction: ReadonlyMap<string, OutcomeCounts>;
  readonly byKey: readonly KeyCounts[];
  /** Most frequent first. */
  readonly errors: readonly ErrorCount[];
  /** Invocations of clients, by index in the history. */
  readonly invocations: Int32Array;
  /** The time of the last op, in nanoseconds since the start of the run. */
  readonly end: number;
}

/** Whether the history was imported. The circumstances of its recording are then unknown. */
export function isImported({ plan }: { readonly plan: { readonly environment: string } }): boolean {
  return plan.environment === 'none';
}

/** Whether the run was simulated. Its times come from simulated clocks, which always start at the same date. */
export function isSimulated({ plan }: { readonly plan: { readonly environment: string } }): boolean {
  return traitsOf(plan.environment).hasVirtualTime;
}

/** What takes a pass over all operations is computed on first use, because a verdict in the terminal needs little of it. */
export function runFacts(history: History): RunFacts {
  const outcomes = noOutcomes();
  const byFunction = new Map<string, OutcomeCounts>();
  for (const { f, outcome, count } of operationKinds(history)) {
    const own = byFunction.get(f) ?? noOutcomes();
    byFunction.set(f, own);
    own[outcome] += count;
    outcomes[outcome] += count;
  }
  let invocations: Int32Array | undefined;
  let byKey: readonly KeyCounts[] | undefined;
  let errors: readonly ErrorCount[] | undefined;
  return {
    operations: countInvocations(history),
    outcomes,
    byFunction,
    get invocations() {
      return (invocations ??= invocationsWhere(history, () => true));
    },
    get byKey() {
      return (byKey ??= countByKey(history, this.invocations));
    },
    get errors() {
      return (errors ??= countErrors(history));
    },
    end: history.time(history.length - 1),
  };
}

function noOutcomes(): OutcomeCounts {
  return { ok: 0, fail: 0, info: 0 };
}

function countByKey(history: History, invocations: Int32Array): KeyCounts[] {
  const byKey = new Map<string, KeyCounts>();
  for (const index of invocations) {
    const key = history.key(index);
    if (key === undefined) continue;
    const completion = history.partner(index);
    let own = byKey.get(key);
    if (own === undefined) byKey.set(key, (own = { key, from: history.time(index), to: 0, ...noOutcomes() }));
    own[outcomeAt(history, completion)]++;
    own.to = history.time(completion === -1 ? index : completion);
  }
  return [...byKey.values()];
}

/** The outcome of an operation by the index of its completion, which is -1 if there is none. */
export function outcomeAt(history: History, completion: number): Exclude<OpType, 'invoke'> {
  if (completion === -1) return 'info';
  const type = history.type(completion);
  return type === 'invoke' ? 'info' : type;
}

/** An adapter's errors often share one code, so messages tell them apart. Ports, keys and IDs do not, but an HTTP status does. */
function messagePattern(message: string): string {
  return message.slice(0, 200).replaceAll(/\b(?![45]\d\d\b)\w*\d\w*/g, 'N');
}

/** The reasons of a call that every node refused, if they differ. The rarest comes first, since the leader is one node. */
function refusalsIn(refusals: Json | undefined): string | undefined {
  if (!isJsonObject(refusals)) return undefined;
  const byReason = Map.groupBy(Object.keys(refusals).toSorted(), (node) => refusals[node]);
  return [...byReason]
    .toSorted(([, a], [, b]) => a.length - b.length)
    .map(([reason, nodes]) => `${nodes.join(', ')}: ${typeof reason === 'string' ? reason : ''}`)
    .join('; ');
}

function countErrors(history: History): ErrorCount[] {
  const { ext } = history.raw;
  const errors = new Map<string, ErrorCount>();
  for (const index of invocationsWhere(history, ({ outcome }) => outcome !== 'ok')) {
    const f = history.f(index);
    const completion = history.partner(index);
    const outcome = outcomeAt(history, completion) === 'fail' ? 'fail' : 'info';
    const error = completion === -1 ? undefined : history.error(completion);
    const code = completion === -1 ? 'no completion recorded' : (error?.code ?? 'no code');
    const message = refusalsIn(ext.get(completion)?.['refusals']) ?? error?.message ?? '';
    const name = `${outcome} ${f} ${code} ${message && messagePattern(message)}`;
    const known = errors.get(name);
    if (known !== undefined) known.count++;
    else errors.set(name, { f, outcome, code, count: 1, ...(message !== '' && { example: message }) });
  }
  return [...errors.values()].sort((a, b) => b.count - a.count);
}

/** The share of ok operations, and the median number of operations per key. */
export function okShareText({ outcomes, operations }: RunFacts): string {
  return shareText(outcomes.ok, operations);
}

/** Such as `97.3 %`. `100 %` and `0 %` only for all and none. */
export function shareText(part: number, whole: number): string {
  if (whole === 0) return '–';
  if (part === whole) return '100 %';
  if (part === 0) return '0 %';
  const share = (100 * part) / whole;
  return `${Math.min(99.9, Math.max(0.1, share)).toFixed(1)} %`;
}
