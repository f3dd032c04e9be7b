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
import { type Choice, type Reason, reasonOfBoth, reasonOfCycle, verticesOf } from './reason.ts';
import { type Overlap, Schedule } from './schedule.ts';

/** The cost of the bookkeeping for one choice. */
const stepsPerChoice = 20;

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
  /** By vertex: the choices whose second interval it starts. */
  readonly #choicesAt: (Choice[] | undefined)[];
  /** The vertices that the current search reached through a choice. */
  readonly #reachedBy = new Map<number, Choice>();
  #choices = 0;

  constructor(intervals: Intervals, order: Int32Array, shouldStop: ShouldStop) {
    this.#intervals = intervals;
    this.#schedule = new Schedule(intervals, order);
    this.#ancestors = new AncestorSearch(intervals, this.#schedule.position);
    this.#shouldStop = shouldStop;
    this.#choicesAt = Array.from({ length: order.length });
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
    const cycle = this.#choose(likely, other, undefined);
    return cycle === undefined ? undefined : this.#force(other, likely, cycle);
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
    for (const choice of [guess, ...(guess.dependents ?? [])]) {
      const choices = this.#choicesAt[this.#intervals.start[choice.second]!]!;
      const index = choices.indexOf(choice);
      if (index >= 0) choices.splice(index, 1);
      this.#schedule.steps += 1 + choices.length;
    }
    guess.dependents = undefined;
    const guesses = conflict.guesses.filter((each) => each !== guess);
    return this.#force(guess.second, guess.first, { ...conflict, guesses });
  }

  #force(first: number, second: number, reason: Reason): Reason | undefined {
    this.#schedule.steps += stepsPerChoice + 4 * reason.guesses.length;
    const cycle = this.#choose(first, second, reason);
    return cycle === undefined ? undefined : reasonOfBoth(reason, cycle);
  }

  /** Puts `first` before `second`, or returns the cycle that this would close. */
  #choose(first: number, second: number, reason: Reason | undefined): Reason | undefined {
    const choice: Choice = { first, second, reason, number: this.#choices++, dependents: undefined };
    const target = this.#intervals.start[second]!;
    if (this.#closesCycle(choice, target)) return this.#explainCycle(choice, target);
    this.#schedule.moveBefore(target, this.#ancestors);
    if (this.#choicesAt[target] === undefined) this.#choicesAt[target] = [choice];
    else this.#choicesAt[target].push(choice);
    for (const guess of reason?.guesses ?? []) (guess.dependents ??= []).push(choice);
    return undefined;
  }

  /** Finds all that the choice would put before `target`. Guesses are followed last, so that a cycle rests on few of them. */
  #closesCycle(choice: Choice, target: number): boolean {
    const ancestors = this.#ancestors;
    const certain: Choice[] = [];
    const guessed: Choice[] = [];
    let [visited, nextCertain, nextGuessed] = [0, 0, 0];
    ancestors.begin(this.#schedule.position[target]!);
    if (this.#reachedBy.size > 0) this.#reachedBy.clear();
    this.#follow(choice, -1);
    for (;;) {
      this.#schedule.steps += ancestors.expand(target);
      if (ancestors.has(target)) return true;
      for (; visited < ancestors.count; visited++) {
        const choices = this.#choicesAt[ancestors.found[visited]!];
        if (choices === undefined) continue;
        for (const each of choices) (each.reason?.guesses.length === 0 ? certain : guessed).push(each);
      }
      const next = nextCertain < certain.length ? certain[nextCertain++] : guessed[nextGuessed++];
      if (next === undefined) return false;
      this.#follow(next, this.#intervals.start[next.second]!);
    }
  }

  /** Adds the vertices of the choice's first interval to the search. */
  #follow(choice: Choice, successor: number): void {
    const { start, ends } = this.#intervals;
    const add = (vertex: number): void => {
      this.#schedule.steps++;
      if (vertex === start[choice.second] || !this.#ancestors.add(vertex, successor)) return;
      if (successor >= 0) this.#reachedBy.set(vertex, choice);
    };
    if (start[choice.first] !== BEGINNING) add(start[choice.first]!);
    for (let at = ends.first[choice.first]!; at >= 0; at = ends.next[at]!) add(ends.item[at]!);
  }

  #explainCycle(closing: Choice, target: number): Reason {
    const path = this.#ancestors.pathFrom(target);
    const choices = path.flatMap((vertex) => this.#reachedBy.get(vertex) ?? []);
    // A read counts only together with its writer.
    const writers = [closing, ...choices].map(({ first }) => this.#intervals.start[first]!);
    return reasonOfCycle([...path, ...writers], choices);
  }
}
