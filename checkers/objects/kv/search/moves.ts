// The moves that are possible in a configuration, the most promising first.

import type { WatchCoverage } from '../facts/watch-coverage.ts';
import type { Dialect } from '../specification/kv-history.ts';
import type { Configuration, Move } from './configuration.ts';
import { Demands, poolsFor } from './demands.ts';
import { type KeyTransitions, LenientTransitions } from './key-transitions.ts';
import { neededKeys, touches } from './needed-keys.ts';
import {
  ABSENT,
  Access,
  absent,
  isKnown,
  type Key,
  type KeyState,
  type OpenRevision,
  type Pool,
  SOME_VALUE,
  Step,
  UNKNOWN,
} from './steps.ts';

/**
 * How the search treats optional writes. `guided` tries one only for an access that needs it, and may miss a witness. `complete` tries
 * all. `lenient` accepts too much (see {@link LenientTransitions}), and so can only refute.
 */
export type Mode = 'guided' | 'complete' | 'lenient';

/** Ranks are deadlines, plus one of these. */
const [FIRST, LATE, LAST] = [-(2 ** 40), 2 ** 40, 2 ** 41];

export class Moves {
  readonly #at: Configuration;
  readonly #transitions: KeyTransitions;
  readonly #dialect: Dialect;
  readonly #coverage: WatchCoverage;
  readonly #demands: Demands;
  #mode: Mode = 'guided';
  /** If set, only steps on these keys are offered. */
  #focus: ReadonlySet<Key> | undefined;
  #moves: Move[] = [];

  constructor(at: Configuration, transitions: KeyTransitions, dialect: Dialect, coverage: WatchCoverage) {
    this.#at = at;
    this.#transitions = transitions;
    this.#dialect = dialect;
    this.#coverage = coverage;
    this.#demands = new Demands(at, transitions);
  }

  /** `isFocused`: leave out the moves that the urgent step does not wait for. */
  list(mode: Mode, isFocused: boolean): readonly Move[] {
    const at = this.#at;
    const { frontier, nextStamp, component } = at;
    this.#mode = mode;
    this.#moves = [];
    // Without revisions, other keys can wait: the longer they do, the more is known about their order.
    const mayWait = !this.#dialect.hasRevisions && component.keys.length > 1;
    const needed = mayWait ? neededKeys(at, this.#transitions) : undefined;
    this.#focus = isFocused ? needed : undefined;
    for (let i = at.stamped; i < component.byStamp.length; i++) {
      const step = component.byStamp[i] as Step;
      if (step.stamp > nextStamp || step.invokedAt >= frontier) break;
      if (!step.isDone) this.#add(step, step.deadline);
    }
    for (let step = at.firstUnstamped; step !== undefined && step.invokedAt < frontier; step = step.next)
      this.#add(step, step.deadline);
    this.#addOptional();
    if (needed !== undefined && !isFocused)
      for (const move of this.#moves) if (!touches(move.step, needed)) move.rank += 2 * LAST;
    return this.#moves.length < 2 ? this.#moves : this.#moves.sort((a, b) => a.rank - b.rank);
  }

  #addOptional(): void {
    const at = this.#at;
    const open = at.nextOpen;
    const key = open?.changes.keys().next().value;
    if (key?.optional !== undefined && at.nextKnown <= at.nextStamp) {
      for (const pool of this.#mode === 'guided' ? poolsFor(key, key.state) : key.optional.all)
        this.#addPool(pool, LATE, true);
    }
    const { hasRevisions, deletesTakeRevisions } = this.#dialect;
    const hasGap = at.revision < Math.min(at.nextKnown - 1, at.nextStamp);
    if (this.#mode === 'lenient' || (hasRevisions && deletesTakeRevisions && !hasGap)) return;
    const demands = this.#demands.current();
    if (demands.length === 0 && this.#mode === 'guided') return;
    const offered = new Set<Pool>();
    for (const { pool, deadline, isCertain } of demands) {
      // A gap in the revisions does not come back, so a write that is certainly needed takes the first one.
      const rank = deadline + (!isCertain ? LATE : hasRevisions ? FIRST : 0);
      if (offered.size < offered.add(pool).size) this.#addPool(pool, rank, false);
    }
    if (this.#mode === 'guided') return;
    for (const { optional, pending } of at.component.keys) {
      if (pending === 0 || optional === undefined || optional.earliest >= at.frontier) continue;
      for (const pool of optional.all)
        if (offered.size < offered.add(pool).size) this.#addPool(pool, LAST, false);
    }
  }

  /** `isForOpen`: as the writer of the next open revision, and otherwise as a write of which nothing was seen. */
  #addPool({ steps, used }: Pool, rank: number, isForOpen: boolean): void {
    const first = steps[used];
    if (first === undefined || first.invokedAt >= this.#at.frontier) return;
    const step = this.#mode === 'lenient' ? withoutCondition(first) : first;
    const states = this.#read(step);
    if (states === undefined) return;
    if (isForOpen) this.#addAsOpen(step, states, rank);
    else if (!isKnown(step.stamp)) this.#addUnseen(step, states, rank);
  }

  #add(step: Step, rank: number): void {
    const { revision, nextKnown } = this.#at;
    const { stamp } = step;
    if (stamp < revision || stamp > nextKnown) return;
    const states = this.#read(step);
    if (states === undefined) return;
    if (!step.isWrite || this.#mayFindNothing(step, states)) {
      if (stamp !== nextKnown) this.#offer(step, UNKNOWN, step.isWrite ? [absent] : states, rank);
      if (!step.isWrite) return;
    }
    if (this.#mayChangeNothing(step, states)) this.#offer(step, UNKNOWN, states, rank + 0.5);
    if (this.#at.nextOpen !== undefined && (!isKnown(stamp) || stamp === nextKnown))
      this.#addAsOpen(step, states, rank - 0.5);
    if (!isKnown(stamp)) this.#addUnseen(step, states, rank);
    else if (stamp > revision && !this.#isEmptyDelete(step, states)) {
      // A delete that does not say whether it found the key is the only write whose stamp may not be a known revision.
      const isFree =
        stamp < nextKnown ? this.#firstUncovered(step, stamp) === stamp : this.#at.nextWriter === step.call;
      if (isFree) this.#addWrite(step, states, stamp, rank);
    }
  }

  #addAsOpen(step: Step, states: readonly KeyState[], rank: number): void {
    const { nextOpen: open, nextKnown: revision, nextStamp } = this.#at;
    if (open === undefined || revision > nextStamp || !(!isKnown(step.stamp) || step.stamp === revision))
      return;
    if (this.#isEmptyDelete(step, states) && !this.#dialect.hasTombstones) {
      const { key } = step.accesses[0] as Access;
      if (!(this.#transitions instanceof LenientTransitions && this.#transitions.mayHold(key, SOME_VALUE)))
        return;
    }
    let matched = 0;
    for (const { key, writes } of step.accesses) {
      const seen = open.changes.get(key)?.writes;
      if (seen === undefined) {
        if (this.#coverage.skip(key.name, revision) !== revision) return;
      } else if (seen === writes || (seen === SOME_VALUE && writes !== ABSENT)) matched++;
    }
    if (matched === open.changes.size) this.#addWrite(step, states, revision, rank, open);
  }

  /** The lowest free revision leaves the most room, and only those that a condition names can behave differently. */
  #addUnseen(step: Step, states: readonly KeyState[], rank: number): void {
    if (this.#isEmptyDelete(step, states)) return;
    const { hasRevisions, deletesTakeRevisions } = this.#dialect;
    if (!hasRevisions || (!deletesTakeRevisions && step.accesses[0]?.writes === ABSENT))
      return this.#addWrite(step, states, UNKNOWN, rank);
    const { revision, nextKnown, nextStamp } = this.#at;
    const max = Math.min(nextKnown - 1, nextStamp);
    if (revision >= max) return;
    const choices = new Set([this.#firstUncovered(step, revision + 1)]);
    for (const { key } of step.accesses) {
      for (const named of key.namedRevisions ?? [])
        if (named > revision && named <= max)
          choices.add(this.#firstUncovered(step, named)).add(this.#firstUncovered(step, named + 1));
    }
    for (const choice of choices)
      if (choice <= max && choice !== Infinity) this.#addWrite(step, states, choice, rank);
  }

  #addWrite(
    step: Step,
    states: readonly KeyState[],
    revision: number,
    rank: number,
    open?: OpenRevision,
  ): void {
    const written = states.slice();
    for (let i = 0; i < written.length; i++) {
      const access = step.accesses[i] as Access;
      if (revision < this.#coverage.lowestRevision(access.key.name, step.invokedAt)) return;
      const version = open?.changes.get(access.key)?.newVersion ?? UNKNOWN;
      const state = this.#transitions.write(access, states[i] as KeyState, revision, version);
      if (state === undefined || (!isKnown(step.stamp) && this.#mustWait(access))) return;
      written[i] = state;
    }
    this.#offer(step, revision, written, rank, states);
  }

  #offer(step: Step, revision: number, states: readonly KeyState[], rank: number, read = states): void {
    for (let i = 0; i < states.length; i++) {
      const { key, source } = step.accesses[i] as Access;
      const current = key.state.source;
      // The move would overwrite a value that another access has yet to read.
      if (
        current !== undefined &&
        current !== states[i]?.source &&
        current.readers > Number(source === current)
      )
        return;
    }
    this.#moves.push({ step, revision, read, states, rank });
  }

  /** Whether another access must come first, because it could not come between the write and the last read of its value. */
  #mustWait(write: Access): boolean {
    const limit = Math.min(write.lastReader, this.#at.frontier);
    for (
      let other = write.key.first;
      other !== undefined && other.step.invokedAt < limit;
      other = other.next
    ) {
      const { step, need, source = write } = other;
      if (
        other !== write &&
        step.deadline < write.lastReader &&
        (step.isWrite || need === 'absent' || source !== write)
      )
        return true;
    }
    return false;
  }

  /** Undefined if the step is impossible, or outside the focus. */
  #read(step: Step): KeyState[] | undefined {
    if (this.#focus !== undefined && !touches(step, this.#focus)) return undefined;
    const { accesses } = step;
    let states: KeyState[] | undefined;
    for (let i = 0; i < accesses.length; i++) {
      const access = accesses[i] as Access;
      const state = this.#transitions.read(access, access.key.state);
      if (state === undefined) return undefined;
      if (states === undefined) states = [state];
      else states.push(state);
    }
    return states ?? [];
  }

  #isEmptyDelete({ accesses }: Step, states: readonly KeyState[]): boolean {
    return accesses[0]?.writes === ABSENT && states[0]?.value === ABSENT;
  }

  #mayFindNothing(step: Step, states: readonly KeyState[]): boolean {
    const { key, need } = step.accesses[0] as Access;
    if (need !== 'present-or-absent') return false;
    const transitions = this.#transitions;
    return (
      states[0]?.value === ABSENT ||
      (transitions instanceof LenientTransitions && transitions.mayHold(key, ABSENT))
    );
  }

  #mayChangeNothing({ stamp, accesses }: Step, [state]: readonly KeyState[]): boolean {
    const isSingle = accesses.length === 1 && !isKnown(stamp);
    return isSingle && this.#transitions.maySkip(accesses[0] as Access, state as KeyState);
  }

  /** The first revision from `start` on at which no watch would have seen the step. */
  #firstUncovered({ accesses, invokedAt }: Step, start: number): number {
    for (let revision = start; ;) {
      const before = revision;
      for (const { key } of accesses) {
        revision = Math.max(revision, this.#coverage.lowestRevision(key.name, invokedAt));
        revision = this.#coverage.skip(key.name, revision);
      }
      if (revision === before) return revision;
    }
  }
}

/** A copy of an optional write that can be used any number of times, whatever the state. */
function withoutCondition({ call, invokedAt, stamp, accesses }: Step): Step {
  const step = new Step(call, invokedAt, Infinity, stamp);
  step.isWrite = true;
  step.accesses = accesses.map(({ key, writes }) => Object.assign(new Access(step, key), { writes }));
  return step;
}
