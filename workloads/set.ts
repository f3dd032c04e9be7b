// Adds new elements to sets and reads whole sets. A few threads share each set for a while, then continue with the next one. At
// the end all sets are read again, so that an element that a failover lost is noticed.

import type { Call } from '../checkers/history/operation.ts';
import { type OpGenerator, pipe } from '../harness/run/generator/generator.ts';
import { concurrentKeys } from '../harness/run/generator/keys.ts';
import { limit, phases } from '../harness/run/generator/order.ts';
import { mix } from '../harness/run/generator/parallel.ts';
import { fromFunction, repeat, sequence } from '../harness/run/generator/sources.ts';
import { sleep } from '../harness/run/generator/timing.ts';
import type { WorkloadParts, WorkloadSize } from './registry.ts';

const read = { f: 'read' };
/** A replica that serves reads from its own state may lag. Anything still missing after this long is lost. */
const catchUpMs = 1_000;

export function setWorkload({ nodes, concurrency, opsPerKey, stream }: WorkloadSize): WorkloadParts {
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
    finalGenerator: onUsedKeys(read),
    finalSeesAll: true,
    checker: { checker: 'set', model: 'set' },
    required: ['add', 'read'],
    progressCalls: ['add'],
  };
}

/** Makes the call on every key that was used, twice. Needs the events of the earlier phases. */
function onUsedKeys(call: Call, keys: readonly string[] = []): OpGenerator {
  const calls = sequence(keys.map((key) => ({ ...call, key })));
  const self: OpGenerator = {
    next: (context) => phases(calls, sleep(catchUpMs), calls).next(context),
    update: (_, { key }) =>
      key === undefined || keys.lastIndexOf(key) >= 0 ? self : onUsedKeys(call, [...keys, key]),
  };
  return self;
}
