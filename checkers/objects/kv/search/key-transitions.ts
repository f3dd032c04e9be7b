// How an access changes the state of its key. A version that no reply showed stays open until an access needs a particular one.

import type { Dialect } from '../specification/kv-history.ts';
import { mix } from './fingerprint.ts';
import {
  ABSENT,
  type Access,
  absent,
  isKnown,
  type Key,
  type KeyState,
  SOME_VALUE,
  UNKNOWN,
  type Versions,
} from './steps.ts';

export class KeyTransitions {
  protected readonly dialect: Dialect;
  readonly #mayKeepVersion: boolean;

  constructor(dialect: Dialect, mayKeepVersion: boolean) {
    this.dialect = dialect;
    this.#mayKeepVersion = mayKeepVersion;
  }

  /** The state once the access has found what it needs; undefined if it cannot. The same object if nothing was learned. */
  read(access: Access, state: KeyState): KeyState | undefined {
    const { need, version, modRevision } = access;
    if (need === 'nothing') return state;
    if (state.value === ABSENT) return need === 'present' ? undefined : state;
    if (need === 'absent') return undefined;
    const differs =
      !this.hasValue(access, state) ||
      (isKnown(modRevision) && modRevision !== state.modRevision) ||
      (isKnown(version) && version !== state.version && !this.#canGuess(access.key, state, version));
    if (differs) return need === 'other' ? state : undefined;
    if (!isKnown(version) || version === state.version) return need === 'other' ? undefined : state;
    return need === 'other'
      ? this.exclude(state, version)
      : { ...state, version, excluded: undefined, isGuess: true };
  }

  /** The state after the access has written; undefined if its version cannot follow. `seenVersion`: what an event showed, or UNKNOWN. */
  write(access: Access, state: KeyState, modRevision: number, seenVersion: number): KeyState | undefined {
    const { key, writes: value, newVersion } = access;
    if (value === ABSENT) return absent;
    const isGuess = !isKnown(newVersion) && isKnown(seenVersion);
    if (!isGuess && isKnown(seenVersion) && seenVersion !== newVersion) return undefined;
    const version = isGuess ? seenVersion : newVersion;
    const next: KeyState = {
      value,
      version,
      modRevision,
      source: access,
      minVersion: this.#nextMinVersion(state, value),
      excluded: undefined,
      past: this.nextPast(state),
      isGuess,
    };
    if (!isKnown(version)) return next;
    const mayClash = isGuess || next.past?.hasGuess === true || key.reusedVersions?.has(version) === true;
    return version < next.minVersion || (mayClash && this.#isTaken(key, next, version)) ? undefined : next;
  }

  /** Whether a write without a revision may leave the state as it is, because it stores the current value. */
  maySkip({ key, writes: value, newVersion }: Access, state: KeyState): boolean {
    const isPossible = this.#mayKeepVersion && this.dialect.hasRevisions && !isKnown(newVersion);
    return isPossible && value !== ABSENT && this.mayHaveValue(key, value, state);
  }

  /** The version that the current write has in the witness; UNKNOWN for an opaque one that is unlike all others. */
  finalVersion({ version, minVersion, excluded }: KeyState): number {
    if (isKnown(version) || this.dialect.versions !== 'counter') return version;
    let lowest = minVersion;
    while (includes(excluded, lowest)) lowest++;
    return lowest;
  }

  protected hasValue({ value }: Pick<Access, 'key' | 'value'>, state: KeyState): boolean {
    return value === SOME_VALUE || value === state.value;
  }

  protected mayHaveValue(_key: Key, value: number, state: KeyState): boolean {
    return value === state.value;
  }

  protected exclude(state: KeyState, version: number): KeyState {
    return { ...state, excluded: prepend(state.excluded, version, 0, false) };
  }

  protected nextPast({ value, version, past, isGuess }: KeyState): Versions | undefined {
    if (this.dialect.versions !== 'opaque' || !isKnown(version)) return past;
    return prepend(past, version, value, isGuess);
  }

  #nextMinVersion(state: KeyState, value: number): number {
    if (this.dialect.versions !== 'counter') return UNKNOWN;
    if (state.value === ABSENT) return this.dialect.minVersion;
    const mayKeep = this.#mayKeepVersion && (value === state.value || state.value === SOME_VALUE);
    return this.finalVersion(state) + Number(!mayKeep);
  }

  #canGuess(key: Key, state: KeyState, version: number): boolean {
    if (isKnown(state.version) || version < state.minVersion) return false;
    return !includes(state.excluded, version) && !this.#isTaken(key, state, version);
  }

  /** Whether an earlier write of another value has the opaque version. */
  #isTaken(key: Key, state: KeyState, version: number): boolean {
    for (let old = state.past; old !== undefined; old = old.rest)
      if (old.version === version && !this.hasValue({ key, value: old.value }, state)) return true;
    return false;
  }
}

/**
 * Accepts more than the specification does, with far fewer states, so that a failure of the search is still a proof. Optional writes
 * are never used up and need no revision: an access may assume that one of them has just happened.
 */
export class LenientTransitions extends KeyTransitions {
  readonly #frontier: () => number;

  /** `frontier`: the position before which a write must have been invoked. */
  constructor(dialect: Dialect, mayKeepVersion: boolean, frontier: () => number) {
    super(dialect, mayKeepVersion);
    this.#frontier = frontier;
  }

  override read(access: Access, state: KeyState): KeyState | undefined {
    const found = super.read(access, state);
    const { key, need, value, modRevision } = access;
    if (found !== undefined || key.optional === undefined) return found;
    const mayBeDeleted = this.mayHold(key, ABSENT);
    const hasOpenRevision =
      need === 'other' || !isKnown(modRevision) || key.namedRevisions?.includes(modRevision);
    if (need !== 'absent' && this.mayHold(key, value) && hasOpenRevision === true) {
      const isNew = mayBeDeleted || state.value === ABSENT;
      const minVersion = this.dialect.versions === 'counter' ? this.dialect.minVersion : UNKNOWN;
      const overwritten = {
        ...absent,
        value,
        modRevision: need === 'other' ? UNKNOWN : modRevision,
        minVersion: isNew ? minVersion : state.minVersion,
        past: isNew ? undefined : state.past,
      };
      const next = super.read(access, overwritten);
      if (next !== undefined) return next;
    }
    return need !== 'present' && mayBeDeleted ? absent : undefined;
  }

  override write(
    access: Access,
    state: KeyState,
    modRevision: number,
    seenVersion: number,
  ): KeyState | undefined {
    return super.write(access, this.mayHold(access.key, ABSENT) ? absent : state, modRevision, seenVersion);
  }

  /** Whether an optional write of the value has been invoked. */
  mayHold({ optional }: Key, value: number): boolean {
    return (optional?.firstInvoked.get(value) ?? Infinity) < this.#frontier();
  }

  protected override hasValue(access: Pick<Access, 'key' | 'value'>, state: KeyState): boolean {
    return (
      super.hasValue(access, state) || (state.value === SOME_VALUE && this.mayHold(access.key, access.value))
    );
  }

  protected override mayHaveValue(key: Key, value: number, state: KeyState): boolean {
    return value === state.value || this.mayHold(key, value);
  }

  protected override exclude(state: KeyState): KeyState {
    return state;
  }

  protected override nextPast(state: KeyState): Versions | undefined {
    return state.isGuess ? state.past : super.nextPast(state);
  }
}

function prepend(rest: Versions | undefined, version: number, value: number, isGuess: boolean): Versions {
  // A sum of two 24-bit halves stays exact in a double.
  const own = (mix(mix(1, version), value) >>> 8) * 2 ** 24 + (mix(mix(2, version), value) >>> 8);
  const hash = ((rest?.hash ?? 0) + own) % 2 ** 52;
  return { version, value, rest, hash, hasGuess: isGuess || rest?.hasGuess === true };
}

function includes(list: Versions | undefined, version: number): boolean {
  for (let each = list; each !== undefined; each = each.rest) if (each.version === version) return true;
  return false;
}
