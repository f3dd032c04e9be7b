// Checks list-append transactions at all isolation levels.

import { weakestBrokenBy } from '../anomalies.ts';
import { components, type Graph, PROCESS, RW, WR, WW, WW_UNREAD } from '../graph/graph.ts';
import { type CycleEdge, shortestCycle } from '../graph/shortest-cycle.ts';
import { withoutAdjacentRw } from '../graph/without-adjacent-rw.ts';
import { type IsolationAnalysis, type LevelCycle, outOfTime } from '../isolation-analysis.ts';
import { type Level, type LevelDecision, LevelVerdicts } from '../levels.ts';
import { decideLevel } from '../registers/decide-level.ts';
import type { TransactionTable } from '../transaction-table.ts';
import { type ShouldStop, shareOf } from '../work-limit.ts';
import { dependencyGraph, type TimeEdges } from './dependency-graph.ts';
import { findLostUpdate } from './find-lost-update.ts';
import { findMissedWrite } from './find-missed-write.ts';
import type { ListVersions } from './list-versions.ts';
import { type ListReads, readsOfLists } from './reads-of-lists.ts';
import { type Replay, type ReplayRules, replay } from './replay.ts';

const everyKind = 0xff;
/** Leaves out WW_UNLESS_LOST: hidden lost updates are not cycles at levels that allow them. */
const writes = WW | WW_UNREAD;
const dependencies = writes | WR | RW;

/** Only the `requested` level may use the whole budget for a search. */
export function checkLists(
  table: TransactionTable,
  versions: ListVersions,
  requested: Level,
  shouldStop: ShouldStop,
): IsolationAnalysis {
  return new ListChecker(table, versions, requested, shouldStop).check();
}

class ListChecker {
  readonly #table: TransactionTable;
  readonly #versions: ListVersions;
  readonly #verdicts = new LevelVerdicts();
  readonly #cycles: LevelCycle[] = [];
  readonly #serial: Replay;
  readonly #requested: Level;
  readonly #shouldStop: ShouldStop;
  #requestedDecision: LevelDecision | undefined;
  #listReads: ListReads | undefined;

  constructor(table: TransactionTable, versions: ListVersions, requested: Level, shouldStop: ShouldStop) {
    this.#table = table;
    this.#versions = versions;
    this.#requested = requested;
    this.#shouldStop = shouldStop;
    this.#serial = replay(table, versions);
  }

  check(): IsolationAnalysis {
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
    if (this.#shouldStop(0)) return { ...analysis, ...outOfTime(this.#table, undefined) };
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
      if (!this.#shouldStop(0)) pass();
    }
    const isStopped = this.#verdicts.isOpen(this.#requested) && this.#shouldStop(0);
    return { ...analysis, ...(isStopped && outOfTime(this.#table, this.#requestedDecision)) };
  }

  /** Decides a level as for registers, for what the order of the elements leaves open. */
  #decide(level: Level): LevelDecision {
    const { reads, known } = (this.#listReads ??= readsOfLists(this.#table, this.#versions));
    const isRequested = level === this.#requested;
    const limit = isRequested ? this.#shouldStop : shareOf(this.#table, this.#shouldStop);
    const decision = decideLevel(this.#table, reads, level, limit, known);
    if (isRequested) this.#requestedDecision = decision;
    this.#verdicts.set(level, decision.verdict);
    return decision;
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
    // Writers of elements that nobody read have no known order, but must not be concurrent either.
    if (this.#verdicts.isOpen('snapshot-isolation')) this.#decide('snapshot-isolation');
  }

  #checkWeak(): void {
    for (const level of ['read-atomic', 'causal'] as const) {
      if (!this.#verdicts.isOpen(level)) continue;
      const decision = this.#decide(level);
      if (decision.verdict !== 'broken') continue;
      const missed = findMissedWrite(this.#table, this.#versions, level, decision.findRows());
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
    if (this.#verdicts.isOpen(level) && rules.snapshots === true) this.#decide(level);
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
