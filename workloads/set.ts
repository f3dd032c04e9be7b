// Adds new elements to sets and reads whole sets. A few threads share each set for a while, then continue with the next one. At
// the end all sets are read again, so that an element that a failover lost is noticed.

import type { Call } from '../checkers/history/operation.ts';
import { type OpGenerator, pipe, type Wrapper } from '../harness/run/generator/generator.ts';
import { concurrentKeys } from '../harness/run/generator/keys.ts';
import { limit, phases } from '../harness/run/generator/order.ts';
import { mix } from '../harness/run/generator/parallel.ts';
import { fromFunction, repeat, sequence } from '../harness/run/generator/sources.ts';
import { eachThread, onThreads } from '../harness/run/generator/threads.ts';
import { sleep } from '../harness/run/generator/timing.ts';
import type { WorkloadParts, WorkloadSize } from './registry.ts';

const read = { f: 'read' };
/** A replica that serves reads from its own state may lag. Anything still missing after this long is lost. */
const catchUpMs = 1_000;

export function setWorkload({
  nodes,
  concurrency,
  opsPerKey,
  stream,
  isEventual,
}: WorkloadSize): WorkloadParts {
  const onEachNode: Wrapper = (calls) =>
    pipe(
      eachThread(calls),
      onThreads((thread) => thread !== 'nemesis' && thread < nodes),
    );
  return {
    calls: ['add', 'read'],
    generator: concurrentKeys({
      keys: (n) => `s${n + 1}`,
      threadsPerKey: concurrency % nodes === 0 ? nodes : concurrency,
      stream,
      plan: (_key, random) => {
        const adds = fromFunction((n) => ({ f: 'add', value: n + 1 }));
        return pipe(mix(random, adds, repeat(read)), limit(opsPerKey));
      },
    }),
    finalGenerator: onUsedKeys(read, isEventual === true ? onEachNode : (calls) => calls),
    finalSeesAll: true,
    checker: { checker: 'set', model: 'set' },
    required: ['add', 'read'],
    progressCalls: ['add'],
  };
}

/** Makes the call on every key that was used, twice; `spread` assigns the second round to threads. Needs the events of the earlier phases. */
function onUsedKeys(call: Call, spread: Wrapper, keys: readonly string[] = []): OpGenerator {
  const calls = sequence(keys.map((key) => ({ ...call, key })));
  const self: OpGenerator = {
    next: (context) => phases(calls, sleep(catchUpMs), spread(calls)).next(context),
    update: (_, { key }) =>
      key === undefined || keys.lastIndexOf(key) >= 0 ? self : onUsedKeys(call, spread, [...keys, key]),
  };
  return self;
}
