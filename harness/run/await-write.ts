// The entry `await-write` of --fault-calls: holds back the calls after it until the store has got over the calls before it.

import type { Op, Process } from '../../checkers/history/operation.ts';
import { isRead } from '../../checkers/history/reads.ts';
import type { NodeName } from '../core/environment.ts';
import { nanosPerMs } from '../core/time/clock.ts';
import { pending, type Wrapper, wrapper } from './generator/generator.ts';

/** It never reaches the nemesis or the history. */
export const awaitWriteCall = 'await-write';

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

/** Wraps the nemesis's script, and needs the events of all threads. `writes` are the functions that may change the store. */
export function awaitingWrites(writes: readonly string[], maxMs: number): Wrapper {
  return wrapper<State>(
    { cutOff: [] },
    {
      next(self, context) {
        const next = self.inner.next(context);
        if (next.kind !== 'op' || next.op.call.f !== awaitWriteCall) return self.pass(next);
        const { cutOff, wait = { deadline: context.time + maxMs * nanosPerMs, writers: [] } } = self.state;
        return context.time >= wait.deadline
          ? self.around(next.rest, { cutOff }).next(context)
          : pending(self.around(self.inner, { cutOff, wait }), wait.deadline);
      },
      update: (self, context, event) =>
        self.around(self.inner.update(context, event), stateAfter(self.state, event, writes)),
    },
  );
}

function stateAfter(state: State, op: Op, writes: readonly string[]): State {
  const { cutOff, wait } = state;
  if (op.process === 'nemesis') return { ...state, cutOff: cutOffBy(op) };
  if (wait === undefined) return state;
  const others = wait.writers.filter((process) => process !== op.process);
  if (op.type === 'invoke') {
    const isWrite = writes.includes(op.f) && !isRead(op, []);
    return { cutOff, wait: { ...wait, writers: isWrite ? [...others, op.process] : others } };
  }
  const isOver = op.type === 'ok' && wait.writers.includes(op.process) && !cutOff.includes(op.node ?? '');
  return { cutOff, wait: { deadline: isOver ? op.time : wait.deadline, writers: others } };
}

/** With roles, a partition names its minority. Otherwise those are the nodes that hear the fewest others. */
function cutOffBy({ value }: Op): readonly NodeName[] {
  const { grudge = {}, minority } = Object(Object(value).evidence) as {
    readonly grudge?: Readonly<Record<NodeName, readonly NodeName[]>>;
    readonly minority?: readonly NodeName[];
  };
  const fewest = Math.min(...Object.values(grudge).map(({ length }) => length));
  return minority ?? Object.entries(grudge).flatMap(([node, { length }]) => (length > fewest ? node : []));
}
