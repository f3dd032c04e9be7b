// Adds new elements to sets and reads whole sets. A few threads share each set for a while, then continue with the next one. At
// the end all sets are read again, so that an element that a failover lost is noticed.

import type { Call, Op } from '../checkers/history/operation.ts';
import type { Json } from '../checkers/json.ts';
import { elementsRead } from '../checkers/objects/set/elements-read.ts';
import { type OpGenerator, pipe, type Wrapper } from '../harness/generator/generator.ts';
import { concurrentKeys } from '../harness/generator/keys.ts';
import { limit, phases } from '../harness/generator/order.ts';
import { mix } from '../harness/generator/parallel.ts';
import { fromFunction, repeat, sequence } from '../harness/generator/sources.ts';
import { eachThread, onThreads } from '../harness/generator/threads.ts';
import { sleep } from '../harness/generator/timing.ts';
import { readsOnEachNode } from './final-reads.ts';
import { furtherRounds } from './further-rounds.ts';
import type { WorkloadParts, WorkloadSize } from './registry.ts';

const read = { f: 'read' };
const readsOf = (keys: readonly Json[]): readonly Call[] =>
  keys.map((key) => ({ ...read, key: key as string }));
/** A replica that serves reads from its own state may lag. */
const catchUpMs = 1_000;

export function setWorkload(size: WorkloadSize): WorkloadParts {
  const { nodes, concurrency, opsPerKey, stream, isEventual, allowsStale, maxDelayMs } = size;
  const onEachNode: Wrapper = (calls) =>
    pipe(
      eachThread(calls),
      onThreads((thread) => thread !== 'nemesis' && thread < nodes),
    );
  const finalReads = onUsedKeys(read, isEventual === true ? onEachNode : (calls) => calls);
  // Replicas must also agree on the adds whose outcome is unknown.
  const untilConverged = furtherRounds({
    needs: ({ type, f }) => type === 'ok' && f === 'add',
    next(reads, adds) {
      const keys = incompleteKeys(reads, adds);
      return keys.length === 0 ? undefined : onEachNode(sequence(readsOf(keys)));
    },
  });
  const ending =
    isEventual === true
      ? { finalGenerator: untilConverged(finalReads) }
      : readsOnEachNode(size, {
          firstRound: finalReads,
          writes: ['add'],
          readsOf,
          isOnce: allowsStale !== true,
        });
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
    finalGenerator: finalReads,
    finalSeesAll: true,
    ...(maxDelayMs !== undefined && ending),
    checker: { checker: 'set', model: 'set' },
    required: ['add', 'read'],
    progressCalls: ['add'],
  };
}

/** The sets whose last read, on any one node, lacks an element that was acknowledged or read. */
function incompleteKeys(reads: readonly Op[], adds: readonly Op[]): readonly string[] {
  const addsByKey = Map.groupBy(adds, ({ key }) => key);
  const readsByKey = Map.groupBy(
    reads.filter(({ type }) => type === 'ok'),
    ({ key = '' }) => key,
  );
  return [...readsByKey].flatMap(([key, its]) => {
    const lastReads = [...new Map(its.map(({ node, value }) => [node, value])).values()];
    const sets = lastReads.map((value) => new Set(elementsRead(value)));
    const added = (addsByKey.get(key) ?? []).map(({ value = null }) => value);
    const owed = [...added, ...sets.flatMap((set) => [...set])];
    return sets.every((set) => owed.every((element) => set.has(element))) ? [] : [key];
  });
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
