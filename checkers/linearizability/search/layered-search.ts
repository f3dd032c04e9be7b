// A breadth-first search for a legal order along the events of a history. After each event, configurations differ
// only in the state and in the open operations that are placed, so their size does not depend on the length of the
// history.
//
// It is a beam search that keeps only the best configurations of each layer. If none survives, it returns to an
// earlier layer and continues with a wider beam. Each further failure increases both the distance and the width,
// until no configuration is left out. The result is therefore exact in both directions, and cheap if a few
// configurations are enough.

import type { Model } from '../../model.ts';
import type { Decision, Limits } from '../algorithm.ts';
import { Effort, SearchAborted } from './effort.ts';
import { Expansion } from './expansion.ts';
import { type LayerSnapshot, STATE, type Step, USES } from './layer.ts';
import { OpenOperations } from './open-operations.ts';
import { CHANGE, type Kind, OBSERVER, OVERWRITE, type Timeline } from './timeline.ts';
import { Transitions } from './transitions.ts';

export interface SearchOptions extends Limits {
  /**
   * Allows each crashed operation to be used any number of times. This relaxation can prove that no order exists, but an
   * order that it finds may be illegal.
   */
  readonly isUnlimited?: boolean;
  /** Initial beam width; Infinity: keep all configurations. */
  readonly width: number;
  /**
   * Called when a wide beam fails at an event. Returns true if it can prove by other means that no order gets past that
   * event.
   */
  readonly isHopeless?: (event: number) => boolean;
  /** Called after every few thousand steps, with the current event. A search that is stopped has reached its `limit`. */
  readonly onPause?: (event: number) => 'continue' | 'stop';
}

/** Each backtrack multiplies the beam width and the backtracking distance by this factor. */
const BACKTRACK_FACTOR = 3;
/**
 * The numbers of backtracks after which `isHopeless` is called, crashed operations are no longer used sparingly, and the
 * beam width becomes unlimited.
 */
const HOPELESS_CHECK_LEVEL = 2;
const EXACT_USES_LEVEL = 6;
const UNLIMITED_WIDTH_LEVEL = 8;
/** Number of completions that change the layer between two checkpoints. */
const CHECKPOINT_INTERVAL = 12;
/** Layers with more configurations are not stored as checkpoints. */
const MAX_CHECKPOINT_SIZE = 4096;
const BYTES_PER_ROW = 60;

interface Checkpoint {
  /** The event after which the layer was stored; -1: the start. */
  readonly at: number;
  /** Whether no configuration had been left out up to this event. */
  readonly isComplete: boolean;
  readonly content: LayerSnapshot;
}

/** `reached` is an event: the furthest completion that the search did not get past, or was working on. */
export function search<State>(model: Model<State>, timeline: Timeline, options: SearchOptions): Decision {
  const effort = new Effort(options.budget, options.configurations ?? Infinity);
  let layered: LayeredSearch<State> | undefined;
  const decision = effort.decide(() => {
    effort.allocate(timeline.start.length * BYTES_PER_ROW);
    layered = new LayeredSearch(model, timeline, options, effort);
    return layered.run();
  });
  return decision.validity === 'unknown' ? { ...decision, reached: layered?.reached } : decision;
}

class LayeredSearch<State> {
  /** The furthest completion so far. */
  reached: number | undefined;
  readonly #timeline: Timeline;
  readonly #options: SearchOptions;
  readonly #effort: Effort;
  readonly #open: OpenOperations;
  readonly #expansion: Expansion<State>;
  readonly #checkpoints: Checkpoint[] = [];
  #isComplete = true;
  #level = 0;
  /** After this event the beam returns to its initial width. */
  #wideUntil = -1;

  constructor(model: Model<State>, timeline: Timeline, options: SearchOptions, effort: Effort) {
    this.#timeline = timeline;
    this.#options = options;
    this.#effort = effort;
    this.#open = new OpenOperations(timeline);
    const transitions = new Transitions(model, timeline, effort);
    this.#expansion = new Expansion(this.#open, transitions, options.isUnlimited === true, effort);
    const { layer } = this.#expansion;
    const first = new Int32Array(layer.words);
    first[STATE] = transitions.number(model.init());
    layer.add(first, undefined);
    this.#saveCheckpoint(-1);
  }

  run(): Decision {
    const { events, kind, word, bit } = this.#timeline;
    let expansions = 0;
    let at = 0;
    const { configurations = Infinity, configurationsPerEvent = 0, onPause } = this.#options;
    this.#effort.onPoll = () => {
      this.#effort.maxConfigurations = configurations + configurationsPerEvent * at;
      if (onPause?.(at) === 'stop') throw new SearchAborted('limit');
    };
    for (; at < events.length; at++) {
      const event = events[at] as number;
      const row = event >> 1;
      if ((event & 1) === 0) {
        this.#open.advance(event);
        if (kind[row] === OBSERVER) this.#expansion.placeObserver(row);
        continue;
      }
      this.reached = Math.max(this.reached ?? 0, at);
      if (this.#expansion.layer.releaseBit(word[row] as number, bit[row] as number)) {
        this.#open.advance(event);
        continue;
      }
      const minimizeCrashed = this.#level < EXACT_USES_LEVEL && this.#options.width < Infinity;
      if (!this.#expansion.complete(row, at, minimizeCrashed ? 2 * this.#width : undefined))
        this.#isComplete = false;
      this.#open.advance(event);
      if (this.#expansion.layer.count === 0) {
        if (
          this.#isComplete ||
          (this.#level >= HOPELESS_CHECK_LEVEL && this.#options.isHopeless?.(at) === true)
        ) {
          return { validity: 'invalid', reached: at, configurations: this.#effort.configurations };
        }
        at = this.#backtrack(at);
        continue;
      }
      if (this.#level > 0 && at > this.#wideUntil) this.#level = 0;
      this.#prune(at);
      if (++expansions % CHECKPOINT_INTERVAL === 0) this.#saveCheckpoint(at);
    }
    const order = orderOf(this.#open, this.#expansion.layer.steps[0]);
    return { validity: 'valid', order, configurations: this.#effort.configurations };
  }

  get #width(): number {
    return this.#level >= UNLIMITED_WIDTH_LEVEL
      ? Infinity
      : this.#options.width * BACKTRACK_FACTOR ** this.#level;
  }

  #saveCheckpoint(at: number): void {
    const { layer } = this.#expansion;
    if (this.#options.width === Infinity || (at >= 0 && layer.count > MAX_CHECKPOINT_SIZE)) return;
    this.#effort.allocate(4 * layer.count * layer.words);
    this.#checkpoints.push({ at, isComplete: this.#isComplete, content: layer.copy() });
  }

  /** Restores a checkpoint before this event for a search with a wider beam, and returns its position. */
  #backtrack(from: number): number {
    this.#level++;
    const open = 32 * (this.#timeline.firstWord[3] - this.#timeline.firstWord[0]);
    const to = from - open * BACKTRACK_FACTOR ** (this.#level - 1);
    this.#wideUntil = Math.max(this.#wideUntil, from + open);
    const isExhaustive = this.#width === Infinity;
    const index = this.#checkpoints.findLastIndex(
      ({ at, isComplete }) => at <= to && (isComplete || !isExhaustive),
    );
    const checkpoint = this.#checkpoints[Math.max(0, index)] as Checkpoint;
    this.#checkpoints.length = Math.max(0, index) + 1;
    for (let at = from; at > checkpoint.at; at--) this.#open.rewind(this.#timeline.events[at] as number);
    this.#expansion.layer.restore(checkpoint.content);
    this.#isComplete = checkpoint.isComplete;
    return checkpoint.at;
  }

  /** Keeps only the best configurations if there are many more than the beam width. */
  #prune(now: number): void {
    const { layer } = this.#expansion;
    if (layer.hasDominated) layer.keep(() => true);
    if (layer.count <= 2 * this.#options.width) return;
    const width = this.#width;
    if (layer.count <= 2 * width) return;
    this.#isComplete = false;
    const scores = new Float64Array(layer.count);
    for (let i = 0; i < layer.count; i++) scores[i] = this.#score(i * layer.words, now);
    const sorted = scores.toSorted();
    const min = sorted[layer.count - width] as number;
    let ties = sorted.lastIndexOf(min) - (layer.count - width) + 1;
    layer.keep((at) => {
      const score = scores[at / layer.words] as number;
      return score > min || (score === min && ties-- > 0);
    });
  }

  /**
   * Rates a configuration. Remaining overwrites are good, because they are legal in any state; remaining
   * other changes are bad. Operations that complete soon count little. Used crashed operations are a last
   * resort. The weights were tuned on long histories to minimize backtracking; the verdict does not depend on
   * them.
   */
  #score(at: number, now: number): number {
    const { data } = this.#expansion.layer;
    const { word, bit, end } = this.#timeline;
    const remaining = (kind: Kind): number =>
      this.#open.rows[kind].reduce((sum, row) => {
        if (((data[at + (word[row] as number)] as number) & (bit[row] as number)) !== 0) return sum;
        const left = (end[row] as number) - now;
        return sum + left / (left + 10);
      }, 0);
    return (
      4 * remaining(OVERWRITE) -
      remaining(CHANGE) -
      0.3 * remaining(OBSERVER) -
      1000 * this.#expansion.uses.total(data[at + USES] as number)
    );
  }
}

/** Operations of hidden blocks come just before the last overwrite. Crashed ones are used in order of invocation. */
function orderOf({ timeline, crashed }: OpenOperations, last: Step | undefined): Int32Array {
  const { events, kind, classes } = timeline;
  let length = 0;
  for (let step = last; step !== undefined; step = step.before) length++;
  const order = new Int32Array(length);
  let hidden: number[] = [];
  // Until they are assigned, crashed operations are the complements of their classes.
  for (let step = last; step !== undefined; step = step.before) {
    const { rowOrClass, isCrashed, isHidden } = step;
    const entry = isCrashed ? ~rowOrClass : rowOrClass;
    if (isHidden) {
      hidden.push(entry);
      continue;
    }
    order[--length] = entry;
    if (hidden.length === 0 || (isCrashed ? classes[rowOrClass]?.kind : kind[rowOrClass]) !== OVERWRITE)
      continue;
    for (const each of hidden) order[--length] = each;
    hidden = [];
  }
  for (const each of hidden) order[--length] = each;
  if (crashed.size === 0) return order;
  const unused = new Map([...crashed].map(([index, starts]) => [index, starts.values()]));
  return order.map((entry) =>
    entry >= 0 ? entry : (events[unused.get(~entry)?.next().value ?? -1] ?? -1) >> 1,
  );
}
