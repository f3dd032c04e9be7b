// Searches for a witness of a key-value history, or proves that there is none.
//
// Reads are done as soon as they are possible, writes with known revisions in that order, and indeterminate writes only where a later
// result needs them. A valid history therefore needs almost no backtracking. If the quick search fails, all take turns with growing
// effort: the guided ones, a lenient one that refutes quickly, and a complete one.

import { BudgetError, checkpointOf } from '../../../budget/checkpoint.ts';
import type { Budget, GaveUp } from '../../../checker.ts';
import type { Facts } from '../facts/facts.ts';
import { coveredRanges, WatchCoverage } from '../facts/watch-coverage.ts';
import type { KvCall, Point, Version, Witness } from '../specification/kv-history.ts';
import { Steps } from './build-steps.ts';
import { Configuration, type Mark } from './configuration.ts';
import { type DeadEnd, depthFirst, type Outcome, type Strategy } from './depth-first.ts';
import { KeyTransitions, LenientTransitions } from './key-transitions.ts';
import { Moves } from './moves.ts';
import { sortedBy } from './sorted-by.ts';
import { ABSENT, type Component, isKnown, type KeyState, NO_WRITE, type Step } from './steps.ts';

export type SearchResult =
  | { readonly kind: 'found'; readonly witness: Witness }
  | { readonly kind: 'refuted'; readonly deadEnd: DeadEnd }
  | { readonly kind: 'gave-up'; readonly cause: GaveUp };

const initialIdleMoves = 5_000;
/** The quick search advances by this many steps at a time, and keeps only the choices within them. */
const windowSteps = 500;
/** How many earlier windows each attempt to get through a window searches again. */
const retreats = [0, 1, 8];

export class WitnessSearch {
  readonly #facts: Facts;
  readonly #steps: Steps;
  readonly #coverage: WatchCoverage;
  readonly #exact: KeyTransitions;
  readonly #mayKeepVersion: boolean;
  readonly #budget: Budget;
  readonly #orders: (readonly Step[])[] = [];
  #unsolved: readonly Component[];
  /** For each component without an order: the latest step that a search has reached. */
  readonly #furthest = new Map<Component, Step>();

  constructor(facts: Facts, allow: readonly string[], budget: Budget) {
    this.#facts = facts;
    this.#steps = new Steps(facts, checkpointOf(budget));
    this.#coverage = new WatchCoverage(coveredRanges(facts.kv.watches, allow));
    this.#mayKeepVersion = allow.includes('unchanged');
    this.#exact = new KeyTransitions(facts.kv.dialect, this.#mayKeepVersion);
    this.#budget = budget;
    this.#unsolved = this.#steps.components;
  }

  /** The index of the first call that no search has got past; undefined if there is none yet, or it is a revision without a call. */
  get stuckAt(): number | undefined {
    const [first] = [...this.#furthest.values()].sort((a, b) => a.deadline - b.deadline);
    return first === undefined || first.call === -1 ? undefined : first.call;
  }

  #reach(component: Component, step: Step | undefined): void {
    if (step !== undefined && step.deadline > (this.#furthest.get(component)?.deadline ?? -1))
      this.#furthest.set(component, step);
  }

  #solve(component: Component, order: readonly Step[]): void {
    this.#orders.push(order);
    this.#furthest.delete(component);
  }

  /**
   * One pass in about linear time. Undefined if it is not enough. After each component that it does not solve, it asks `isRefuted`
   * whether to leave out the others. Throws a BudgetError.
   */
  quickly(isRefuted = () => false): Witness | undefined {
    let isOver = false;
    this.#unsolved = this.#unsolved.filter((each) => {
      if (!isOver && this.#runInWindows(each)) return false;
      isOver ||= isRefuted();
      return true;
    });
    return this.#unsolved.length === 0 ? this.#witness() : undefined;
  }

  /** Changes the strategy only around a dead end, so that a long history is not searched again from its start. */
  #runInWindows(component: Component): boolean {
    const at = this.#start(component);
    const moves = new Moves(at, this.#exact, this.#facts.kv.dialect, this.#coverage);
    const strategies = this.#quickStrategies(component);
    const start = at.mark();
    const marks = [start];
    const reaches = (goal: number): boolean => {
      for (const retreat of retreats) {
        if (retreat > 0 && marks.length === 1) break;
        marks.length = Math.max(1, marks.length - retreat);
        // Most dead ends come from the end of the previous window, where no strategy can undo them.
        for (const strategy of retreat === 0 && marks.length > 1 ? strategies.slice(0, 1) : strategies) {
          const effort = { strategy, goal, maxIdleMoves: initialIdleMoves, budget: this.#budget };
          at.undo(marks.at(-1) as Mark);
          const outcome = depthFirst(at, moves, this.#exact, effort);
          if (!('deadEnd' in outcome)) return outcome.kind === 'found';
          this.#reach(component, outcome.deadEnd.step);
        }
      }
      return false;
    };
    while (!at.isComplete) {
      this.#reach(component, component.byDeadline[at.urgent]);
      // The search of one window may be too short to poll the budget.
      const reason = marks.length > 1 ? this.#budget.giveUp(0) : undefined;
      if (reason !== undefined) throw new BudgetError(reason);
      if (!reaches(at.urgent + windowSteps)) {
        at.undo(start);
        return false;
      }
      marks.push(at.mark());
    }
    this.#solve(component, at.trail);
    return true;
  }

  /** Revisions connect all keys, so a dead end on one key may be the fault of another. */
  #quickStrategies({ keys }: Component): readonly Strategy[] {
    const last: Strategy[] = keys.some(({ optional }) => optional !== undefined) ? ['complete'] : [];
    if (keys.length === 1) return ['guided', ...last];
    return this.#facts.kv.dialect.hasRevisions
      ? ['guided', 'jumping', ...last]
      : ['jumping', 'guided', ...last];
  }

  /** Runs until the history is decided, or the budget is exhausted. */
  thoroughly(modes: readonly Strategy[] = ['jumping', 'guided', 'lenient', 'complete']): SearchResult {
    const open = new Map(this.#unsolved.map((component) => [component, new Set(modes)]));
    for (let maxIdleMoves = initialIdleMoves; open.size > 0; maxIdleMoves *= 4) {
      for (const [component, useful] of open) {
        const isExact = component.keys.every(({ optional }) => optional === undefined);
        for (const mode of useful) {
          // Without optional writes, the three modes are the same search.
          if (isExact && (mode === 'guided' || mode === 'lenient')) continue;
          const outcome = this.#run(
            component,
            isExact && mode === 'complete' ? 'guided' : mode,
            maxIdleMoves,
          );
          if (outcome.kind === 'gave-up') return outcome;
          if (outcome.kind === 'stalled') continue;
          if (outcome.kind === 'exhausted' && (mode === 'lenient' || mode === 'complete'))
            return { kind: 'refuted', deadEnd: outcome.deadEnd };
          useful.delete(mode);
          if (outcome.kind === 'found' && mode !== 'lenient' && open.delete(component)) break;
        }
      }
    }
    return { kind: 'found', witness: this.#witness() };
  }

  #start(component: Component): Configuration {
    const { kv, knownRevisions: known } = this.#facts;
    return new Configuration(component, {
      initial: kv.dialect.initialRevision,
      known,
      open: this.#steps.openRevisions,
    });
  }

  #run(component: Component, strategy: Strategy, maxIdleMoves: number): Outcome {
    const { kv } = this.#facts;
    const at = this.#start(component);
    const transitions =
      strategy === 'lenient'
        ? new LenientTransitions(kv.dialect, this.#mayKeepVersion, () => at.frontier)
        : this.#exact;
    const start = at.mark();
    const moves = new Moves(at, transitions, kv.dialect, this.#coverage);
    const outcome = depthFirst(at, moves, transitions, {
      strategy,
      goal: Infinity,
      maxIdleMoves,
      budget: this.#budget,
    });
    if ('deadEnd' in outcome && strategy !== 'lenient') this.#reach(component, outcome.deadEnd.step);
    if (outcome.kind === 'found' && strategy !== 'lenient') this.#solve(component, at.trail);
    else at.undo(start);
    return outcome;
  }

  /** Merges the orders of the components by the earliest position at which each step can be done. */
  #witness(): Witness {
    const { calls, dialect } = this.#facts.kv;
    if (dialect.versions !== 'none') this.#chooseVersions();
    const points: Point[] = [];
    const positions: number[] = [];
    for (const order of this.#orders) {
      let position = 0;
      for (const step of order) {
        position = Math.max(position, step.invokedAt);
        if (step.call === -1) continue;
        points.push(this.#pointOf(step));
        positions.push(position);
      }
    }
    calls.forEach(({ f, isAtomic, mayBeStale, completedAt }: KvCall, call) => {
      if (mayBeStale !== true && (f !== 'list' || isAtomic === true)) return;
      points.push({ call, key: undefined, revision: undefined, versions: undefined });
      positions.push(completedAt);
    });
    return sortedBy(points, (_, i) => positions[i] as number);
  }

  /** The last state in which a write is current has everything that was learned about its version. */
  #chooseVersions(): void {
    const choose = (state: KeyState | undefined): void => {
      if (state?.source !== undefined) state.source.newVersion = this.#exact.finalVersion(state);
    };
    for (const order of this.#orders) {
      for (const { accesses } of order)
        for (const { writes, found } of accesses) if (writes !== NO_WRITE) choose(found);
    }
    for (const { keys } of this.#steps.components) for (const { state } of keys) choose(state);
  }

  #pointOf({ call, isPart, isWrite, revision, accesses }: Step): Point {
    return {
      call,
      key: isPart ? accesses[0]?.key.name : undefined,
      revision: isWrite && isKnown(revision) ? revision : undefined,
      versions:
        isWrite && this.#facts.kv.dialect.versions !== 'none'
          ? accesses.map(({ writes, newVersion }) =>
              writes === ABSENT ? undefined : this.#versionOf(newVersion, call),
            )
          : undefined,
    };
  }

  #versionOf(number: number, call: number): Version {
    if (this.#facts.kv.dialect.versions === 'counter') return number;
    return this.#steps.versions[number] ?? `\0unseen version of call ${call}`;
  }
}
