// The operations after all faults have ended. First, each client at a node of the core writes, and reads, until it gets a reply. Then
// every key of the run is read at every node of the core, because a diverged replica is visible only in reads at that node.
// Then the leadership ends once more while no client writes, and each client reads and writes again. A client without a reply
// at the end counts as a liveness failure.

import { untilOk } from '../../../../generator/feedback.ts';
import type { OpGenerator } from '../../../../generator/generator.ts';
import { pipe } from '../../../../generator/generator.ts';
import { phases } from '../../../../generator/order.ts';
import { fromFunction, repeat, sequence } from '../../../../generator/sources.ts';
import { eachThread, onThreads } from '../../../../generator/threads.ts';
import { delay, timeLimit } from '../../../../generator/timing.ts';

/** Simulated time for the whole phase: the longest time in which a healthy core may serve all clients. */
export const lastPhaseMs = 20_000;

/**
 * Limit for reading every key at every node. With late messages these reads could use up the whole phase, and the later steps
 * have to run too.
 */
const everywhereMs = 4_000;
/** Pause between two calls of a thread. */
const pauseMs = 20;
/** The same, for reads of different keys. */
const shortPauseMs = 2;
const key = 'last';

export interface LastPhase {
  /** The call that changes an object. */
  readonly change: 'write' | 'append';
  /** Number of nodes; thread t uses node t modulo this. */
  readonly nodes: number;
  /** All keys that the run has used. */
  readonly keys: ReadonlySet<string>;
  /** Called when the phase begins. */
  readonly begins: () => void;
  readonly isCore: (thread: number) => boolean;
  /** Ends the current leadership. */
  readonly failOver: () => void;
}

export function lastPhase({ change, nodes, keys, begins, isCore, failOver }: LastPhase): OpGenerator {
  const each = (calls: OpGenerator): OpGenerator => eachThread(pipe(calls, delay(pauseMs), untilOk));
  const reads = (): OpGenerator => each(repeat({ f: 'read', key }));
  const everywhere = (): OpGenerator =>
    pipe(
      eachThread(pipe(sequence(Array.from(keys, (each) => ({ f: 'read', key: each }))), delay(shortPauseMs))),
      timeLimit(everywhereMs),
      onThreads((thread) => thread !== 'nemesis' && thread < nodes),
    );
  const again = (): OpGenerator => {
    failOver();
    return reads();
  };
  const changes = fromFunction((n, { threads: [thread = 0] }) => ({
    f: change,
    key,
    value: `${thread} ${n}`,
  }));
  return begun(() => {
    begins();
    return pipe(
      phases(each(changes), reads(), begun(everywhere), begun(again), each(changes)),
      onThreads((thread) => thread !== 'nemesis' && isCore(thread)),
    );
  });
}

/** Creates the generator at its first use. */
function begun(make: () => OpGenerator): OpGenerator {
  let made: OpGenerator | undefined;
  const plan: OpGenerator = {
    next(context) {
      made ??= make();
      return made.next(context);
    },
    update: (context, event) => made?.update(context, event) ?? plan,
  };
  return plan;
}
