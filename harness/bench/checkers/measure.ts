// Measures one row at one length, in this process.

import { writeFileSync } from 'node:fs';
import { type Budget, budget, type Checker } from '../../../checkers/checker.ts';
import { writeHistory } from '../../../checkers/formats/write-history.ts';
import type { History } from '../../../checkers/history/history.ts';
import { check } from '../../../checkers/linearizability/check.ts';
import { partition } from '../../../checkers/linearizability/partition.ts';
import { algorithmsFor } from '../../../checkers/linearizability/portfolio.ts';
import type { Subhistory } from '../../../checkers/linearizability/subhistory.ts';
import { findOrderError } from '../../../checkers/linearizability/verify.ts';
import { median } from '../../../checkers/median.ts';
import type { Model } from '../../../checkers/model.ts';
import { modelNamed } from '../../../checkers/objects/registry.ts';
import { builtInChecker } from '../../../checkers/registry.ts';
import { type BenchRow, rowNamed } from './bench-rows.ts';
import { processorMs } from './process-usage.ts';

/** Both the steps and the whole check run at least this often. */
export const RUNS = 5;
/** They are repeated for at least this long before anything is measured, because the reference is compiled ahead of time. */
const WARM_UP_MS = 500;
/** Short ones are repeated for this long, because the history differs from the warm-up's and some code is compiled again. */
const MEASURED_MS = 200;
/** Limits for one history. */
const TIME_MS = 60_000;
const MEMORY_BYTES = 4 * 2 ** 30;
/** A check that takes longer is not repeated. */
const LONG_MS = 5_000;

export interface Measures {
  readonly verdict: string;
  readonly algorithm: string;
  /**
   * Medians of CPU time in one thread, for all keys together: converting the history to columns, deciding, and verifying
   * the order that was found.
   */
  readonly columnsMs: number;
  readonly decideMs: number;
  readonly verifyMs: number;
  /** The median CPU time of the whole check, including the counterexample if the history is invalid. */
  readonly checkMs: number;
  /** The number of operations in the counterexample. */
  readonly shown?: number;
}

/** Results for several histories of one row. */
export interface SeedMeasures {
  readonly histories: number;
  readonly decided: number;
  /** Decided within ten seconds. */
  readonly soon: number;
  readonly medianMs: number;
  readonly longestMs: number;
  readonly algorithms: readonly string[];
}

export function limits(): Budget {
  return budget({ timeMs: TIME_MS, memoryBytes: MEMORY_BYTES });
}

export function modelOf(name: string): Model<unknown> {
  const entry = modelNamed(name);
  if (entry === undefined) throw new Error(`no model ${name}`);
  return entry.make();
}

/** `file`: where to write the history for the reference checker. */
export async function measure(name: string, operations: number, file?: string): Promise<Measures> {
  const row = rowNamed(name);
  if (row.checker !== undefined)
    return measureChecker(builtInChecker(row.checker) as Checker, row, operations);
  const model = modelOf(row.model);
  const warmUp = row.history(2, Math.min(operations, 20_000));
  // The first check shows whether the history can be decided quickly. If not, it is not repeated.
  const history = row.history(1, operations);
  if (file !== undefined) writeFileSync(file, [...writeHistory(history, 'jsonl')].join(''));
  // Collected now, because a collection also discards compiled code.
  globalThis.gc?.();
  const first = await timed(warmUp, model);
  if (first.verdict !== 'unknown' && first.ms < LONG_MS) {
    await repeated(WARM_UP_MS, () => steps(warmUp, model));
    await repeated(WARM_UP_MS, () => check(warmUp, model, limits()));
  }
  const whole = await timed(history, model);
  const isLong = whole.ms >= LONG_MS;
  const runs = isLong ? [steps(history, model)] : await repeated(MEASURED_MS, () => steps(history, model));
  const checks = isLong ? [whole] : await repeated(MEASURED_MS, () => timed(history, model));
  const { verdict, algorithm, shown } = whole;
  return {
    verdict,
    algorithm,
    columnsMs: median(runs.map((run) => run.columnsMs)),
    decideMs: median(runs.map((run) => run.decideMs)),
    verifyMs: median(runs.map((run) => run.verifyMs)),
    checkMs: median(checks.map(({ ms }) => ms)),
    ...(shown === undefined ? {} : { shown }),
  };
}

async function measureChecker(checker: Checker, row: BenchRow, operations: number): Promise<Measures> {
  await checker.check(row.history(2, Math.min(operations, 20_000)), limits());
  const history = row.history(1, operations);
  globalThis.gc?.();
  const timedCheck = async (): Promise<{ validity: string; ms: number }> => {
    const began = processorMs();
    const { validity } = await checker.check(history, limits());
    return { validity, ms: processorMs() - began };
  };
  const { validity, ms } = await timedCheck();
  const checkMs = ms >= LONG_MS ? ms : median((await repeated(MEASURED_MS, timedCheck)).map((run) => run.ms));
  return {
    verdict: validity,
    algorithm: checker.name,
    columnsMs: 0,
    decideMs: checkMs,
    verifyMs: 0,
    checkMs,
  };
}

/** For this CPU time, because a busy machine runs little in the same time by the clock. */
async function repeated<Result>(ms: number, run: () => Result | Promise<Result>): Promise<Result[]> {
  const results: Result[] = [];
  for (const end = processorMs() + ms; results.length < RUNS || processorMs() < end;) {
    results.push(await run());
  }
  return results;
}

export async function measureSeeds(
  { model: name, history, seeds }: BenchRow,
  operations: number,
): Promise<SeedMeasures> {
  const model = modelOf(name);
  const results: Awaited<ReturnType<typeof timed>>[] = [];
  for (let seed = 1; seed <= seeds; seed++) results.push(await timed(history(seed, operations), model));
  const times = results.map(({ ms }) => ms);
  const decided = results.filter(({ verdict }) => verdict !== 'unknown');
  return {
    histories: seeds,
    decided: decided.length,
    soon: decided.filter(({ ms }) => ms <= 10_000).length,
    medianMs: median(times),
    longestMs: Math.max(...times),
    algorithms: [...new Set(results.map(({ algorithm }) => algorithm))].sort(),
  };
}

/** The CPU time and the result of one whole check. */
export async function timed(
  history: History,
  model: Model<unknown>,
): Promise<{ verdict: string; algorithm: string; ms: number; shown?: number }> {
  const began = processorMs();
  const result = await check(history, model, limits());
  const ms = processorMs() - began;
  const { algorithm } = result.details as { algorithm: string };
  const [shown] = result.counterexamples ?? [];
  return {
    verdict: result.validity,
    algorithm,
    ms,
    ...(shown === undefined ? {} : { shown: shown.operations.length }),
  };
}

/**
 * Runs the checker's steps once in this thread. Each step is timed for all keys together, because reading the clock takes as
 * long as checking a small key.
 */
function steps(
  history: History,
  model: Model<unknown>,
): Pick<Measures, 'columnsMs' | 'decideMs' | 'verifyMs'> {
  const began = processorMs();
  const whole = partition(history, model);
  if ('refusal' in whole) throw new Error(whole.refusal);
  for (const subhistory of whole.subhistories) subhistory.moves();
  const read = processorMs();
  const orders = whole.subhistories.map(orderOf);
  const decided = processorMs();
  for (const [place, subhistory] of whole.subhistories.entries()) {
    const order = orders[place];
    if (order === undefined) continue;
    const fault = findOrderError(subhistory, order);
    if (fault !== undefined) throw new Error(fault);
  }
  const verified = processorMs();
  return { columnsMs: read - began, decideMs: decided - read, verifyMs: verified - decided };
}

/** The linearization that was found; undefined if there is none. */
function orderOf(subhistory: Subhistory<unknown>): ArrayLike<number> | undefined {
  for (const algorithm of algorithmsFor(subhistory.model)) {
    if (!algorithm.applies(subhistory)) continue;
    const decision = algorithm.decide(subhistory, { budget: limits() });
    if (decision.validity === 'unknown' && decision.cause === 'limit') continue;
    return decision.validity === 'valid' ? decision.order : undefined;
  }
  throw new Error('no algorithm applies');
}
