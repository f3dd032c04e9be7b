// Computes the configurations after a completion from those before it. A configuration that has not placed the
// completing operation is extended by open operations until it has ("just in time", Lowe, "Testing for
// linearizability", 2017).
//
// Three reductions keep the number of configurations small without changing the verdict:
// - Observers are placed as soon as they are legal, because they do not change the state.
// - Of equal calls, the one that completes first is placed first, and crashed ones last: they can be exchanged.
// - Overwrites are lazy. A block is an overwrite and the operations up to the next overwrite. Operations invoked
//   before the last overwrite can still be placed in a hidden block just before it, because that overwrite hides the
//   state that the block leaves. An overwrite that no operation observes therefore needs no configuration.
//
// Lazy overwrites lose no order. Suppose that an operation of a missing block completes while a later block is
// already placed. The operations of the missing block were invoked before the first completion in the later one, so
// the whole block can go just before the last overwrite. If no later block is placed, the missing block follows the
// current state, and older blocks without a completion can still be inserted before it. Only an overwrite ends the
// block before it for good, so all ways to extend that block are tried first.

import { CrashedUses } from './crashed-uses.ts';
import { type Effort, SearchAborted } from './effort.ts';
import { DOMINATED, Layer, MODE, SINCE, STATE, type Step, USES } from './layer.ts';
import type { OpenOperations } from './open-operations.ts';
import { CHANGE, OBSERVER, OVERWRITE, type Timeline } from './timeline.ts';
import { ILLEGAL, type Transitions } from './transitions.ts';

/** Modes of a configuration: unchanged; its last block was extended; an overwrite was placed. */
const BEFORE = 0;
const EXTENDED = 1;
const OVERWRITTEN = 2;
/** From this value on: a hidden block is being placed. The excess is its state. */
const HIDDEN = 3;

/** Maximum number of crashed operations placed for one completion while the search uses as few of them as possible. */
const MAX_CRASHED = 4;

/** Maximum number of states for each operation while crashed operations can be used without limit: a counter has more. */
const MAX_STATES = 8;

/** A class, and the invocation events of its crashed operations. */
type CrashedClass = readonly [index: number, starts: readonly number[]];

export class Expansion<State> {
  /** The configurations after the last completion. */
  layer: Layer;
  #before: Layer;
  /** Configurations that have not placed the completing operation, or whose hidden block can be extended. */
  readonly #intermediate: Layer;
  readonly #open: OpenOperations;
  readonly #timeline: Timeline;
  readonly #transitions: Transitions<State>;
  readonly uses: CrashedUses;
  readonly #isUnlimited: boolean;
  readonly #effort: Effort;
  /** Copies of the configuration being extended and of its successor, since adding configurations can move the data. */
  readonly #source: Int32Array;
  readonly #successor: Int32Array;
  #sourceStep: Step | undefined;
  #step: Step | undefined;
  /** By class: the last visit in which an operation of it was placed, in the current and in a hidden block. */
  readonly #tried: Int32Array;
  #visits = 0;
  /** The completing operation, and the event of its completion. */
  #target = 0;
  #now = 0;

  /** `isUnlimited`: a crashed operation can be used any number of times. */
  constructor(open: OpenOperations, transitions: Transitions<State>, isUnlimited: boolean, effort: Effort) {
    this.#open = open;
    this.#timeline = open.timeline;
    this.#transitions = transitions;
    this.uses = new CrashedUses(open.timeline.classes.length, effort);
    this.#isUnlimited = isUnlimited;
    this.#effort = effort;
    this.layer = new Layer(open, this.uses, effort);
    this.#before = new Layer(open, this.uses, effort);
    this.#intermediate = new Layer(open, this.uses, effort);
    this.#source = new Int32Array(this.layer.words);
    this.#successor = new Int32Array(this.layer.words);
    this.#tried = new Int32Array(2 * open.timeline.classes.length);
  }

  /** Places an observer at its invocation in every configuration where it is legal. */
  placeObserver(row: number): void {
    const { class: classOf, word, bit } = this.#timeline;
    const { data, count, words, steps } = this.layer;
    for (let i = 0, at = 0; i < count; i++, at += words) {
      if (this.#transitions.after(data[at + STATE] as number, classOf[row] as number) === ILLEGAL) continue;
      (data[at + (word[row] as number)] as number) |= bit[row] as number;
      steps[i] = { rowOrClass: row, isCrashed: false, isHidden: false, before: steps[i] };
    }
  }

  /**
   * Processes the completion of an open operation at event `now`. With `latestCrashed`, as few crashed operations as possible are
   * used, and only that many of the latest classes are combined. Returns whether all possibilities were tried.
   */
  complete(row: number, now: number, latestCrashed: number | undefined): boolean {
    this.#target = row;
    this.#now = now;
    const intermediate = this.#intermediate;
    const before = this.layer;
    this.layer = this.#before;
    this.#before = before;
    this.layer.clear();
    intermediate.clear();
    for (let i = 0; i < this.#before.count; i++) {
      this.#load(this.#before, i);
      this.#reset();
      if (this.#isPlaced(row)) this.#emit();
      else intermediate.add(this.#successor, this.#step);
    }
    this.#placeOpenFrom(0);
    const { crashed } = this.#open;
    const withoutCrashed = intermediate.count;
    if (withoutCrashed === 0 || crashed.size === 0) return true;
    if (latestCrashed === undefined) return this.#placeCrashedInRounds([...crashed], Infinity);
    if (this.layer.count > 0) return false;
    const classes = [...crashed];
    const isExhausted = this.#placeCrashedInRounds(classes.slice(-latestCrashed), MAX_CRASHED);
    if (classes.length <= latestCrashed) return isExhausted;
    if (this.layer.count === 0) this.#extendWithCrashed(classes.slice(0, -latestCrashed), 0, withoutCrashed);
    return false;
  }

  #placeOpenFrom(first: number): void {
    // The list grows during this loop.
    for (let i = first; i < this.#intermediate.count; i++)
      if (this.#load(this.#intermediate, i)) this.#placeOpen();
  }

  /** Each round adds one crashed operation. With a limit, the first success ends them. Returns whether no round is left. */
  #placeCrashedInRounds(classes: readonly CrashedClass[], maxRounds: number): boolean {
    for (let round = 0, first = 0; first < this.#intermediate.count; round++) {
      if (maxRounds < Infinity && (this.layer.count > 0 || round === maxRounds)) return false;
      const end = this.#intermediate.count;
      this.#extendWithCrashed(classes, first, end);
      first = end;
    }
    return true;
  }

  /** Extends these intermediate configurations by one crashed operation, and then by open ones. */
  #extendWithCrashed(classes: readonly CrashedClass[], first: number, end: number): void {
    const firstNew = this.#intermediate.count;
    for (let i = first; i < end; i++) if (this.#load(this.#intermediate, i)) this.#placeCrashed(classes);
    this.#placeOpenFrom(firstNew);
  }

  /** Copies a configuration to extend it; returns false if it is dominated. */
  #load({ data, words, steps }: Layer, index: number): boolean {
    const at = index * words;
    if (data[at + STATE] === DOMINATED) return false;
    for (let i = 0; i < words; i++) this.#source[i] = data[at + i] as number;
    this.#sourceStep = steps[index];
    this.#visits++;
    this.#effort.spend(1);
    return true;
  }

  /** Starts a successor of the configuration that is being extended. */
  #reset(): void {
    const source = this.#source;
    for (let i = 0; i < source.length; i++) this.#successor[i] = source[i] as number;
    this.#step = this.#sourceStep;
  }

  #isPlaced(row: number): boolean {
    const { word, bit } = this.#timeline;
    return ((this.#successor[word[row] as number] as number) & (bit[row] as number)) !== 0;
  }

  /** Moves the configuration to the next layer, without the bit of the completing operation. */
  #emit(): void {
    const { word, bit } = this.#timeline;
    this.#successor[MODE] = BEFORE;
    (this.#successor[word[this.#target] as number] as number) &= ~(bit[this.#target] as number);
    this.layer.add(this.#successor, this.#step);
  }

  #placeOpen(): void {
    const { rows } = this.#open;
    const { start, kind } = this.#timeline;
    const mode = this.#source[MODE] as number;
    const since = this.#source[SINCE] as number;
    const isHidden = mode >= HIDDEN;
    const changes = rows[CHANGE];
    for (let i = 0; i < changes.length; i++) {
      const row = changes[i] as number;
      const isOld = (start[row] as number) < since;
      // An old operation could also go into a hidden block later, a young one could not. So try one of each.
      if ((isOld || !isHidden) && this.#claimIfFirst(row, isOld)) this.#place(row, isHidden);
    }
    if (mode !== BEFORE && mode !== EXTENDED) return;
    const target = this.#target;
    const mayHide = mode === BEFORE && (start[target] as number) < since;
    // The completing operation is the first open one of its kind.
    const overwrites = rows[OVERWRITE];
    const count = kind[target] === OVERWRITE ? 1 : overwrites.length;
    for (let i = 0; i < count; i++) {
      const row = overwrites[i] as number;
      if (this.#claimIfFirst(row, false)) this.#place(row, false);
      if (mayHide && (start[row] as number) < since && this.#claimIfFirst(row, true)) this.#place(row, true);
    }
  }

  /**
   * Whether the operation is unplaced and the first of its class and group in this visit. If so, marks it as
   * tried.
   */
  #claimIfFirst(row: number, group: boolean): boolean {
    const { word, bit, class: classOf } = this.#timeline;
    if (((this.#source[word[row] as number] as number) & (bit[row] as number)) !== 0) return false;
    const at = 2 * (classOf[row] as number) + (group ? 1 : 0);
    if (this.#tried[at] === this.#visits) return false;
    this.#tried[at] = this.#visits;
    return true;
  }

  #place(row: number, isHidden: boolean): void {
    const index = this.#timeline.class[row] as number;
    const to = this.#transitions.after(this.#state(), index);
    if (to === ILLEGAL) return;
    this.#reset();
    this.#mark(row, isHidden);
    this.#finishStep(index, to, isHidden);
  }

  /** The state of the block that is being extended. */
  #state(): number {
    const mode = this.#source[MODE] as number;
    return mode >= HIDDEN ? mode - HIDDEN : (this.#source[STATE] as number);
  }

  #mark(row: number, isHidden: boolean): void {
    (this.#successor[this.#timeline.word[row] as number] as number) |= this.#timeline.bit[row] as number;
    this.#step = { rowOrClass: row, isCrashed: false, isHidden, before: this.#step };
  }

  #placeCrashed(crashed: readonly CrashedClass[]): void {
    const { start, classes, class: classOf } = this.#timeline;
    const [mode, since] = [this.#source[MODE] as number, this.#source[SINCE] as number];
    const isOverwrite = classes[classOf[this.#target] as number]?.kind === OVERWRITE;
    for (const [index, starts] of crashed) {
      if (classes[index]?.kind === CHANGE) this.#useCrashed(index, starts, mode >= HIDDEN);
      else if (!isOverwrite && (mode === BEFORE || mode === EXTENDED)) {
        this.#useCrashed(index, starts, false);
        if (mode === BEFORE && (start[this.#target] as number) < since) this.#useCrashed(index, starts, true);
      }
    }
  }

  /** `starts`: the invocation events of the crashed operations of the class. */
  #useCrashed(index: number, starts: readonly number[], isHidden: boolean): void {
    const [since, uses] = [this.#source[SINCE] as number, this.#source[USES] as number];
    const [, early, late] = this.uses.of(uses, index);
    const old = starts.findLastIndex((start) => start < since) + 1;
    const isLate = !isHidden && late < starts.length - old;
    if (!isLate && early >= old) return;
    const state = this.#state();
    const to = this.#transitions.after(state, index);
    if (to === ILLEGAL || (to === state && this.#timeline.classes[index]?.kind === CHANGE)) return;
    if (this.#isUnlimited && to > MAX_STATES * this.#timeline.start.length) throw new SearchAborted('limit');
    this.#reset();
    if (!this.#isUnlimited) this.#successor[USES] = this.uses.withOneMore(uses, index, isLate);
    this.#step = { rowOrClass: index, isCrashed: true, isHidden, before: this.#step };
    this.#finishStep(index, to, isHidden);
  }

  /** Completes a step: enters the new state and places the observers that are legal in it. */
  #finishStep(index: number, to: number, isHidden: boolean): void {
    const successor = this.#successor;
    if (isHidden) successor[MODE] = HIDDEN + to;
    else {
      successor[STATE] = to;
      if (this.#timeline.classes[index]?.kind === OVERWRITE) {
        successor[SINCE] = this.#now;
        successor[USES] = this.uses.allEarly(successor[USES] as number);
        successor[MODE] = OVERWRITTEN;
      } else if (successor[MODE] === BEFORE) successor[MODE] = EXTENDED;
    }
    this.#placeObservers(to, isHidden);
    const isDone = this.#isPlaced(this.#target);
    // A hidden block cannot be extended later, so continue with it even if the completing operation is placed.
    if (!isDone || isHidden) this.#intermediate.add(successor, this.#step);
    if (isDone) this.#emit();
  }

  #placeObservers(state: number, isHidden: boolean): void {
    const { class: classOf, start } = this.#timeline;
    const observers = this.#open.rows[OBSERVER];
    for (let i = 0; i < observers.length; i++) {
      const row = observers[i] as number;
      if (this.#isPlaced(row) || (isHidden && (start[row] as number) >= (this.#successor[SINCE] as number)))
        continue;
      if (this.#transitions.after(state, classOf[row] as number) !== ILLEGAL) this.#mark(row, isHidden);
    }
  }
}
