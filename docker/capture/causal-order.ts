// Orders the steps of all nodes where their times are only lower bounds.
//
// As with Lamport's clocks, each node's steps keep their order, and an arrival waits for its departure. A step that has waited takes
// that departure's time, which is still a lower bound. No node then appears to act on a packet that it has not received.

import type { NodeName } from '../../harness/api/node.ts';
import { nanosPerSecond } from '../../harness/core/time/clock.ts';

/** A packet crosses the bridge in microseconds, or not at all. The rest allows for a stalled machine. */
const maxTransitNanos = 5 * nanosPerSecond;
/** A lower bound can be early by the time between two checkpoints, so departures are remembered for much longer. */
const maxAgeNanos = 60 * nanosPerSecond;

/** A packet's key is the same at its sender and its receiver. */
export interface Step {
  readonly node: NodeName;
  readonly time: number;
  /** One key for each receiver. */
  readonly sends?: readonly string[];
  readonly receives?: string;
  /** Present if `time` is only a lower bound. The step had happened by about then. */
  readonly countedAt?: number;
}

export class CausalOrder<T extends Step> {
  /** By key, oldest first. */
  readonly #inTransit = new Map<string, { readonly since: number; count: number }>();
  /** By node: an arrival whose departure is still to come, and the steps behind it. */
  readonly #waiting = new Map<NodeName, T[]>();
  /** Withheld while any step waits, so that nothing is missing before a gap. */
  readonly #ordered: T[] = [];
  /** All steps before this time have been returned. Infinity if none is withheld. */
  withheldSince = Infinity;

  /** Takes the steps in order of time, and returns those whose place has become certain. */
  add(step: T): readonly T[] {
    const queue = this.#waiting.get(step.node) ?? [];
    queue.push(step);
    this.#waiting.set(step.node, queue);
    this.#release(step.time);
    if (this.#waiting.size > 0) {
      this.withheldSince = Math.min(this.withheldSince, step.time);
      return [];
    }
    this.withheldSince = Infinity;
    this.#forgetLostPackets(step.time);
    return this.#ordered.splice(0);
  }

  /** Whether an arrival waits in vain, given that all steps before `time` have been added. */
  isStuckAt(time: number): boolean {
    return [...this.#waiting.values()].some(([first]) => time > (first?.countedAt ?? time) + maxTransitNanos);
  }

  #release(time: number): void {
    for (let step = this.#takeReady(); step !== undefined; step = this.#takeReady()) {
      for (const key of step.sends ?? []) this.#count(key, 1, time);
      if (step.receives !== undefined) this.#count(step.receives, -1, time);
      this.#ordered.push(step.time === time ? step : { ...step, time });
    }
  }

  #takeReady(): T | undefined {
    for (const [node, queue] of this.#waiting) {
      const { receives, countedAt } = queue[0] as T;
      if (countedAt !== undefined && receives !== undefined && !this.#inTransit.has(receives)) continue;
      if (queue.length === 1) this.#waiting.delete(node);
      return queue.shift();
    }
    return undefined;
  }

  #count(key: string, change: number, time: number): void {
    const copies = this.#inTransit.get(key) ?? { since: time, count: 0 };
    copies.count += change;
    if (copies.count > 0) this.#inTransit.set(key, copies);
    else this.#inTransit.delete(key);
  }

  #forgetLostPackets(time: number): void {
    for (const [key, { since }] of this.#inTransit) {
      if (time - since < maxAgeNanos) return;
      this.#inTransit.delete(key);
    }
  }
}
