// Reads, writes and compare-and-sets on registers, checked per key. Most operations use keys that are soon replaced by fresh
// ones, which keeps checking cheap. Some use a few keys for the whole run, because some corruption is visible only in a long
// history. Each node has a read-only client: a client that also writes would block on its first write at an isolated node and
// never read the node's stale state.

import type { Json } from '../checkers/json.ts';
import { isWriteOnceKey } from '../checkers/objects/register/write-once-keys.ts';
import { processLimit } from '../harness/generator/feedback.ts';
import { type OpGenerator, pipe } from '../harness/generator/generator.ts';
import { concurrentKeys } from '../harness/generator/keys.ts';
import { informed, limit, phases } from '../harness/generator/order.ts';
import { mix } from '../harness/generator/parallel.ts';
import { repeat } from '../harness/generator/sources.ts';
import { reserve } from '../harness/generator/threads.ts';
import { withDeletedKeys } from './deleted-keys.ts';
import { answerOfEachClient } from './final-answers.ts';
import { readsOnEachNode } from './final-reads.ts';
import { casSuccessTimeoutMs, minWritersPerKey, withMixedDeletes } from './mixed-deletes.ts';
import { readingDeletedKeys } from './read-deleted-keys.ts';
import { registerWrites, type ValueMode } from './register-writes.ts';
import type { WorkloadParts, WorkloadSize } from './registry.ts';
import { rereading } from './reread-keys.ts';
import { readingBack, withWriteOnceKeys } from './write-once-keys.ts';

const LONG_LIVED_KEYS = ['long-1', 'long-2'];
/** Operations on rotating keys per operation on a long-lived key. */
const ROTATING_SHARE = 4;
const PROCESSES_PER_KEY = 20;

interface Bounds {
  readonly ops: number;
  readonly processes: number;
  readonly values: ValueMode;
  readonly hasMixedDeletes?: boolean;
}

/**
 * A long-lived key has many retired processes. Its values are unique, so these cost the checker little. It is never deleted, so that
 * its final read shows a loss.
 */
const LONG_LIVED: Bounds = { ops: 5000, processes: 100, values: 'unique' };

const read = { f: 'read' };
const reads = repeat(read);

/** Two threads per node on each key, as in Jepsen, or all threads if they do not divide into such groups. */
function divideThreads({ nodes, concurrency }: WorkloadSize, minWriters: number) {
  const groupSize = 2 * Math.max(nodes, minWriters);
  const threadsPerKey = concurrency % groupSize === 0 ? groupSize : concurrency;
  const readers = Math.min(
    groupSize / 2,
    Math.floor(threadsPerKey / 2),
    Math.max(0, threadsPerKey - minWriters),
  );
  return { threadsPerKey, readers };
}

export function registerWorkload(size: WorkloadSize): WorkloadParts {
  const { nodes, concurrency, opsPerKey, stream, calls } = size;
  // Otherwise a stale read is a violation, whatever later reads return.
  const mayLag = size.allowsStale === true || size.isEventual === true;
  const hasMixedDeletes = !mayLag && size.hasMixedDeletes === true;
  const { threadsPerKey, readers } = divideThreads(size, hasMixedDeletes ? minWritersPerKey : 1);
  const hasCas = calls?.includes('cas') ?? true;
  /** Each key until it is replaced: readers on the first threads, writers on the others. */
  const onKeys = (name: string, keys: (n: number) => string, bounds: Bounds) =>
    concurrentKeys({
      keys,
      threadsPerKey,
      stream: stream.fork(name),
      plan(_key, own) {
        const { ops, processes, values } = bounds;
        const deletes = bounds.hasMixedDeletes === true ? [withMixedDeletes(own.fork('deletes'))] : [];
        const writes = pipe(registerWrites(values, own.fork('writes'), hasCas), ...deletes);
        const plan =
          readers === 0 ? mix(own.fork('mix'), reads, writes) : reserve([[readers, reads]], writes);
        // Up to a tenth less, so that key changes do not coincide with faults.
        const max = Math.max(1, Math.round(ops * (1 - own.fork('limit').draw(0) / 10)));
        return pipe(plan, limit(max), processLimit(processes));
      },
    });
  const rotating: Bounds = {
    ops: opsPerKey,
    processes: PROCESSES_PER_KEY,
    values: size.values,
    hasMixedDeletes,
  };
  const longLived = LONG_LIVED_KEYS.map((key) =>
    onKeys(key, (n) => (n === 0 ? key : `${key}-${n + 1}`), LONG_LIVED),
  );
  const fresh = onKeys('rotating', (n) => `k${n + 1}`, rotating);
  const plan = size.rereadKeys === true ? pipe(fresh, rereading('k', stream.fork('reread'))) : fresh;
  const weight = ROTATING_SHARE * longLived.length;
  const generator = mix(stream.fork('mix'), { weight, plan }, ...longLived);
  const finalReadsOf = (key: string) => answerOfEachClient({ ...read, key });
  const waits = size.maxDelayMs !== undefined && mayLag;
  // Where lost writes are accepted and replicas may lag, nothing would read those keys.
  const canAddKeys = waits || !mayLag;
  const hasWriteOnceKeys = canAddKeys && size.hasWriteOnceKeys === true;
  const finalGenerator = phases(...LONG_LIVED_KEYS.map(finalReadsOf));
  const longLivedRound: OpGenerator = {
    next: (context) => finalGenerator.next(context),
    update: () => longLivedRound,
  };
  const firstRound = hasWriteOnceKeys ? informed(longLivedRound, readingBack(true)) : longLivedRound;
  const readsOf = (keys: readonly Json[]) =>
    [...LONG_LIVED_KEYS.filter((key) => keys.includes(key)), ...keys.filter(isWriteOnceKey)].map((key) => ({
      ...read,
      key,
    }));
  const hasDeletes = !mayLag && size.hasDeletes === true;
  const copies = Math.min(nodes, concurrency);
  const additions = [
    ...(hasWriteOnceKeys ? [withWriteOnceKeys(size.values)] : []),
    ...(hasDeletes ? [withDeletedKeys(size.values, stream.fork('deletes'))] : []),
  ];
  return {
    generator: pipe(generator, ...additions),
    canAddKeys,
    canDelete: !mayLag,
    hasSingleValues: true,
    finalGenerator,
    finalReadsOf,
    readOf: (key) => ({ ...read, key }),
    readBacks: [
      ...(hasWriteOnceKeys && !waits ? [{ reads: readingBack(false) }] : []),
      ...(hasDeletes ? [{ reads: readingDeletedKeys(copies), copies }] : []),
    ],
    ...(waits && readsOnEachNode(size, { firstRound, writes: ['write', 'cas'], readsOf })),
    checker: { checker: 'linearizable', model: 'cas-register' },
    required: ['read', 'write', ...(hasCas ? ['cas'] : [])],
    progressCalls: ['write', 'cas'],
    ...(hasMixedDeletes && { firstSuccessTimeoutMs: casSuccessTimeoutMs }),
  };
}
