// Adds new elements to sets and reads whole sets. A few threads share each set for a while, then continue with the next one. At
// the end all sets are read again, so that an element that a failover lost is noticed.

import type { Call } from '../checkers/history/operation.ts';
import { type OpGenerator, pipe } from '../harness/run/generator/generator.ts';
import { concurrentKeys } from '../harness/run/generator/keys.ts';
import { limit, phases } from '../harness/run/generator/order.ts';
import { mix } from '../harness/run/generator/parallel.ts';
import { fromFunction, fromState, repeat } from '../harness/run/generator/sources.ts';
import { sleep } from '../harness/run/generator/timing.ts';
import type { WorkloadParts, WorkloadSize } from './registry.ts';

const read = { f: 'read' };
/** A replica that answers from its own state may not have the latest elements yet; after this time, what is missing is lost. */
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
    finalGenerator: phases(onAllKeys('s', read), sleep(catchUpMs), onAllKeys('s', read)),
    checker: { checker: 'set', model: 'set' },
    required: ['add', 'read'],
    progressCalls: ['add'],
  };
}

const maxKeys = 10_000;

/** Makes the call once on each key `PREFIX1`, `PREFIX2` …, until a reply shows a key that was never used. */
export function onAllKeys(prefix: string, call: Call): OpGenerator {
  return fromState(1, {
    next: (n) => (n > maxKeys ? undefined : { call: { ...call, key: `${prefix}${n}` }, after: n + 1 }),
    update(n, { type, f, value = null }) {
      const isUnused = value === null || (Array.isArray(value) && value.length === 0);
      return type === 'ok' && f === call.f && isUnused ? Infinity : n;
    },
  });
}
