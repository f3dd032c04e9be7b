// The entry point of the linearizability checker: splits the history by key, checks each key and combines the
// verdicts.

import { type Budget, type CheckResult, withDeadline } from '../checker.ts';
import { areKnown } from '../consistency/missing-data.ts';
import type { Counterexample } from '../counterexample.ts';
import { reconcileKeyings, unsplitTimeoutMs } from '../custom-model/missing-keyed.ts';
import { modelGuard, stuckModelText } from '../custom-model/model-guard.ts';
import type { History } from '../history/history.ts';
import { isExplained, withoutUnnamedStaleReads, withUnsearchedRest } from '../known-violations.ts';
import type { Model } from '../model.ts';
import { algorithmNames } from './check-subhistory.ts';
import type { Hidden } from './explain/behind-known.ts';
import { withoutNilReads } from './explain/nil-reads.ts';
import { checkInThisThread, KeyQueue, type Verdict } from './key-queue.ts';
import { type Partition, partition } from './partition.ts';
import { summarize } from './summary.ts';
import { fitsInThread, threadsFor } from './threads/thread-pool.ts';

export interface CheckOptions {
  /** Use only this algorithm (see `algorithmNames`). Where it does not apply, the verdict is unknown. */
  readonly algorithm?: string | undefined;
  /** Maximum number of worker threads; 0: check in the calling thread. Default: the number of available CPUs. */
  readonly threads?: number | undefined;
  /**
   * Meaning of a read that returned nothing: the key was absent (default), or the outcome is unknown, as in Knossos.
   */
  readonly nilReads?: 'absent' | 'unknown' | undefined;
  /** Whether to look for an assumption that would make an invalid key valid. Intended for histories from other tools. */
  readonly assumptions?: boolean | undefined;
  /** Kinds of violations, such as `stale-read`. If the check finds only these, it also looks for others behind them. */
  readonly known?: readonly string[] | undefined;
  /** Receives the linearization of each valid key as operation ids, in the order in which the keys were checked. */
  readonly orders?: ((key: string | undefined, order: Int32Array) => void) | undefined;
}

/**
 * Invalid is a proof, given a correct recording: the operations of some key have no legal order. Valid means that
 * this history has a legal order, not that the system is correct. Unknown: the budget ran out (summary and details
 * list the keys and the cause), no operation that could be checked succeeded, or the model does not support a call.
 * Invalid takes precedence over unknown, and unknown over valid.
 *
 * Easy keys are checked first in the calling thread, which yields to the event loop between keys. Hard keys, and the
 * rest of many keys that need a search, go to worker threads. Custom and modified models consist of functions, which cannot
 * be sent to a thread, so they are checked in the calling thread. `details.threads` is the number of worker threads
 * used.
 */
export async function check<State>(
  history: History,
  model: Model<State>,
  budget: Budget,
  options: CheckOptions = {},
): Promise<CheckResult> {
  const { algorithm, orders, known = [] } = options;
  const names = algorithmNames(model);
  if (algorithm !== undefined && !names.includes(algorithm)) {
    const summary = `there is no ${algorithm} algorithm for a ${model.name}; allowed: ${names.join(', ')}`;
    return { validity: 'unknown', summary, lacks: [{ of: 'algorithm' }] };
  }
  const started = performance.now();
  const checked = await checkKeys(history, model, budget, options);
  if ('refusal' in checked) return { validity: 'unknown', summary: checked.refusal };
  const { verdicts } = checked;
  for (const { subhistory, decision } of orders === undefined ? [] : verdicts) {
    if (decision.validity !== 'valid') continue;
    orders?.(
      subhistory.key,
      Int32Array.from(decision.order, (row) => subhistory.operation(row).id),
    );
  }
  const assumptionModel = options.assumptions === true ? model : undefined;
  // Loaded lazily, because most histories are valid.
  const { counterexamples: explained, ...extent } = verdicts.some(
    ({ decision }) => decision.validity === 'invalid',
  )
    ? await (await import('./explain/explain.ts')).explainWorst(history, verdicts, budget, assumptionModel)
    : { counterexamples: [] };
  const counterexamples = await withRepeats(history, model, verdicts, explained, budget, options);
  const hidden = areKnown(history, counterexamples, known)
    ? await lookBehindKnown(history, model, verdicts, budget, options)
    : undefined;
  const shown = hidden === 'nothing' ? withoutUnnamedStaleReads(counterexamples, known) : counterexamples;
  const summarized = summarize({
    ...checked,
    model: model.name,
    counterexamples: typeof hidden === 'object' ? [hidden, ...shown] : shown,
    ms: performance.now() - started,
    budget,
  });
  const result = { ...(hidden === 'undecided' ? withUnsearchedRest(summarized) : summarized), ...extent };
  const keys = new Set(model.isKeyedByDefault ? history.operations().map(({ call }) => call.key) : []);
  if (keys.size < 2 || result.validity === 'unknown') return result;
  const unsplit = await checkKeys(
    history,
    { ...model, keyed: false },
    withDeadline(unsplitTimeoutMs, budget),
    options,
  );
  return reconcileKeyings(result, validityOf(unsplit));
}

/** A repeat must also explain the failed calls that the model checks last, which the verdicts of an invalid history lack. */
async function withRepeats<State>(
  history: History,
  model: Model<State>,
  verdicts: readonly Verdict<State>[],
  violations: readonly Counterexample[],
  budget: Budget,
  { nilReads }: CheckOptions,
): Promise<readonly Counterexample[]> {
  if (violations.length === 0) return violations;
  const withFailures = model.checksFailuresLast ? history.readingFailures(model) : history;
  const whole =
    withFailures === history
      ? { subhistories: verdicts.map(({ subhistory }) => subhistory) }
      : partitionRecorded(withFailures, model, budget, nilReads);
  if ('refusal' in whole) return violations;
  const { nameRepeats } = await import('./repeats/name-repeats.ts');
  return nameRepeats(history, whole.subhistories, violations, budget);
}

/** Reads are ignored while refusals are checked, since a stale one would make a correct refusal look wrong. */
async function lookBehindKnown<State>(
  history: History,
  model: Model<State>,
  verdicts: readonly Verdict<State>[],
  budget: Budget,
  options: CheckOptions,
): Promise<Hidden> {
  const { known = [] } = options;
  const { violationBehind } = await import('./explain/behind-known.ts');
  const hidden = await violationBehind(known, history, verdicts, budget);
  if (hidden !== 'nothing' || !model.checksFailuresLast || isExplained({ shape: 'failed-cas' }, known))
    return hidden;
  const reads = history.opsWhere(({ type, f }) => type === 'ok' && f === 'read').map(({ index }) => index);
  const withoutReads = history.withOutcomes(reads, 'info');
  const withRefusals = withoutReads.readingFailures(model);
  if (withRefusals === withoutReads) return hidden;
  const checked = await checkEachKey(withRefusals, model, budget, options);
  return 'refusal' in checked ? hidden : violationBehind(known, withoutReads, checked.verdicts, budget);
}

/** Whether the history is certainly linearizable. A violation is not explained, which saves time. */
export async function isLinearizable(
  history: History,
  model: Model<unknown>,
  budget: Budget,
  options: Pick<CheckOptions, 'nilReads' | 'threads'>,
): Promise<boolean> {
  const checked = await checkKeys(history, model, budget, options);
  return isEachKeyValid(checked) && checked.succeeded;
}

type CheckedKeys<State> = Omit<Partition<State>, 'subhistories'> & {
  readonly verdicts: readonly Verdict<State>[];
  readonly threads: number;
};

type KeyOptions = Pick<CheckOptions, 'nilReads' | 'algorithm' | 'threads'>;
type KeyOutcome<State> = CheckedKeys<State> | { readonly refusal: string };

function isEachKeyValid<State>(checked: KeyOutcome<State>): checked is CheckedKeys<State> {
  return !('refusal' in checked) && checked.verdicts.every(({ decision }) => decision.validity === 'valid');
}

function validityOf<State>(checked: KeyOutcome<State>): CheckResult['validity'] {
  if ('refusal' in checked) return 'unknown';
  const validities = new Set(checked.verdicts.map(({ decision }) => decision.validity));
  if (validities.has('invalid')) return 'invalid';
  return validities.has('unknown') ? 'unknown' : 'valid';
}

async function checkKeys<State>(
  history: History,
  model: Model<State>,
  budget: Budget,
  options: KeyOptions,
): Promise<KeyOutcome<State>> {
  const withFailures = history.readingFailures(model);
  if (model.checksFailuresLast && withFailures !== history) {
    const checked = await checkEachKey(history, model, budget, options);
    if (!isEachKeyValid(checked)) return checked;
  }
  return checkEachKey(withFailures, model, budget, options);
}

function partitionRecorded<State>(
  recorded: History,
  model: Model<State>,
  budget: Budget,
  nilReads: CheckOptions['nilReads'],
): Partition<State> | { readonly refusal: string } {
  const known = nilReads === 'unknown' ? withoutNilReads(recorded) : recorded;
  const history = model.readsFields === true ? known.withFields() : known;
  return modelGuard(model, budget)(() => partition(history, model)) ?? { refusal: stuckModelText };
}

async function checkEachKey<State>(
  recorded: History,
  model: Model<State>,
  budget: Budget,
  { nilReads, algorithm, threads: allowed }: KeyOptions,
): Promise<KeyOutcome<State>> {
  const partitioned = partitionRecorded(recorded, model, budget, nilReads);
  if ('refusal' in partitioned) return partitioned;
  const guard = modelGuard(model, budget);
  // Smallest first, so that a key that exhausts the budget leaves as few other keys undecided as possible.
  const subhistories = [...partitioned.subhistories].sort((a, b) => a.size - b.size);
  const queue = new KeyQueue(subhistories, budget, algorithm);
  const maxThreads = threadsFor(allowed ?? budget.maxThreads, budget.memoryBytes);
  await checkInThisThread(
    queue,
    maxThreads > 0 && subhistories.every(({ model }) => fitsInThread(model)),
    guard,
  );
  const threads = Math.min(maxThreads, queue.left);
  if (threads > 0) await (await import('./threads/check-in-threads.ts')).checkInThreads(queue, threads);
  // The threads stop at the first violation.
  if (queue.left > 0) await checkInThisThread(queue, false, guard);
  const { operations, succeeded } = partitioned;
  return { operations, succeeded, verdicts: queue.verdicts, threads };
}
