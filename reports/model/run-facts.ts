// Counts the operations of a history by function, outcome, error and key, in one pass.

import { FAIL, INFO, INVOKE, NEMESIS } from '../../checkers/history/columns.ts';
import type { History } from '../../checkers/history/history.ts';
import type { OpType } from '../../checkers/history/operation.ts';
import { ABSENT } from '../../checkers/history/value-dictionary.ts';
import { isJsonObject } from '../../checkers/json.ts';
import { traitsOf } from '../../harness/core/environment-traits.ts';
import { groupBy } from '../../harness/core/group-by.ts';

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

export function runFacts(history: History): RunFacts {
  const { columns, dictionary } = history.raw;
  const { type, process, partner, f, key, time } = columns;
  // Counts by the code of the outcome, for functions and keys by their numbers.
  const outcomes = [0, 0, 0, 0];
  const byFunction = new Map<number, number[]>();
  const byKey = new Map<number, { readonly from: number; to: number; readonly counts: number[] }>();
  const errors = new Map<string, ErrorCount>();
  const invocations = new Int32Array(type.length);
  let operations = 0;
  for (let index = 0; index < type.length; index++) {
    if (type[index] !== INVOKE || process[index] === NEMESIS) continue;
    invocations[operations++] = index;
    const completion = partner[index]!;
    const outcome = completion === ABSENT ? INFO : type[completion]!;
    outcomes[outcome]!++;
    let counts = byFunction.get(f[index]!);
    if (counts === undefined) byFunction.set(f[index]!, (counts = [0, 0, 0, 0]));
    counts[outcome]!++;
    if (key[index] !== ABSENT) {
      let own = byKey.get(key[index]!);
      if (own === undefined)
        byKey.set(key[index]!, (own = { from: time[index]!, to: 0, counts: [0, 0, 0, 0] }));
      own.counts[outcome]!++;
      own.to = time[completion === ABSENT ? index : completion]!;
    }
    if (outcome === FAIL || outcome === INFO) countError(errors, history, index);
  }
  const nameOf = (number: number): string => dictionary.get(number) as string;
  return {
    operations,
    outcomes: outcomeCounts(outcomes),
    byFunction: new Map([...byFunction].map(([name, counts]) => [nameOf(name), outcomeCounts(counts)])),
    byKey: [...byKey].map(([name, { from, to, counts }]) => ({
      key: nameOf(name),
      from,
      to,
      ...outcomeCounts(counts),
    })),
    errors: [...errors.values()].sort((a, b) => b.count - a.count),
    invocations: invocations.slice(0, operations),
    end: time.at(-1) ?? 0,
  };
}

function outcomeCounts([, ok = 0, fail = 0, info = 0]: readonly number[]): OutcomeCounts {
  return { ok, fail, info };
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
function refusalsAt(history: History, completion: number): string | undefined {
  const refusals = history.raw.ext.get(completion)?.['refusals'];
  if (!isJsonObject(refusals)) return undefined;
  const byReason = groupBy(Object.keys(refusals).toSorted(), (node) => refusals[node]);
  return [...byReason]
    .toSorted(([, a], [, b]) => a.length - b.length)
    .map(([reason, nodes]) => `${nodes.join(', ')}: ${typeof reason === 'string' ? reason : ''}`)
    .join('; ');
}

function countError(errors: Map<string, ErrorCount>, history: History, index: number): void {
  const [f, completion] = [history.f(index), history.partner(index)];
  const outcome = outcomeAt(history, completion) === 'fail' ? 'fail' : 'info';
  const error = completion === -1 ? undefined : history.error(completion);
  const code = completion === -1 ? 'no completion recorded' : (error?.code ?? 'no code');
  const message = refusalsAt(history, completion) ?? error?.message ?? '';
  const name = `${outcome} ${f} ${code} ${messagePattern(message)}`;
  const known = errors.get(name);
  if (known !== undefined) known.count++;
  else errors.set(name, { f, outcome, code, count: 1, ...(message !== '' && { example: message }) });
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
