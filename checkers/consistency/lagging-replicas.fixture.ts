// A long history of registers whose replicas apply one log of writes, each at its own pace.

import { History, type NewOp } from '../history/history.ts';
import { randomNumbers } from '../random-numbers.ts';

export interface LaggingReplicas {
  readonly seed: number;
  readonly operations: number;
  /** A write returns once the replica of its client has applied it. */
  readonly isWaiting: boolean;
}

const clients = 5;

export function laggingReplicas({ seed, operations, isWaiting }: LaggingReplicas): History {
  const random = randomNumbers(seed);
  const below = (limit: number): number => Math.floor(random() * limit);
  const log: { readonly key: string; readonly value: number }[] = [];
  /** By client: how much of the log its replica has applied. */
  const applied = Array.from({ length: clients }, () => 0);
  const freeAt = Array.from({ length: clients }, () => 0);
  const events: { readonly at: number; readonly op: Omit<NewOp, 'time'> }[] = [];
  for (let value = 1; value <= operations; value++) {
    const process = freeAt.indexOf(Math.min(...freeAt));
    const invoked = freeAt[process]! + random();
    const completed = invoked + 1 + 5 * random();
    freeAt[process] = completed;
    const call = { process, key: `k${below(3)}` };
    const add = (f: string, [input, output]: readonly [object, object]): void => {
      events.push({ at: invoked, op: { ...call, f, type: 'invoke', ...input } });
      events.push({ at: completed, op: { ...call, f, type: 'ok', ...output } });
    };
    if (random() < 0.5) {
      // Concurrent writes do not always take effect in the order of their invocations.
      const position = Math.max(log.length - below(4), ...applied);
      log.splice(position, 0, { key: call.key, value });
      if (isWaiting) applied[process] = log.length;
      add('write', [{ value }, { value }]);
    } else {
      applied[process] = Math.max(applied[process]!, log.length - below(40));
      const visible = log.slice(0, applied[process]);
      add('read', [{}, { value: visible.findLast(({ key }) => key === call.key)?.value ?? 0 }]);
    }
  }
  events.sort((a, b) => a.at - b.at);
  return History.of(events.map(({ op }, time): NewOp => ({ ...op, time })));
}
