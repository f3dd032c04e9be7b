// Decides serializability or snapshot isolation of register transactions, which is NP-complete.
//
// The search starts from completion order and repairs it from left to right. Where two intervals overlap, it puts one before the
// other, which is a guess unless the opposite order closes a cycle. If both orders do, it reverses the latest guess that these cycles
// rest on, and keeps all unrelated choices (Ginsberg's dynamic backtracking). A repair touches only the vertices between the two
// intervals, so the time is linear if transactions are not far from their place in completion order.

import { AncestorSearch, cycleThrough } from '../graph/ancestor-search.ts';
import { sortVertices } from '../graph/precedence.ts';
import type { LevelDecision } from '../levels.ts';
import type { RegisterReads } from '../registers/register-reads.ts';
import type { TransactionTable } from '../transaction-table.ts';
import type { ShouldStop } from '../work-limit.ts';
import { BEGINNING, Intervals, type OrderRules } from './intervals.ts';
import {
  type Choice,
  type Constraint,
  type Reason,
  reasonOfBoth,
  reasonOfCycle,
  verticesOf,
} from './reason.ts';
import { type Overlap, Schedule } from './schedule.ts';

/** The cost of the bookkeeping for one choice. */
const stepsPerChoice = 50;

export function searchVersionOrders(
  table: TransactionTable,
  reads: RegisterReads,
  rules: OrderRules,
  shouldStop: ShouldStop,
): LevelDecision {
  if (shouldStop(4 * (table.size + table.opCount))) return { verdict: 'unknown', progress: 0 };
  const intervals = new Intervals(table, reads, rules);
  const order = sortVertices(intervals);
  if ('from' in order)
    return { verdict: 'broken', findRows: () => intervals.rowsOf(cycleThrough(intervals, order)) };
  return new VersionOrderSearch(intervals, order, shouldStop).run();
}

class VersionOrderSearch {
  readonly #intervals: Intervals;
  readonly #schedule: Schedule;
  readonly #ancestors: AncestorSearch;
  readonly #shouldStop: ShouldStop;
  /** By vertex: the constraints whose second interval it starts. */
  readonly #constraintsAt: (Constraint[] | undefined)[];
  /** The vertices that the current search reached through a constraint. */
  readonly #reachedBy = new Map<number, Constraint>();
  #choices = 0;

  constructor(intervals: Intervals, order: Int32Array, shouldStop: ShouldStop) {
    this.#intervals = intervals;
    this.#schedule = new Schedule(intervals, order);
    this.#ancestors = new AncestorSearch(intervals, this.#schedule.position);
    this.#shouldStop = shouldStop;
    this.#constraintsAt = Array.from({ length: order.length });
  }

  run(): LevelDecision {
    const schedule = this.#schedule;
    let conflict: Reason | undefined;
    for (;;) {
      if (conflict === undefined) {
        const overlap = schedule.findOverlap();
        if (overlap === undefined) return { verdict: 'holds' };
        conflict = this.#separate(overlap);
      } else if (conflict.guesses.length > 0) conflict = this.#reverseLatestGuess(conflict);
      else {
        const proof = conflict;
        return { verdict: 'broken', findRows: () => this.#intervals.rowsOf(verticesOf(proof)) };
      }
      if (this.#shouldStop(stepsPerChoice + schedule.steps))
        return { verdict: 'unknown', progress: schedule.furthest / schedule.position.length };
      schedule.steps = 0;
    }
  }

  /** Returns the contradiction if neither order is possible. */
  #separate(overlap: Overlap): Reason | undefined {
    const { first, second } = overlap;
    const { start } = this.#intervals;
    if (start[first] === BEGINNING)
      return this.#force(first, second, { guesses: [], vertices: [], premises: [] });
    const [likely, other] = this.#isLikely(overlap) ? [first, second] : [second, first];
    // What is forced need not be guessed, and reversing a guess is the expensive part.
    const againstOther = this.#findCycle(other, likely);
    if (againstOther !== undefined) return this.#force(likely, other, againstOther);
    const againstLikely = this.#choose(likely, other, undefined);
    return againstLikely === undefined ? undefined : this.#force(other, likely, againstLikely);
  }

  /** Most stores order writes in real time. Of two concurrent ones, the order that needs the smaller move is tried first. */
  #isLikely({ first, second }: Overlap): boolean {
    if (this.#intervals.isEarlierInRealTime(first, second)) return true;
    if (this.#intervals.isEarlierInRealTime(second, first)) return false;
    const schedule = this.#schedule;
    const startOf = (interval: number): number => schedule.position[this.#intervals.start[interval]!]!;
    return schedule.endOf(first) - startOf(second) <= schedule.endOf(second) - startOf(first);
  }

  /** Returns the next contradiction if the opposite order is impossible too. */
  #reverseLatestGuess(conflict: Reason): Reason | undefined {
    const guess = conflict.guesses.reduce((a, b) => (b.number > a.number ? b : a));
    for (const choice of [guess, ...(guess.dependents ?? [])]) this.#retract(choice);
    guess.dependents = undefined;
    const guesses = conflict.guesses.filter((each) => each !== guess);
    return this.#force(guess.second, guess.first, { ...conflict, guesses });
  }

  #force(first: number, second: number, reason: Reason): Reason | undefined {
    this.#schedule.steps += stepsPerChoice + 4 * reason.guesses.length;
    const cycle = this.#choose(first, second, reason);
    return cycle === undefined ? undefined : reasonOfBoth(reason, cycle);
  }

  /** Puts the write of `first` before that of `second`, or returns the cycle that this would close. */
  #choose(first: number, second: number, reason: Reason | undefined): Reason | undefined {
    const choice: Choice = { first, second, reason, number: this.#choices++, dependents: undefined };
    for (const constraint of this.#constraintsOf(choice)) {
      const target = this.#intervals.start[constraint.second]!;
      if (this.#closesCycle(constraint, target)) {
        this.#retract(choice);
        return this.#explainCycle(constraint, target);
      }
      this.#schedule.moveBefore(target, this.#ancestors);
      if (this.#constraintsAt[target] === undefined) this.#constraintsAt[target] = [constraint];
      else this.#constraintsAt[target].push(constraint);
    }
    for (const guess of reason?.guesses ?? []) (guess.dependents ??= []).push(choice);
    return undefined;
  }

  /** A cycle that rules out this order. Changes nothing. */
  #findCycle(first: number, second: number): Reason | undefined {
    const choice: Choice = { first, second, reason: undefined, number: this.#choices, dependents: undefined };
    for (const constraint of this.#constraintsOf(choice)) {
      const target = this.#intervals.start[constraint.second]!;
      if (this.#closesCycle(constraint, target)) return this.#explainCycle(constraint, target);
    }
    return undefined;
  }

  #constraintsOf(choice: Choice): Constraint[] {
    const { first, second } = choice;
    if (this.#intervals.start[first] === BEGINNING) return [{ first, second, choice }];
    const later = this.#intervals.partsOf(second);
    return this.#intervals
      .partsOf(first)
      .map((earlier, i) => ({ first: earlier, second: later[i]!, choice }));
  }

  /** The order of the vertices stays as it is, because it also satisfies fewer constraints. */
  #retract(choice: Choice): void {
    for (const later of this.#intervals.partsOf(choice.second)) {
      const constraints = this.#constraintsAt[this.#intervals.start[later]!] ?? [];
      const index = constraints.findLastIndex((constraint) => constraint.choice === choice);
      this.#schedule.steps += constraints.length - index;
      if (index >= 0) constraints.splice(index, 1);
    }
  }

  /** Finds all that the constraint would put before `target`. Guesses are followed last, so that a cycle rests on few of them. */
  #closesCycle(constraint: Constraint, target: number): boolean {
    const ancestors = this.#ancestors;
    const certain: Constraint[] = [];
    const guessed: Constraint[] = [];
    let [visited, nextCertain, nextGuessed] = [0, 0, 0];
    ancestors.begin(this.#schedule.position[target]!);
    if (this.#reachedBy.size > 0) this.#reachedBy.clear();
    this.#follow(constraint, -1);
    for (;;) {
      this.#schedule.steps += ancestors.expand(target);
      if (ancestors.has(target)) return true;
      for (; visited < ancestors.count; visited++) {
        const constraints = this.#constraintsAt[ancestors.found[visited]!];
        if (constraints === undefined) continue;
        for (const each of constraints) {
          const isCertain = each.choice === constraint.choice || each.choice.reason?.guesses.length === 0;
          (isCertain ? certain : guessed).push(each);
        }
      }
      const next = nextCertain < certain.length ? certain[nextCertain++] : guessed[nextGuessed++];
      if (next === undefined) return false;
      this.#follow(next, this.#intervals.start[next.second]!);
    }
  }

  /** Adds the vertices of the constraint's first interval to the search. */
  #follow(constraint: Constraint, successor: number): void {
    const { start, ends } = this.#intervals;
    const { first, second } = constraint;
    const add = (vertex: number): void => {
      this.#schedule.steps++;
      if (vertex === start[second] || !this.#ancestors.add(vertex, successor)) return;
      if (successor >= 0) this.#reachedBy.set(vertex, constraint);
    };
    if (start[first] !== BEGINNING) add(start[first]!);
    for (let at = ends.first[first]!; at >= 0; at = ends.next[at]!) add(ends.item[at]!);
  }

  #explainCycle(closing: Constraint, target: number): Reason {
    const path = this.#ancestors.pathFrom(target);
    const constraints = path.flatMap((vertex) => this.#reachedBy.get(vertex) ?? []);
    // A read counts only together with its writer.
    const writers = [closing, ...constraints].map(({ first }) => this.#intervals.start[first]!);
    const others = constraints.map(({ choice }) => choice).filter((choice) => choice !== closing.choice);
    return reasonOfCycle([...path, ...writers], others);
  }
}
