// The steps that a script has asked for and that have not begun, and which of them is next.

import type { Op } from '../../../checkers/history/operation.ts';
import type { NodeName } from '../../core/environment.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import type { Context, Thread } from '../../generator/generator.ts';
import type { MarkedCall } from '../../generator/marks.ts';
import type { Step } from '../../scenario/script.ts';

interface Waiting {
  readonly step: Step;
  readonly time: number;
  readonly onEnd: (completion: Op) => void;
}

export class StepQueue {
  readonly #clients: readonly NodeName[];
  /** By thread or node. A node's name has a prefix, since it could be `nemesis`. */
  readonly #lanes = new Map<Thread | `at ${NodeName}`, Waiting[]>();

  /** `clients` has the node of each thread. */
  constructor(clients: readonly NodeName[]) {
    this.#clients = clients;
  }

  get isEmpty(): boolean {
    return this.#lanes.values().every((lane) => lane.length === 0);
  }

  add(step: Step, onEnd: Waiting['onEnd']): void {
    const { on, atMs = 0 } = step;
    const lane = this.#lanes.getOrInsert(typeof on === 'object' ? `at ${on.node}` : on, []);
    lane.push({ step, time: Math.round(atMs * nanosPerMs), onEnd });
  }

  clear(): void {
    this.#lanes.clear();
  }

  /** The earliest step that has a free thread. It stays in the queue until the interpreter begins it. */
  next({ time, threads, free }: Context): MarkedCall | undefined {
    let first: { thread: Thread; lane: Waiting[]; head: Waiting } | undefined;
    // Not in the order of `free`, which is random: simultaneous steps begin in the order of their threads.
    for (const thread of threads.filter((each) => free.includes(each))) {
      for (const lane of this.#lanesOf(thread)) {
        const [head] = lane;
        if (head !== undefined && (first === undefined || head.time < first.head.time))
          first = { thread, lane, head };
      }
    }
    if (first === undefined) return undefined;
    const { thread, lane, head } = first;
    const { on, call, place } = head.step;
    const step = { place, begin: () => lane.shift(), end: head.onEnd };
    return { time: Math.max(head.time, time), thread, call, isDirect: typeof on === 'object', step };
  }

  #lanesOf(thread: Thread): readonly Waiting[][] {
    const ofNode = thread === 'nemesis' ? undefined : this.#lanes.get(`at ${this.#clients[thread]}`);
    return [this.#lanes.get(thread), ofNode].filter((lane) => lane !== undefined);
  }
}
