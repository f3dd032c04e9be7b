// The entry `await-write` of a script of faults: holds back the calls after it until the store has got over the calls before it.

import { cutOffNodes } from '../../checkers/faults/connectivity.ts';
import { evidenceIn } from '../../checkers/faults/fault-record.ts';
import type { Op, Process } from '../../checkers/history/operation.ts';
import { isRead } from '../../checkers/history/reads.ts';
import type { NodeName } from '../core/environment.ts';
import { nanosPerMs } from '../core/time/clock.ts';
import {
  endsLargeWrite,
  isFinished,
  type SizeSearch,
  searchAfter,
} from '../facts/large-values/size-search.ts';
import { burstCall } from '../facts/storm-conditions.ts';
import { pending, type Wrapper, wrapper } from '../generator/generator.ts';

/** It never reaches the nemesis or the history. A number as its value is its own timeout, in milliseconds. */
export const awaitWriteCall = 'await-write';

/** A wait for a healthy majority outlasts the recovery timeout, so that a store which needs longer is seen to. */
export function majorityWaitMs(recoveryTimeoutMs: number): number {
  return recoveryTimeoutMs + 5_000;
}

export interface WaitOptions {
  readonly nodes: readonly NodeName[];
  /** The functions that may change the store. */
  readonly writes: readonly string[];
  readonly timeoutMs: number;
  /** With it, a wait also lasts until the large values are written, and each of them restarts its timeout. */
  readonly sizeSearch?: SizeSearch | undefined;
}

interface Wait {
  readonly timeoutNanos: number;
  readonly deadline: number;
  /** The processes with a write that began during the wait. */
  readonly writers: readonly Process[];
}

interface State {
  /** The nodes that the last fault call has cut off. They may still acknowledge writes, which is no failover. */
  readonly cutOff: readonly NodeName[];
  readonly wait?: Wait | undefined;
  readonly sizeSearch: SizeSearch | undefined;
}

/** The wait of a script. It needs all events of the run. */
export class WriteWait {
  readonly #options: WaitOptions;
  #state: State;

  constructor(options: WaitOptions) {
    this.#options = options;
    this.#state = { cutOff: [], sizeSearch: options.sizeSearch };
  }

  /** When the latest wait ends, or has ended. */
  get deadline(): number {
    return this.#state.wait?.deadline ?? 0;
  }

  begin(time: number, timeoutMs = this.#options.timeoutMs): void {
    this.#state = { ...this.#state, wait: waitFrom(time, timeoutMs) };
  }

  observe(op: Op): void {
    this.#state = stateAfter(this.#state, op, this.#options);
  }
}

function waitFrom(time: number, timeoutMs: number): Wait {
  const timeoutNanos = timeoutMs * nanosPerMs;
  return { timeoutNanos, deadline: time + timeoutNanos, writers: [] };
}

/** The wait of a fault's own generator, such as a storm's. Wraps the nemesis's calls, and needs the events of all threads. */
export function awaitingWrites(options: WaitOptions): Wrapper {
  return wrapper<State>(
    { cutOff: [], sizeSearch: options.sizeSearch },
    {
      next(self, context) {
        const next = self.inner.next(context);
        if (next.kind !== 'op' || next.op.call.f !== awaitWriteCall) return self.pass(next);
        const { value } = next.op.call;
        const timeoutMs = typeof value === 'number' ? value : options.timeoutMs;
        const { wait = waitFrom(context.time, timeoutMs) } = self.state;
        return context.time >= wait.deadline
          ? self.around(next.rest, { ...self.state, wait: undefined }).next(context)
          : pending(self.around(next.kept ?? self.inner, { ...self.state, wait }), wait.deadline);
      },
      track: (state, event) => stateAfter(state, event, options),
    },
  );
}

function stateAfter(state: State, op: Op, { nodes, writes }: WaitOptions): State {
  if (op.process === 'nemesis') return isAside(op) ? state : { ...state, cutOff: cutOffBy(op, nodes) };
  const updated = { ...state, sizeSearch: state.sizeSearch && searchAfter(state.sizeSearch, op) };
  return { ...updated, wait: state.wait && waitAfter(state.wait, op, updated, writes) };
}

function waitAfter(wait: Wait, op: Op, { cutOff, sizeSearch }: State, writes: readonly string[]): Wait {
  const others = wait.writers.filter((process) => process !== op.process);
  if (op.type === 'invoke') {
    const isWrite = writes.includes(op.f) && !isRead(op, []);
    return { ...wait, writers: isWrite ? [...others, op.process] : others };
  }
  if (sizeSearch !== undefined && !isFinished(sizeSearch)) {
    const deadline = endsLargeWrite(op) ? op.time + wait.timeoutNanos : wait.deadline;
    return { ...wait, deadline, writers: others };
  }
  const isOver = op.type === 'ok' && wait.writers.includes(op.process) && !cutOff.includes(op.node ?? '');
  return { ...wait, deadline: isOver ? op.time : wait.deadline, writers: others };
}

/** A skew or a burst during a partition neither ends it, nor begins another wait. */
export function isAside({ f }: Op): boolean {
  return f === 'bump-clock' || f === 'reset-clock' || f === burstCall;
}

/** If no side has a majority, as with two nodes, a write on any of them counts. */
export function cutOffBy({ value }: Op, nodes: readonly NodeName[]): readonly NodeName[] {
  const cutOff = cutOffNodes(evidenceIn(value), nodes);
  return cutOff.length < nodes.length ? cutOff : [];
}
