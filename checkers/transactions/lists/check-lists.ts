// Checks list-append transactions at all isolation levels.

import { weakestBrokenBy } from '../anomalies.ts';
import { components, type Graph, PROCESS, RW, WR, WW, WW_UNREAD } from '../graph/graph.ts';
import { canSeparate } from '../graph/separate-writers.ts';
import { type CycleEdge, shortestCycle } from '../graph/shortest-cycle.ts';
import { withoutAdjacentRw } from '../graph/without-adjacent-rw.ts';
import type { IsolationAnalysis, LevelCycle } from '../isolation-analysis.ts';
import { type Level, LevelVerdicts } from '../levels.ts';
import { keepsWeakLevel } from '../registers/keeps-weak-level.ts';
import type { TransactionTable } from '../transaction-table.ts';
import { blindWriters, dependencyGraph, type TimeEdges } from './dependency-graph.ts';
import { findLostUpdate } from './find-lost-update.ts';
import { findMissedWrite } from './find-missed-write.ts';
import { type ListVersions, listVersions } from './list-versions.ts';
import { readsOfLists } from './reads-of-lists.ts';
import { type Replay, type ReplayRules, replay } from './replay.ts';

const everyKind = 0xff;
/** Leaves out WW_UNLESS_LOST: hidden lost updates are not cycles at levels that allow them. */
const writes = WW | WW_UNREAD;
const dependencies = writes | WR | RW;

/** With more transactions, an order of the blind writes is not searched for when the replay finds none. */
const maxSeparationTransactions = 50_000;

export function checkLists(
  table: TransactionTable,
  versions: ListVersions = listVersions(table),
  shouldStop = (): boolean => false,
): IsolationAnalysis {
  return new ListChecker(table, versions).check(shouldStop);
}

class ListChecker {
  readonly #table: TransactionTable;
  readonly #versions: ListVersions;
  readonly #verdicts = new LevelVerdicts();
  readonly #cycles: LevelCycle[] = [];
  readonly #serial: Replay;

  constructor(table: TransactionTable, versions: ListVersions) {
    this.#table = table;
    this.#versions = versions;
    this.#serial = replay(table, versions);
  }

  /** `shouldStop` is polled between passes over the table. */
  check(shouldStop: () => boolean): IsolationAnalysis {
    const { anomalies } = this.#versions;
    for (const name of anomalies.names) {
      for (const level of weakestBrokenBy[name]) this.#verdicts.set(level, 'broken');
    }
    const analysis = {
      table: this.#table,
      verdicts: this.#verdicts,
      anomalies,
      cycles: this.#cycles,
      writeOf: (edge: CycleEdge) => this.#writeOf(edge),
    };
    const outOfTime = { ...analysis, isOutOfTime: true, reason: 'the check ran out of time' };
    if (shouldStop()) return outOfTime;
    if (provesLevel(this.#serial, true) && anomalies.names.length === 0) {
      this.#verdicts.set('strict-serializable', 'holds');
      return { ...analysis, order: this.#serial.order };
    }
    const passes = [
      () => this.#checkUntimed(),
      () => this.#checkTimed('strong-session-snapshot-isolation', { snapshots: true, sessions: true }),
      () => this.#checkTimed('strong-snapshot-isolation', { snapshots: true }, true),
      () => this.#checkTimed('strong-session-serializable', { sessions: true }),
      () => {
        if (!this.#verdicts.isOpen('strict-serializable')) return;
        this.#breakLevel('strict-serializable', this.#timedCycle(this.#serial, false, { realTime: true }));
      },
      () => this.#checkWeak(),
    ];
    for (const pass of passes) {
      if (shouldStop()) return outOfTime;
      pass();
    }
    return analysis;
  }

  /**
   * The write operation that an edge is about: the one that wrote the version, or that appended an unread
   * element.
   */
  #writeOf({ from, to, kind, about }: CycleEdge): number | undefined {
    if (about < 0) return undefined;
    const writer = kind === WR ? from : to;
    const { firstOp, isWrite } = this.#table;
    for (let op = firstOp[writer]!; op < firstOp[writer + 1]!; op++) {
      if (isWrite[op] === 1 && this.#versions.opVersion[op] === about) return op;
    }
    return undefined;
  }

  #breakLevel(level: Level, edges: readonly CycleEdge[]): void {
    if (edges.length === 0) return;
    this.#verdicts.set(level, 'broken');
    this.#cycles.push({ level, edges });
  }

  /**
   * Checks the levels without time constraints. All their cycles are among the transactions that the replay
   * could not run.
   */
  #checkUntimed(): void {
    if (this.#serial.done === this.#serial.order.length) {
      this.#verdicts.set('serializable', 'holds');
      return;
    }
    const rest = dependencyGraph(this.#table, this.#versions, this.#notRun(this.#serial));
    const stuck = components(rest, dependencies);
    if (stuck.length === 0) {
      // Only anomalies without a graph blocked the replay. The levels that they break have their verdicts.
      this.#verdicts.set('serializable', 'holds');
      return;
    }
    const members = stuck.flat().flatMap((v) => (rest.transaction[v] === -1 ? [] : [rest.transaction[v]!]));
    const graph = dependencyGraph(this.#table, this.#versions, Int32Array.from(members).sort());
    this.#breakLevel('read-uncommitted', cycleIn(graph, writes));
    if (this.#verdicts.isOpen('read-committed'))
      this.#breakLevel('read-committed', cycleIn(graph, writes | WR));
    const lost = findLostUpdate(this.#table, this.#versions);
    // A transaction that contradicts itself has often lost an update, which is more informative.
    if (this.#verdicts.isOpen('snapshot-isolation') || this.#versions.anomalies.has('internal')) {
      const edges = lost.length > 0 ? lost : cycleIn(withoutAdjacentRw(graph), everyKind);
      this.#breakLevel('snapshot-isolation', edges);
    }
    this.#breakLevel('repeatable-read', lost.length > 0 ? lost : cycleIn(graph, dependencies));
    this.#verdicts.set('read-committed', 'holds');
    this.#verdicts.set('read-uncommitted', 'holds');
    if (this.#verdicts.isOpen('snapshot-isolation')) this.#separateBlindWriters('snapshot-isolation', graph);
  }

  #checkWeak(): void {
    if (!this.#verdicts.isOpen('read-atomic') && !this.#verdicts.isOpen('causal')) return;
    const { reads, known } = readsOfLists(this.#table, this.#versions);
    for (const level of ['read-atomic', 'causal'] as const) {
      if (!this.#verdicts.isOpen(level)) continue;
      if (keepsWeakLevel(this.#table, reads, level, { known }) === true) {
        this.#verdicts.set(level, 'holds');
        continue;
      }
      this.#verdicts.set(level, 'broken');
      const missed = findMissedWrite(this.#table, this.#versions, level);
      // Otherwise the versions contradict the sessions and reads without any missed write.
      const edges = missed.length > 0 ? missed : this.#circularVersions();
      if (edges.length > 0) this.#cycles.push({ level, edges });
    }
  }

  #circularVersions(): CycleEdge[] {
    const run = replay(this.#table, this.#versions, { snapshots: true, sessions: true });
    const graph = dependencyGraph(this.#table, this.#versions, this.#notRun(run), { sessions: true });
    return cycleIn(graph, writes | WR | PROCESS);
  }

  #checkTimed(level: Level, rules: ReplayRules, realTime = false): void {
    if (!this.#verdicts.isOpen(level)) return;
    const run = replay(this.#table, this.#versions, rules);
    if (provesLevel(run, realTime)) {
      this.#verdicts.set(level, 'holds');
      return;
    }
    const time = realTime ? { realTime } : { sessions: true };
    this.#breakLevel(level, this.#timedCycle(run, rules.snapshots === true, time));
    if (
      !this.#verdicts.isOpen(level) ||
      rules.snapshots !== true ||
      run.order.length > maxSeparationTransactions
    )
      return;
    const all = Int32Array.from(this.#versions.committed.keys()).filter(
      (t) => this.#versions.committed[t] === 1,
    );
    this.#separateBlindWriters(level, dependencyGraph(this.#table, this.#versions, all, time));
  }

  #separateBlindWriters(level: Level, graph: Graph): void {
    const isSeparable = canSeparate(
      withoutAdjacentRw(graph),
      blindWriters(this.#table, this.#versions, graph),
    );
    if (isSeparable !== undefined) this.#verdicts.set(level, isSeparable ? 'holds' : 'broken');
  }

  #timedCycle(run: Replay, snapshots: boolean, time: TimeEdges): CycleEdge[] {
    const members = time.realTime === true ? this.#lateOrNotRun(run) : this.#notRun(run);
    const graph = dependencyGraph(this.#table, this.#versions, members, time);
    return snapshots ? cycleIn(withoutAdjacentRw(graph), everyKind) : cycleIn(graph, everyKind);
  }

  /**
   * The transactions that never ran, plus those that forced the first late transaction to wait: they had not
   * committed when it completed, and were invoked before it ran.
   */
  #lateOrNotRun(run: Replay): Int32Array {
    const { order, done, doneBeforeLate, late, lateUntil } = run;
    if (late < 0) return this.#notRun(run);
    const during = order.subarray(doneBeforeLate, done).filter((t) => this.#table.invoked[t]! <= lateUntil);
    return Int32Array.from([...during, ...this.#notRun(run)]).sort();
  }

  #notRun({ order, done, hasRun }: Replay): Int32Array {
    const rest = new Int32Array(order.length - done);
    for (let t = 0, i = 0; t < this.#table.size; t++)
      if (this.#versions.committed[t] === 1 && hasRun[t] === 0) rest[i++] = t;
    return rest;
  }
}

function provesLevel({ order, done, late }: Replay, realTime: boolean): boolean {
  return done === order.length && (!realTime || late < 0);
}

/**
 * A read that misses a write is more informative than the order inferred from it, so cycles without that
 * order come first.
 */
function cycleIn(graph: Graph, mask: number): CycleEdge[] {
  for (const kinds of (mask & RW) === 0 ? [mask] : [mask & ~WW_UNREAD, mask]) {
    const found = components(graph, kinds);
    if (found.length > 0) return shortestCycle(graph, found, kinds);
  }
  return [];
}
