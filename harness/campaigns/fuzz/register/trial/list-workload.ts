// Append-only lists with unique values. An append that is lost or executed twice is visible in every later read, whereas the next
// write to a register would hide it. Some clients only read.

import { linearizable } from '../../../../../checkers/linearizability/linearizable.ts';
import { list } from '../../../../../checkers/objects/list/list-model.ts';
import { Stream } from '../../../../core/random.ts';
import { processLimit } from '../../../../generator/feedback.ts';
import { pipe } from '../../../../generator/generator.ts';
import { concurrentKeys } from '../../../../generator/keys.ts';
import { limit } from '../../../../generator/order.ts';
import { fromFunction, repeat } from '../../../../generator/sources.ts';
import { reserve } from '../../../../generator/threads.ts';
import type { Workload } from '../../../../generator/workload.ts';
import type { Trial } from './trial.ts';

const processesPerKey = 20;

export function listWorkload({ nodes, concurrency, opsPerKey, seed }: Trial): Workload {
  const appends = () => fromFunction((n) => ({ f: 'append', value: n + 1 }));
  return {
    name: 'list',
    generator: concurrentKeys({
      keys: (n) => `list-${n + 1}`,
      threadsPerKey: concurrency,
      stream: Stream.of(seed).fork('workload'),
      plan: () =>
        pipe(
          reserve([[nodes, repeat({ f: 'read' })]], appends()),
          limit(opsPerKey),
          processLimit(processesPerKey),
        ),
    }),
    checker: linearizable({ model: list() }),
    required: ['read', 'append'],
    model: 'list',
  };
}
