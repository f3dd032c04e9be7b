// Counts, latencies and errors of client operations, by function and in total. The result is valid if at least one operation
// succeeded.

import type { Checker, CheckResult } from './checker.ts';
import { INVOKE, NEMESIS, types } from './history/columns.ts';
import type { History } from './history/history.ts';
import type { Json } from './json.ts';
import { quantiles } from './quantiles.ts';

interface Tally {
  ok: number;
  fail: number;
  info: number;
  /** Latencies of successful operations in milliseconds. Other operations' latencies mostly reflect timeouts. */
  latenciesMs: Float64Array;
}

interface ErrorTally {
  readonly code: string;
  count: number;
  /** The index of the first completion with this error. */
  readonly first: number;
}

/** An operation without a completion counts as `info`. */
export function stats(): Checker {
  return {
    name: 'stats',
    async check(history) {
      return describe(tallies(history), errorTable(history));
    },
  };
}

function tallies({ raw: { columns, dictionary } }: History): Map<string, Tally> {
  const { type, process, partner, time, f } = columns;
  const byF = new Map<number, Tally>();
  for (let index = 0; index < type.length; index++) {
    if (type[index] !== INVOKE || process[index] === NEMESIS) continue;
    const name = f[index] as number;
    let tally = byF.get(name);
    if (tally === undefined) byF.set(name, (tally = emptyTally()));
    const completion = partner[index] as number;
    const outcome = completion === -1 ? 'info' : types[type[completion] as number];
    if (outcome === 'ok') {
      // Allocated once at the maximum size: untouched memory costs nothing, and growing would copy it.
      if (tally.ok === 0) tally.latenciesMs = new Float64Array(type.length - index);
      tally.latenciesMs[tally.ok++] = ((time[completion] as number) - (time[index] as number)) / 1e6;
    } else if (outcome === 'fail') tally.fail++;
    else tally.info++;
  }
  return new Map([...byF].map(([name, tally]) => [dictionary.get(name) as string, tally]));
}

function emptyTally(): Tally {
  return { ok: 0, fail: 0, info: 0, latenciesMs: new Float64Array(0) };
}

/** Most frequent first. */
function errorTable(history: History): ErrorTally[] {
  const byCode = new Map<string, ErrorTally>();
  for (const index of history.raw.errors) {
    const error = history.isNemesis(index) ? undefined : history.error(index);
    if (error === undefined) continue;
    const tally = byCode.get(error.code);
    if (tally === undefined) byCode.set(error.code, { code: error.code, count: 1, first: index });
    else tally.count++;
  }
  return [...byCode.values()].sort((a, b) => b.count - a.count || a.first - b.first);
}

function describe(byF: ReadonlyMap<string, Tally>, errors: readonly ErrorTally[]): CheckResult {
  const all = emptyTally();
  for (const tally of byF.values()) {
    all.ok += tally.ok;
    all.fail += tally.fail;
    all.info += tally.info;
  }
  const count = all.ok + all.fail + all.info;
  const counts = `${count} operation${count === 1 ? '' : 's'}: ${all.ok} ok, ${all.fail} fail, ${all.info} info`;
  return {
    validity: all.ok > 0 ? 'valid' : 'unknown',
    summary: all.ok > 0 ? counts : `no operation succeeded (${counts})`,
    ...(all.ok > 0 ? {} : { lacks: [{ of: 'success' }] }),
    details: {
      ...countsOf(all),
      byF: Object.fromEntries([...byF].map(([f, tally]) => [f, detailsOf(tally)])),
      errors: errors.map((error) => ({ ...error })),
    },
  };
}

function countsOf({ ok, fail, info }: Tally): { readonly [name: string]: Json } {
  return { count: ok + fail + info, ok, fail, info };
}

function detailsOf(tally: Tally): Json {
  if (tally.ok === 0) return countsOf(tally);
  const latenciesMs = tally.latenciesMs.subarray(0, tally.ok);
  const [p50 = 0, p95 = 0, p99 = 0, max = 0] = quantiles(latenciesMs, [0.5, 0.95, 0.99, 1]);
  return { ...countsOf(tally), latencyMs: { p50, p95, p99, max } };
}
