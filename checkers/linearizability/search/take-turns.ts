// Runs the two searches in turns, because neither is good at every history. The layered search refutes well, and copes with many
// clients of a register. The depth-first search finds an order at once if the calls mostly took effect in order of invocation.
//
// The layered search leads, and pauses regularly for a turn of the depth-first search. These turns are short at first, and grow while
// the layered search is stuck, until both do about the same work. The depth-first search also keeps its turn while it makes good
// progress. Turns are measured in steps, so a result does not depend on the speed of the machine. The configuration limit ends the
// layered search, and with it the turns of the other. If the layered search runs out of memory, the other starts over alone, and
// only the budget ends it.

import type { Budget, GaveUp } from '../../checker.ts';
import type { Model } from '../../model.ts';
import type { Decision, Invalid, Valid } from '../algorithm.ts';
import { DepthFirstSearch } from './depth-first-search.ts';
import { Effort, STEPS_PER_POLL } from './effort.ts';
import { type SearchOptions, search } from './layered-search.ts';
import type { Timeline } from './timeline.ts';

/** A step of the layered search tries all open operations, and takes about as long as eight depth-first steps. */
const LONG_TURN_STEPS = 8 * STEPS_PER_POLL;
const SHORT_TURN_STEPS = STEPS_PER_POLL / 4;
/** Good progress: at most this many steps for each event. */
const MAX_STEPS_PER_EVENT = 32;

/** `reached` is an event. */
export function searchInTurns<State>(
  model: Model<State>,
  timeline: Timeline,
  options: SearchOptions,
): Decision {
  const second = new SecondSearch(model, timeline, options.budget);
  let furthest = -1;
  let turnSteps = SHORT_TURN_STEPS;
  const first = search(model, timeline, {
    ...options,
    budget: { giveUp: (bytes) => second.shareBudget(bytes) },
    onPause(event) {
      turnSteps =
        event > furthest ? SHORT_TURN_STEPS : Math.min(LONG_TURN_STEPS, turnSteps + SHORT_TURN_STEPS);
      second.takeTurn(turnSteps);
      furthest = Math.max(furthest, event);
      return second.decision === undefined ? 'continue' : 'stop';
    },
  });
  const configurations = first.configurations + second.configurations;
  if (first.validity !== 'unknown' || first.cause !== 'memory')
    return { ...(second.decision ?? first), configurations };
  const alone = searchDepthFirst(model, timeline, options.budget);
  const last = alone.validity === 'unknown' ? { ...alone, reached: first.reached } : alone;
  return { ...last, configurations: configurations + alone.configurations };
}

function searchDepthFirst<State>(model: Model<State>, timeline: Timeline, budget: Budget): Decision {
  const effort = new Effort(budget, Infinity);
  return effort.decide(() => new DepthFirstSearch(model, timeline, effort).advance(Infinity) as Decision);
}

/** The depth-first search while it takes turns. When memory runs out, it leaves all of it to the layered search. */
class SecondSearch<State> {
  decision: Valid | Invalid | undefined;
  readonly #model: Model<State>;
  readonly #timeline: Timeline;
  readonly #budget: Budget;
  readonly #effort: Effort;
  /** Created for its first turn, which most short keys never reach. */
  #search: DepthFirstSearch<State> | undefined;
  #hasGivenUp = false;
  #layeredBytes = 0;

  constructor(model: Model<State>, timeline: Timeline, budget: Budget) {
    this.#model = model;
    this.#timeline = timeline;
    this.#budget = budget;
    this.#effort = new Effort({ giveUp: (bytes) => budget.giveUp(bytes + this.#layeredBytes) }, Infinity);
  }

  get configurations(): number {
    return this.#effort.configurations;
  }

  /** `Budget.giveUp` for the layered search. */
  shareBudget(layeredBytes: number): GaveUp | undefined {
    this.#layeredBytes = layeredBytes;
    if (this.#search === undefined) return this.#budget.giveUp(layeredBytes);
    const cause = this.#budget.giveUp(layeredBytes + this.#effort.bytes);
    if (cause !== 'memory') return cause;
    this.#giveUp();
    return this.#budget.giveUp(layeredBytes);
  }

  takeTurn(steps: number): void {
    if (this.#hasGivenUp) return;
    const outcome = this.#effort.decide(
      () => this.#advanceWhileFast(steps) ?? this.#effort.undecided('limit'),
    );
    if (outcome.validity !== 'unknown') this.decision = outcome;
    else if (outcome.cause !== 'limit') this.#giveUp();
  }

  #advanceWhileFast(steps: number): Valid | Invalid | undefined {
    this.#search ??= new DepthFirstSearch(this.#model, this.#timeline, this.#effort);
    for (;;) {
      const before = this.#search.reached;
      const decision = this.#search.advance(steps);
      const events = this.#search.reached - before;
      if (decision !== undefined || events * MAX_STEPS_PER_EVENT < steps) return decision;
    }
  }

  #giveUp(): void {
    this.#search = undefined;
    this.#hasGivenUp = true;
  }
}
