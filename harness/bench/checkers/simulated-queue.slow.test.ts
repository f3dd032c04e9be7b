// Checks the simulated queues with the general search, which does not depend on queues, and with the search for violation
// patterns.

import { expect, it } from 'vitest';
import { budget } from '../../../checkers/checker.ts';
import { check } from '../../../checkers/linearizability/check.ts';
import { generalSearch } from '../../../checkers/linearizability/search/general-search.ts';
import { subhistoryOf } from '../../../checkers/linearizability/subhistory.ts';
import { queue } from '../../../checkers/objects/queue/queue-model.ts';
import { type QueueShape, simulatedQueue } from './simulated-queue.ts';

const firstSeed = Number(process.env['FAULTLINE_TEST_SEED'] ?? 1);
const limits = budget({});

const small: QueueShape[] = [
  { operations: 12, clients: 2 },
  { operations: 30, clients: 3 },
  { operations: 20, clients: 4, crashed: 0.1 },
  { operations: 40, clients: 2, crashed: 0.05 },
];

it.each(small)('the general search finds small histories linearizable: %o', (shape) => {
  let decided = 0;
  for (let seed = firstSeed; seed < firstSeed + 50; seed++) {
    const operations = simulatedQueue(seed, shape).operations();
    expect(operations, `seed ${seed}`).toHaveLength(shape.operations);
    const { validity } = generalSearch.decide(subhistoryOf(queue(), operations), {
      budget: limits,
      configurations: 100_000,
    });
    expect(validity, `seed ${seed}`).not.toBe('invalid');
    if (validity === 'valid') decided++;
  }
  expect(decided).toBeGreaterThan(45);
});

it('the general search finds two exchanged results near the end', () => {
  let invalid = 0;
  for (let seed = firstSeed; seed < firstSeed + 30; seed++) {
    const history = simulatedQueue(seed, { operations: 120, clients: 2, swapped: true });
    const operations = history.operations();
    const { validity } = generalSearch.decide(subhistoryOf(queue(), operations), {
      budget: limits,
      configurations: 300_000,
    });
    if (validity === 'invalid') invalid++;
  }
  expect(invalid).toBeGreaterThan(25);
});

it('has the requested numbers of clients and crashed enqueues', async () => {
  const shape = { operations: 5_000, clients: 20, crashed: 0.1 };
  for (let seed = firstSeed; seed < firstSeed + 5; seed++) {
    const history = simulatedQueue(seed, shape);
    const result = await check(history, queue(), limits);
    expect(result.validity, `seed ${seed}`).toBe('valid');
    expect(result.details).toMatchObject({ algorithm: 'unique-queue' });
    const calls = [...history].filter(({ type }) => type === 'invoke');
    const enqueues = calls.filter(({ f }) => f === 'enqueue');
    expect(Math.abs(enqueues.length / calls.length - 0.5)).toBeLessThan(0.05);
    const crashed = enqueues.filter(({ index }) => history.type(history.partner(index)) === 'info');
    expect(Math.abs(crashed.length / enqueues.length - shape.crashed)).toBeLessThan(0.03);
    let open = 0;
    let most = 0;
    for (const { type } of history) most = Math.max(most, (open += type === 'invoke' ? 1 : -1));
    expect(most).toBe(shape.clients);
  }
});

it('a seed always gives the same history', () => {
  const shape = { operations: 200, clients: 3, crashed: 0.1 };
  expect([...simulatedQueue(3, shape)]).toEqual([...simulatedQueue(3, shape)]);
  expect([...simulatedQueue(3, shape)]).not.toEqual([...simulatedQueue(4, shape)]);
});
