// The depth-first search for an order of one component's steps.

import type { Budget, GaveUp } from '../../../checker.ts';
import type { Configuration, Mark, Move } from './configuration.ts';
import type { KeyTransitions } from './key-transitions.ts';
import type { Mode, Moves } from './moves.ts';
import { neededKeys, touches } from './needed-keys.ts';
import { type Access, type Key, type Step, UNKNOWN } from './steps.ts';

/** Where the search got furthest. */
export interface DeadEnd {
  /** The step that could not be done in time. */
  readonly step: Step;
  /** The access that the state of its key did not allow, with the call that had written the key last. */
  readonly blocked: { readonly key: string; readonly lastWrite: number | undefined } | undefined;
}

export type Outcome =
  | { readonly kind: 'found' }
  | { readonly kind: 'exhausted'; readonly deadEnd: DeadEnd }
  | { readonly kind: 'stalled'; readonly deadEnd: DeadEnd }
  | { readonly kind: 'gave-up'; readonly cause: GaveUp };

interface Choice {
  readonly mark: Mark;
  readonly moves: readonly Move[];
  tried: number;
  /** The keys on which the moves that were tried have failed. */
  blamed: ReadonlySet<Key>;
}

const bytesPerFailure = 150;
/** How many steps to search for the delete that made a key absent. */
const maxLookBack = 500;

const noKeys: ReadonlySet<Key> = new Set();

/**
 * `jumping`: guided, and reconsiders only the choices that concern the key of a dead end. That avoids trying every combination of the
 * choices on other keys, but may miss an order.
 */
export type Strategy = Mode | 'jumping';

export interface Effort {
  readonly strategy: Strategy;
  /** The search ends once this many steps, in the order of their deadlines, are done. */
  readonly goal: number;
  /** The number of moves without progress after which the search stalls. */
  readonly maxIdleMoves: number;
  readonly budget: Budget;
}

/** Continues from the current configuration, and leaves the order in `at.trail` if it finds one. */
export function depthFirst(
  at: Configuration,
  moves: Moves,
  transitions: KeyTransitions,
  { strategy, goal, maxIdleMoves, budget }: Effort,
): Outcome {
  const jumpsBack = strategy === 'jumping';
  const mode = jumpsBack ? 'guided' : strategy;
  const choices: Choice[] = [];
  /** By the position of the urgent step, and by fingerprint: the configurations from which no order exists, with the keys to blame. */
  const failed = new Map<number, Map<string, ReadonlySet<Key>>>();
  let failures = 0;
  const backtrack = (keys: ReadonlySet<Key>): Move | undefined => {
    let blamed = keys;
    for (let choice = choices.at(-1); choice !== undefined; choices.pop(), choice = choices.at(-1)) {
      if (jumpsBack && !choice.moves.some((move) => touches(move.step, blamed))) continue;
      at.undo(choice.mark);
      if (jumpsBack) blamed = choice.blamed = new Set([...choice.blamed, ...blamed]);
      while (choice.tried < choice.moves.length) {
        const move = choice.moves[choice.tried++] as Move;
        if (!jumpsBack || touches(move.step, blamed) || servesList(move, blamed, at, transitions))
          return move;
      }
      failed.set(at.urgent, (failed.get(at.urgent) ?? new Map()).set(at.fingerprint(), blamed));
      failures++;
    }
    return undefined;
  };
  let furthest = { urgent: -1, stamped: -1, work: 0, deadEnd: undefined as DeadEnd | undefined };
  for (let work = 0; ; work++) {
    at.settle(transitions);
    if (at.isComplete || at.urgent >= goal) return { kind: 'found' };
    const cause = work % 1024 === 0 ? budget.giveUp(failures * bytesPerFailure) : undefined;
    if (cause !== undefined) return { kind: 'gave-up', cause };
    const blamed = failed.get(at.urgent)?.get(at.fingerprint());
    const possible = blamed === undefined ? moves.list(mode, jumpsBack) : [];
    let move = possible[0];
    if (possible.length > 1) choices.push({ mark: at.mark(), moves: possible, tried: 1, blamed: noKeys });
    if (move === undefined) {
      const { urgent, stamped } = at;
      if (urgent > furthest.urgent || (urgent === furthest.urgent && stamped > furthest.stamped))
        furthest = { urgent, stamped, work, deadEnd: deadEndOf(at, transitions) };
      const deadEnd = furthest.deadEnd as DeadEnd;
      if (work - furthest.work > maxIdleMoves) return { kind: 'stalled', deadEnd };
      move = backtrack(blamed ?? (jumpsBack ? neededKeys(at, transitions) : noKeys));
      if (move === undefined) return { kind: 'exhausted', deadEnd };
    }
    at.apply(move);
  }
}

/** Whether an atomic list of one of the keys waits for the key of the move. */
function servesList(
  { step }: Move,
  keys: ReadonlySet<Key>,
  at: Configuration,
  transitions: KeyTransitions,
): boolean {
  const key = step.accesses[0]?.key;
  for (
    let access = key?.first;
    access !== undefined && access.step.invokedAt < at.frontier;
    access = access.next
  ) {
    const { accesses } = access.step;
    const isWaiting = accesses.length > 1 && transitions.read(access, access.key.state) !== access.key.state;
    if (isWaiting && accesses.some((other) => keys.has(other.key))) return true;
  }
  return false;
}

/** The urgent step may only be waiting for an earlier revision, whose step is then the one to blame. */
function deadEndOf(at: Configuration, transitions: KeyTransitions): DeadEnd {
  const { byDeadline, byStamp } = at.component;
  const urgent = byDeadline[at.urgent] as Step;
  const next = byStamp[at.stamped];
  const step =
    next !== undefined && next.stamp < urgent.stamp && next.invokedAt < at.frontier ? next : urgent;
  const isBlocked = (access: Access): boolean => {
    const state = transitions.read(access, access.key.state);
    return state === undefined || (step.isWrite && !transitions.write(access, state, UNKNOWN, UNKNOWN));
  };
  const key = (step.accesses.find(isBlocked) ?? step.accesses[0])?.key;
  const isDelete = ({ isWrite, accesses }: Step): boolean => isWrite && accesses[0]?.key === key;
  const lastWrite = key?.state.source?.step ?? at.trail.slice(-maxLookBack).findLast(isDelete);
  return { step, blocked: key && { key: key.name, lastWrite: lastWrite?.call } };
}
