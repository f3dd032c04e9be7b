// Looks ahead on each key for an access that only an optional write can make possible. This guides the search, and proves nothing.

import type { Configuration } from './configuration.ts';
import type { KeyTransitions } from './key-transitions.ts';
import { type Access, isKnown, type Key, type KeyState, NO_WRITE, type Pool, UNKNOWN } from './steps.ts';

export interface Demand {
  readonly pool: Pool;
  /** The deadline of the access that needs this state. */
  readonly deadline: number;
  /** Whether no required write could serve that access instead. */
  readonly isCertain: boolean;
}

/** The optional writes whose condition can hold in the state, the most particular first. */
export function poolsFor({ optional }: Key, { version, modRevision }: KeyState): readonly Pool[] {
  if (optional === undefined) return [];
  const { byCondition, general } = optional;
  const particular = byCondition.get(modRevision) ?? byCondition.get(version);
  return particular === undefined ? general : [...particular, ...general];
}

export class Demands {
  readonly #at: Configuration;
  readonly #transitions: KeyTransitions;
  readonly #byKey = new Map<Key, readonly Demand[]>();
  #all: readonly Demand[] = [];

  constructor(at: Configuration, transitions: KeyTransitions) {
    this.#at = at;
    this.#transitions = transitions;
    for (const key of at.component.keys) if (key.optional !== undefined) at.changedKeys.add(key);
  }

  current(): readonly Demand[] {
    if (this.#at.changedKeys.size === 0) return this.#all;
    for (const key of this.#at.changedKeys) {
      const demands = this.#demandsOf(key);
      if (demands.length === 0) this.#byKey.delete(key);
      else this.#byKey.set(key, demands);
    }
    this.#at.changedKeys.clear();
    const all: Demand[] = [];
    for (const demands of this.#byKey.values()) for (const demand of demands) all.push(demand);
    return (this.#all = all);
  }

  #demandsOf(key: Key): readonly Demand[] {
    const blocked: Access[] = [];
    const possible: Access[] = [];
    /** An access that was invoked after this position cannot be the next one that the key's state matters to. */
    let horizon = Infinity;
    for (
      let access = key.first;
      access !== undefined && access.step.invokedAt < horizon;
      access = access.next
    ) {
      const isPossible = this.#after(access, key.state) !== undefined;
      (isPossible ? possible : blocked).push(access);
      if (!isPossible || !acceptsManyStates(access)) horizon = Math.min(horizon, access.step.deadline);
    }
    const demands: Demand[] = [];
    for (const access of blocked) {
      // The write that it has read is a required one.
      if (access.source !== undefined) continue;
      const { deadline, stamp } = access.step;
      const mayPrecede = ({ step }: Access): boolean => step.invokedAt < deadline && !(step.stamp > stamp);
      let isCertain: boolean | undefined;
      for (const pool of poolsFor(key, key.state)) {
        if (!this.#serves(pool, access, key.state, true)) continue;
        isCertain ??=
          !possible.some((other) => mayPrecede(other) && !acceptsManyStates(other)) && !mayBeServed(access);
        demands.push({ pool, deadline, isCertain });
      }
    }
    return demands;
  }

  /** Whether the access is possible after the pool's next write, or with `mayChain` after that and another optional write. */
  #serves(pool: Pool, access: Access, state: KeyState, mayChain: boolean): boolean {
    const step = pool.steps[pool.used];
    if (step === undefined || step.invokedAt > access.step.deadline) return false;
    const write = step.accesses.find(({ key }) => key === access.key) as Access;
    const after = this.#after(write, state);
    if (after === undefined || after === state) return false;
    if (this.#after(access, after) !== undefined) return true;
    return (
      mayChain &&
      poolsFor(access.key, after).some(
        (second) => !this.#serves(second, access, state, false) && this.#serves(second, access, after, false),
      )
    );
  }

  #after(access: Access, state: KeyState): KeyState | undefined {
    const read = this.#transitions.read(access, state);
    if (read === undefined || access.writes === NO_WRITE) return read;
    return this.#transitions.write(access, read, UNKNOWN, UNKNOWN);
  }
}

/** A rejection, or a read that only needs the key to exist. */
function acceptsManyStates({ writes, need, value, version, modRevision }: Access): boolean {
  if (writes !== NO_WRITE) return false;
  return need === 'other' || (need === 'present' && value < 0 && !isKnown(version) && !isKnown(modRevision));
}

/** Whether a required write may come before the access. */
function mayBeServed(access: Access): boolean {
  const { deadline, stamp } = access.step;
  for (
    let other = access.key.first;
    other !== undefined && other.step.invokedAt < deadline;
    other = other.next
  )
    if (other !== access && other.step.isWrite && !(other.step.stamp > stamp)) return true;
  return false;
}
