// Random histories of any model from a seed: a simulated atomic object with randomly overlapping calls, crashes, and
// optional wrong results.

import type { Call, Operation, Result } from '../../history/operation.ts';
import { randomNumbers } from '../../random-numbers.ts';

export { randomNumbers };

/** Random choices from a seed. */
export class Dice {
  readonly random: () => number;

  constructor(seed: number) {
    this.random = randomNumbers(seed);
  }

  /** An integer from 0 to `bound` - 1. */
  below(bound: number): number {
    return Math.floor(this.random() * bound);
  }

  pick<T>(from: readonly T[]): T {
    return from[this.below(from.length)] as T;
  }

  chance(share: number): boolean {
    return this.random() < share;
  }
}

/** A simulated object and its callers. Independent of the models. */
export interface SimulatedObject {
  /** The next call of this process. */
  readonly call: (process: number) => Call;
  /** Applies the call atomically and returns its result; undefined if it must wait (for example for a lock). */
  readonly apply: (call: Call) => Result | undefined;
  /** A random result that the call could have. `right` is the actual result, if there is one. */
  readonly anyAnswer: (call: Call, right?: Result) => Result;
}

export interface ModelHistoryShape {
  readonly operations: number;
  readonly processes: number;
  /** Share of operations with an unknown outcome. Half of them take effect at some time. */
  readonly crashed: number;
  /** Share of completed operations whose result is random. */
  readonly wrong: number;
}

interface Open {
  readonly call: Call;
  readonly invokedAt: number;
  readonly process: number;
  readonly crashed: boolean;
  readonly takesEffect: boolean;
  result: Result | undefined;
}

/** Operations sorted by invocation. They are linearizable if `wrong` is 0. */
export function randomModelHistory(
  object: SimulatedObject,
  dice: Dice,
  { operations, processes, crashed, wrong }: ModelHistoryShape,
): Operation[] {
  const finished: Operation[] = [];
  const open: Open[] = [];
  /** Processes without an open operation. After a crash, the process number is not used again. */
  const idle: number[] = [];
  for (let process = 0; process < processes; process++) idle.push(process);
  /** Crashed operations that will take effect later. */
  const lingering: Open[] = [];
  let position = 0;
  let started = 0;

  // The limit ends operations that wait for a lock that is never released. Their outcome is then unknown.
  for (let turns = operations * 30; turns > 0; turns--) {
    const choices = started < operations ? processes : open.length;
    if (choices === 0) break;
    const choice = dice.below(choices);
    const one = open[choice];
    if (one === undefined) {
      const process = swapRemove(idle, dice.below(idle.length));
      const crashes = dice.chance(crashed);
      started++;
      open.push({
        call: object.call(process),
        invokedAt: position++,
        process,
        crashed: crashes,
        takesEffect: !crashes || dice.chance(0.5),
        result: undefined,
      });
    } else if (one.result === undefined && one.takesEffect && dice.chance(0.7)) {
      one.result = object.apply(one.call);
      if (one.result === undefined && !one.crashed && dice.chance(wrong)) {
        one.result = object.anyAnswer(one.call);
      }
    } else if (one.crashed) {
      finished.push(toOperation(one, undefined, Infinity));
      swapRemove(open, choice);
      idle.push(one.process + processes);
      if (one.takesEffect && one.result === undefined) lingering.push(one);
    } else if (one.result !== undefined) {
      const result = dice.chance(wrong) ? object.anyAnswer(one.call, one.result) : one.result;
      finished.push(toOperation(one, result, position++));
      swapRemove(open, choice);
      idle.push(one.process);
    }
    if (lingering.length > 0 && dice.chance(0.1)) {
      const late = swapRemove(lingering, dice.below(lingering.length));
      object.apply(late.call);
    }
  }
  for (const one of open) finished.push(toOperation(one, undefined, Infinity));
  return finished.sort((a, b) => a.invokedAt - b.invokedAt);
}

/** Removes an element and moves the last one to its place. */
function swapRemove<T>(from: T[], index: number): T {
  const taken = from[index] as T;
  const last = from.pop() as T;
  if (index < from.length) from[index] = last;
  return taken;
}

function toOperation(
  { call, invokedAt, process }: Open,
  result: Result | undefined,
  completedAt: number,
): Operation {
  // Two literals, because an object spread would take longer than the rest of the generation.
  return result === undefined
    ? { id: invokedAt, process, call, invokedAt, completedAt }
    : { id: invokedAt, process, call, invokedAt, completedAt, result };
}
