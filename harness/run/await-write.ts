// The entry `await-write` of a script of faults: holds back the calls after it until the store has got over the calls before it.

import { cutOffNodes } from '../../checkers/faults/connectivity.ts';
import { evidenceIn } from '../../checkers/faults/fault-record.ts';
import type { Op, Process } from '../../checkers/history/operation.ts';
import { isRead } from '../../checkers/history/reads.ts';
import type { NodeName } from '../core/environment.ts';
import { nanosPerMs } from '../core/time/clock.ts';
import { pending, type Wrapper, wrapper } from './generator/generator.ts';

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
}

interface Wait {
  readonly deadline: number;
  /** The processes with a write that began during the wait. */
  readonly writers: readonly Process[];
}

interface State {
  /** The nodes that the last fault call has cut off. They may still acknowledge writes, which is no failover. */
  readonly cutOff: readonly NodeName[];
  readonly wait?: Wait;
}

/** Wraps the nemesis's script, and needs the events of all threads. */
export function awaitingWrites(options: WaitOptions): Wrapper {
  return wrapper<State>(
    { cutOff: [] },
    {
      next(self, context) {
        const next = self.inner.next(context);
        if (next.kind !== 'op' || next.op.call.f !== awaitWriteCall) return self.pass(next);
        const { value } = next.op.call;
        const timeoutMs = typeof value === 'number' ? value : options.timeoutMs;
        const { cutOff, wait = { deadline: context.time + timeoutMs * nanosPerMs, writers: [] } } =
          self.state;
        return context.time >= wait.deadline
          ? self.around(next.rest, { cutOff }).next(context)
          : pending(self.around(next.kept ?? self.inner, { cutOff, wait }), wait.deadline);
      },
      update: (self, context, event) =>
        self.around(self.inner.update(context, event), stateAfter(self.state, event, options)),
    },
  );
}

function stateAfter(state: State, op: Op, { nodes, writes }: WaitOptions): State {
  const { cutOff, wait } = state;
  if (op.process === 'nemesis') return { ...state, cutOff: cutOffBy(op, nodes) };
  if (wait === undefined) return state;
  const others = wait.writers.filter((process) => process !== op.process);
  if (op.type === 'invoke') {
    const isWrite = writes.includes(op.f) && !isRead(op, []);
    return { cutOff, wait: { ...wait, writers: isWrite ? [...others, op.process] : others } };
  }
  const isOver = op.type === 'ok' && wait.writers.includes(op.process) && !cutOff.includes(op.node ?? '');
  return { cutOff, wait: { deadline: isOver ? op.time : wait.deadline, writers: others } };
}

/** If no side has a majority, as with two nodes, a write on any of them counts. */
export function cutOffBy({ value }: Op, nodes: readonly NodeName[]): readonly NodeName[] {
  const cutOff = cutOffNodes(evidenceIn(value), nodes);
  return cutOff.length < nodes.length ? cutOff : [];
}
