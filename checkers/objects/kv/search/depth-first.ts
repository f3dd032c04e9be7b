// The depth-first search for an order of one component's steps.

import type { Budget, GaveUp } from '../../../checker.ts';
import type { Configuration, Mark, Move } from './configuration.ts';
import type { KeyTransitions } from './key-transitions.ts';
import type { Moves } from './moves.ts';
import type { Access, Step } from './steps.ts';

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
}

const bytesPerFailure = 100;

/** Leaves the order in `at.trail` if it finds one. `patience`: the number of moves without progress after which it stalls. */
export function depthFirst(
  at: Configuration,
  moves: Moves,
  transitions: KeyTransitions,
  patience: number,
  budget: Budget,
): Outcome {
  const choices: Choice[] = [];
  /** By the position of the urgent step: the configurations from which no order exists. */
  const failed = new Map<number, Set<string>>();
  let failures = 0;
  const fail = (): void => {
    failed.set(at.urgent, (failed.get(at.urgent) ?? new Set<string>()).add(at.fingerprint()));
    failures++;
  };
  let furthest = { urgent: -1, stamped: -1, work: 0, deadEnd: undefined as DeadEnd | undefined };
  for (let work = 0; ; work++) {
    at.settle(transitions);
    if (at.isComplete) return { kind: 'found' };
    const cause = work % 1024 === 0 ? budget.giveUp(failures * bytesPerFailure) : undefined;
    if (cause !== undefined) return { kind: 'gave-up', cause };
    const hasFailed = failed.get(at.urgent)?.has(at.fingerprint()) === true;
    const possible = hasFailed ? [] : moves.list();
    let move = possible[0];
    if (possible.length > 1) choices.push({ mark: at.mark(), moves: possible, tried: 1 });
    if (move === undefined) {
      const { urgent, stamped } = at;
      if (urgent > furthest.urgent || (urgent === furthest.urgent && stamped > furthest.stamped))
        furthest = { urgent, stamped, work, deadEnd: deadEndOf(at, transitions) };
      const deadEnd = furthest.deadEnd as DeadEnd;
      if (work - furthest.work > patience) return { kind: 'stalled', deadEnd };
      while (move === undefined) {
        const choice = choices.at(-1);
        if (choice === undefined) return { kind: 'exhausted', deadEnd };
        at.undo(choice.mark);
        move = choice.moves[choice.tried++];
        if (move !== undefined) break;
        fail();
        choices.pop();
      }
    }
    at.apply(move);
  }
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
    return state === undefined || (step.isWrite && !transitions.write(access, state, Number.NaN, Number.NaN));
  };
  const key = (step.accesses.find(isBlocked) ?? step.accesses[0])?.key;
  const lastWrite = at.trail.findLast(
    ({ isWrite, accesses }) => isWrite && accesses.some((each) => each.key === key),
  );
  return { step, blocked: key && { key: key.name, lastWrite: lastWrite?.call } };
}
