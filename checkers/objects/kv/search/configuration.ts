// The position of the search in one component: which steps are done, and the state of the store after them. Steps can be undone.

import type { KnownRevision } from '../facts/facts.ts';
import { Fingerprint, weightOf } from './fingerprint.ts';
import type { KeyTransitions } from './key-transitions.ts';
import {
  type Access,
  type Component,
  isKnown,
  type Key,
  type KeyState,
  type OpenRevision,
  type Step,
} from './steps.ts';

/** A step with its effects. */
export interface Move {
  readonly step: Step;
  /** The revision that it takes; UNKNOWN if none. */
  readonly revision: number;
  /** The state of each key that it accesses, once it has read them and once it has written them. */
  readonly read: readonly KeyState[];
  readonly states: readonly KeyState[];
  /** Moves are tried from the lowest rank on. */
  rank: number;
}

/** What `undo` restores beside the steps. */
export interface Mark {
  readonly done: number;
  readonly revision: number;
  readonly urgent: number;
  readonly invoked: number;
  readonly stamped: number;
  readonly known: number;
}

export class Configuration {
  /** The steps that are done, in order. */
  readonly trail: Step[] = [];
  revision: number;
  /** The first deadline of a pending step. Only steps that were invoked before it can come next. */
  frontier = -Infinity;
  /** The first pending step without a stamp. */
  firstUnstamped: Step | undefined;
  /** The keys with optional writes that have changed since the set was last cleared. */
  readonly changedKeys = new Set<Key>();
  /** Positions in `byDeadline`, `byInvocation`, `byStamp` and the known revisions. */
  urgent = 0;
  #invoked = 0;
  stamped = 0;
  #known = 0;
  readonly component: Component;
  readonly #knownRevisions: readonly KnownRevision[];
  readonly #openRevisions: ReadonlyMap<number, OpenRevision>;
  readonly #fingerprint: Fingerprint;
  /** Reads that may have become possible. */
  readonly #waking: Step[] = [];

  constructor(
    component: Component,
    revisions: { initial: number; known: readonly KnownRevision[]; open: ReadonlyMap<number, OpenRevision> },
  ) {
    this.component = component;
    this.revision = revisions.initial;
    this.#knownRevisions = revisions.known;
    this.#openRevisions = revisions.open;
    let last: Step | undefined;
    for (const step of component.byInvocation) {
      if (isKnown(step.stamp)) continue;
      if (last === undefined) this.firstUnstamped = step;
      else last.next = step;
      step.previous = last;
      last = step;
    }
    this.#fingerprint = new Fingerprint(component.keys);
  }

  get isComplete(): boolean {
    return this.urgent === this.component.byDeadline.length;
  }

  /** The next revision at which the store is known to change; Infinity if there is none. */
  get nextKnown(): number {
    return this.#knownRevisions[this.#known]?.revision ?? Infinity;
  }

  get nextWriter(): number | undefined {
    return this.#knownRevisions[this.#known]?.writer;
  }

  /** The next known revision, if the search must choose its writer. */
  get nextOpen(): OpenRevision | undefined {
    const known = this.#knownRevisions[this.#known];
    return known === undefined || known.writer !== undefined
      ? undefined
      : this.#openRevisions.get(known.revision);
  }

  /** The lowest stamp of a pending step. The store's revision must not pass it. */
  get nextStamp(): number {
    return this.component.byStamp[this.stamped]?.stamp ?? Infinity;
  }

  fingerprint(): string {
    return this.#fingerprint.text(this.revision);
  }

  mark(): Mark {
    const { trail, revision, urgent, stamped } = this;
    return { done: trail.length, revision, urgent, invoked: this.#invoked, stamped, known: this.#known };
  }

  apply({ step, revision, read, states }: Move): void {
    step.revision = revision;
    this.#finish(step);
    for (let i = 0; i < step.accesses.length; i++) {
      const access = step.accesses[i] as Access;
      const { key } = access;
      access.found = read[i];
      key.state = states[i] as KeyState;
      for (
        let other = key.first;
        other !== undefined && other.step.invokedAt < this.frontier;
        other = other.next
      )
        if (!other.step.isWrite) this.#waking.push(other.step);
    }
    const reached = !isKnown(revision) ? step.stamp : revision;
    if (!(reached > this.revision)) return;
    this.revision = reached;
    if (reached === this.nextKnown) this.#known++;
    const { byStamp } = this.component;
    for (let i = this.stamped; i < byStamp.length; i++) {
      const other = byStamp[i] as Step;
      if (other.stamp > reached || other.invokedAt >= this.frontier) break;
      if (!other.isWrite) this.#waking.push(other);
    }
  }

  /** Does every read that is possible and changes nothing. Doing it later could never help. */
  settle(transitions: KeyTransitions): void {
    const { byDeadline, byInvocation, byStamp } = this.component;
    for (;;) {
      while (byDeadline[this.urgent]?.isDone === true) this.urgent++;
      this.frontier = byDeadline[this.urgent]?.deadline ?? Infinity;
      let step = this.#waking.pop();
      if (step === undefined) {
        step = byInvocation[this.#invoked];
        if (step === undefined || step.invokedAt >= this.frontier) break;
        this.#invoked++;
      }
      if (step.isDone || step.isWrite || !(!isKnown(step.stamp) || step.stamp === this.revision)) continue;
      if (isSatisfied(step, transitions)) this.#finish(step);
    }
    while (byStamp[this.stamped]?.isDone === true) this.stamped++;
  }

  undo(mark: Mark): void {
    while (this.trail.length > mark.done) this.#reopen(this.trail.pop() as Step);
    this.revision = mark.revision;
    this.urgent = mark.urgent;
    this.#invoked = mark.invoked;
    this.stamped = mark.stamped;
    this.#known = mark.known;
    this.frontier = this.component.byDeadline[this.urgent]?.deadline ?? Infinity;
  }

  #finish(step: Step): void {
    this.trail.push(step);
    this.#count(step, 1);
    for (const access of step.accesses) access.before = access.found = access.key.state;
    if (step.deadline === Infinity) return;
    for (const { key, previous, next } of step.accesses) {
      if (previous === undefined) key.first = next;
      else previous.next = next;
      if (next !== undefined) next.previous = previous;
    }
    if (isKnown(step.stamp)) return;
    if (step.previous === undefined) this.firstUnstamped = step.next;
    else step.previous.next = step.next;
    if (step.next !== undefined) step.next.previous = step.previous;
  }

  #reopen(step: Step): void {
    this.#count(step, -1);
    for (const { key, before } of step.accesses) key.state = before as KeyState;
    if (step.deadline === Infinity) return;
    for (const access of step.accesses.toReversed()) {
      if (access.previous === undefined) access.key.first = access;
      else access.previous.next = access;
      if (access.next !== undefined) access.next.previous = access;
    }
    if (isKnown(step.stamp)) return;
    if (step.previous === undefined) this.firstUnstamped = step;
    else step.previous.next = step;
    if (step.next !== undefined) step.next.previous = step;
  }

  /** `change`: 1 if the step is done, -1 if it is undone. */
  #count(step: Step, change: number): void {
    const { pool, accesses } = step;
    const isRequired = step.deadline !== Infinity;
    step.isDone = change === 1;
    if (isRequired) this.#fingerprint.toggle(step);
    if (pool !== undefined) pool.used += change;
    for (const { key, source } of accesses) {
      if (source !== undefined) source.readers -= change;
      if (isRequired) key.pending -= change;
      if (pool !== undefined && key.optional !== undefined)
        key.optional.usedHash = (key.optional.usedHash + change * weightOf(step) + 2 ** 50) % 2 ** 50;
      this.#touch(key);
    }
    if (step.call !== -1) return;
    for (const key of this.#openRevisions.get(step.stamp)?.changes.keys() ?? []) {
      key.pending -= change;
      this.#touch(key);
    }
  }

  #touch(key: Key): void {
    this.#fingerprint.touch(key);
    if (key.optional !== undefined) this.changedKeys.add(key);
  }
}

/** Whether every access finds what it needs, and learns nothing new. */
function isSatisfied({ accesses }: Step, transitions: KeyTransitions): boolean {
  for (const access of accesses)
    if (transitions.read(access, access.key.state) !== access.key.state) return false;
  return true;
}
