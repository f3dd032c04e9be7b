// The model of a FIFO queue.

import type { Call, Result } from '../../history/operation.ts';
import { canonicalJson, type Json, sameValue } from '../../json.ts';
import { sequentialOrder } from '../../linearizability/sequential-order.ts';
import { type Done, illegal, legal, type Model, type Step } from '../../model.ts';
import { type ObjectType, withType } from '../../object-type.ts';
import { explainQueue } from '../explain-taken-values.ts';
import { putsAndTakesOfOneValue } from '../removable-together.ts';
import { allowedCalls, initialArray, isEmpty } from '../unsupported-input.ts';
import { uniqueQueue } from './queue-order.ts';

/** The values, the next one to dequeue first. */
type QueueState = readonly Json[];

const name = 'queue';

/**
 * Calls are `enqueue` (of a value) and `dequeue` (returns the value; no value means that the queue was empty).
 * `initial` is a list of values, the next one to dequeue first.
 */
export function queue(initial?: Json): Model<QueueState> {
  const start = initialArray(name, initial);
  const model: Model<QueueState> = {
    name,
    keyed: true,
    init: () => start,
    step,
    key: canonicalJson,
    describe: canonicalJson,
    isObserver: (call, result) =>
      result !== undefined &&
      (result.mismatch === true || (call.f === 'dequeue' && result.value === undefined)),
    refuses: allowedCalls(name, { enqueue: 'a value', dequeue: undefined }),
  };
  return withType(model, {
    ...queueType(initial),
    makeMutable: () => mutableQueue(start),
    source: { module: import.meta.url, make: queue },
  });
}

export function queueType(initial?: Json): ObjectType {
  return {
    initial,
    monitors: [uniqueQueue, sequentialOrder],
    explain: explainQueue,
    ...(isEmpty(initial) ? { removable: putsAndTakesOfOneValue, hasBacklog: true } : {}),
  };
}

function step(state: QueueState, call: Call, result: Result | undefined): Step<QueueState> {
  if (result?.mismatch === true) return legal(state);
  if (call.f === 'enqueue' && call.value !== undefined) return legal([...state, call.value]);
  const [first] = state;
  if (result !== undefined && !sameValue(first, result.value)) {
    const returned = result.value === undefined ? 'nothing' : canonicalJson(result.value);
    return illegal(() =>
      first === undefined
        ? `it dequeued ${returned} where the queue was empty`
        : `it dequeued ${returned} where ${canonicalJson(first)} was first`,
    );
  }
  return legal(first === undefined ? state : state.slice(1));
}

function mutableQueue(start: QueueState): (operation: Done) => boolean {
  const values = [...start];
  let head = 0;
  return ({ call, result }) => {
    if (result?.mismatch === true) return true;
    if (call.f === 'enqueue' && call.value !== undefined) values.push(call.value);
    else if (result !== undefined && !sameValue(values[head], result.value)) return false;
    else if (head < values.length) head++;
    return true;
  };
}
