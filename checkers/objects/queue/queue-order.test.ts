// Long histories of queues with unique values. The tests in differential/ compare small ones with every order.

import { expect, it } from 'vitest';
import { budget } from '../../checker.ts';
import type { Operation } from '../../history/operation.ts';
import { decideKey } from '../../linearizability/portfolio.ts';
import { shrink } from '../../linearizability/shrink/shrink.ts';
import { subhistoryOf } from '../../linearizability/subhistory.ts';
import { sampleSize } from '../../sample-size.fixture.ts';
import { queue } from './queue-model.ts';
import { uniqueQueue } from './queue-order.ts';
import { simulatedQueue } from './random-queue.fixture.ts';

const unlimited = budget({});
const firstSeed = Number(process.env['FAULTLINE_TEST_SEED'] ?? 50_000_000);
const model = queue();

it('an order is found for long simulated histories, and none after two results were exchanged', () => {
  for (let seed = firstSeed; seed < firstSeed + sampleSize(10, 30); seed++) {
    const shape = { operations: 2_000, processes: 1 + (seed % 30), puts: 0.5, crashed: (seed % 3) * 0.02 };
    const operations = simulatedQueue(seed, shape);
    expect(decideKey(subhistoryOf(model, operations), { budget: unlimited }), `seed ${seed}`).toMatchObject({
      algorithm: 'unique-queue',
      decision: { validity: 'valid' },
    });
    const takes = operations.filter(({ result }) => result?.value !== undefined);
    const [a, b] = [takes[5], takes[takes.length - 5]] as [Operation, Operation];
    const exchanged = subhistoryOf(
      model,
      operations.map((operation): Operation => {
        if (operation === a) return { ...a, result: b.result ?? {} };
        return operation === b ? { ...b, result: a.result ?? {} } : operation;
      }),
    );
    const { decision } = decideKey(exchanged, { budget: unlimited });
    if (decision.validity !== 'invalid') throw new Error(`seed ${seed}: ${decision.validity}`);
    // The value was returned long before it was enqueued.
    const { culprit, operations: few } = shrink(exchanged, decision, unlimited);
    expect(culprit.id, `seed ${seed}`).toBe(a.id);
    expect(few.length, `seed ${seed}`).toBeLessThanOrEqual(4);
  }
});

it('applies to queues that are empty at first, with unique values', () => {
  const operation = (id: number, call: Operation['call'], result?: Operation['result']): Operation => ({
    id,
    process: id,
    call,
    ...(result === undefined ? {} : { result }),
    invokedAt: id * 2,
    completedAt: result === undefined ? Infinity : id * 2 + 1,
  });
  const put = (id: number, value: string): Operation => operation(id, { f: 'enqueue', value }, {});
  const applies = (...operations: Operation[]): boolean =>
    uniqueQueue.applies(subhistoryOf(model, operations));
  expect(applies(put(0, 'a'), put(1, 'b'))).toBe(true);
  expect(applies(put(0, 'a'), put(1, 'a'))).toBe(false);
  expect(applies(put(0, 'a'), operation(1, { f: 'enqueue', value: 'a' }))).toBe(false);
  expect(applies(operation(0, { f: 'dequeue' }, { mismatch: true }))).toBe(false);
  expect(uniqueQueue.applies(subhistoryOf(queue(['x']), [put(0, 'a')]))).toBe(false);
});
