// The checkers of the workloads agree with brute force over independent specifications, on correct and on mutated histories.

import { expect, it } from 'vitest';
import { budget } from '../../checker.ts';
import type { Json } from '../../json.ts';
import { randomNumbers } from '../../random-numbers.ts';
import { builtInChecker, type ObjectChecker } from '../../registry.ts';
import {
  generate,
  historyOf,
  mutate,
  type Random,
  type Recorded,
  rejected,
  type Store,
} from './small-histories.fixture.ts';
import * as specifications from './specifications.fixture.ts';

const seeds = process.env['FAULTLINE_LONG'] === '1' ? 5_000 : 100;
const mutationsPerSeed = 8;

/** Unique values, as in the workloads, or often the same few, as in recorded histories. */
function values(random: Random): () => number {
  const areUnique = random(2) === 0;
  let last = 0;
  return () => (areUnique ? ++last : 1 + random(2));
}

function setStore(random: Random): Store {
  const [elements, value] = [new Set<Json>(), values(random)];
  return {
    nextCall: () => (random(2) === 0 ? { f: 'add', value: value() } : { f: 'read' }),
    apply: ({ f, value = null }) => (f === 'read' ? [...elements] : void elements.add(value)),
    finalCalls: [{ f: 'read' }],
  };
}

function queueStore(random: Random): Store {
  const elements: Json[] = [];
  const value = values(random);
  return {
    nextCall: () => (random(2) === 0 ? { f: 'enqueue', value: value() } : { f: 'dequeue' }),
    apply: ({ f, value = null }) => (f === 'dequeue' ? elements.shift() : void elements.push(value)),
    finalCalls: [{ f: 'dequeue' }, { f: 'dequeue' }],
  };
}

function counterStore(random: Random): Store {
  let count = 0;
  return {
    nextCall: () => (random(2) === 0 ? { f: 'add', value: random(7) - 2 } : { f: 'read' }),
    apply: ({ f, value }) => (f === 'read' ? count : void (count += Number(value))),
    finalCalls: [{ f: 'read' }],
  };
}

function idStore(): Store {
  let last = 0;
  return { nextCall: () => ({ f: 'generate' }), apply: () => ++last };
}

function fencingStore(random: Random): Store {
  let [issued, accepted] = [1, 0];
  return {
    nextCall: () => (random(2) === 0 ? { f: 'acquire' } : { f: 'put', value: issued - random(2) }),
    apply({ f, value }) {
      if (f === 'acquire') return ++issued;
      return Number(value) < accepted ? rejected : void (accepted = Number(value));
    },
  };
}

function bankStore(random: Random): Store {
  const balances: [number, number, number] = [4, 0, 1];
  const transfer = (from: number) => ({ from, to: (from + 1 + random(2)) % 3, amount: 1 + random(2) });
  return {
    firstCalls: [{ f: 'open', value: Object.fromEntries(balances.entries()) }, { f: 'read' }],
    nextCall: () => (random(2) === 0 ? { f: 'transfer', value: transfer(random(3)) } : { f: 'read' }),
    apply({ f, value }) {
      if (f !== 'transfer') return f === 'read' ? Object.fromEntries(balances.entries()) : undefined;
      const { from, to, amount } = value as { from: 0 | 1 | 2; to: 0 | 1 | 2; amount: number };
      if (balances[from] < amount) return rejected;
      balances[from] -= amount;
      balances[to] += amount;
      return undefined;
    },
    finalCalls: [{ f: 'read' }],
  };
}

function logStore(random: Random): Store {
  const records: [number, Json][] = [];
  let last = 0;
  return {
    // Far apart, so that a mutation does not make two values equal.
    nextCall: () =>
      random(2) === 0 ? { f: 'send', value: (last += 10) } : { f: 'poll', value: random(records.length + 1) },
    apply: ({ f, value = null }) =>
      f === 'poll' ? records.slice(Number(value)) : records.push([records.length, value]) - 1,
    finalCalls: [{ f: 'poll', value: 0 }],
  };
}

const text = (history: readonly Recorded[]): string =>
  history
    .toSorted((a, b) => a.start - b.start)
    .map(
      ({ process, call, outcome, result, start, end }) =>
        `${start}–${end} p${process} ${JSON.stringify(call)} ${outcome} ${JSON.stringify(result)}`,
    )
    .join('\n');

it.each<[keyof typeof specifications, ObjectChecker, (random: Random) => Store]>([
  ['set', { checker: 'set', model: 'set' }, setStore],
  ['setElements', { checker: 'set' }, setStore],
  ['queue', { checker: 'queue' }, queueStore],
  ['counter', { checker: 'counter', model: 'counter' }, counterStore],
  ['ids', { checker: 'ids' }, idStore],
  ['fencing', { checker: 'fencing' }, fencingStore],
  ['bank', { checker: 'bank' }, bankStore],
  ['log', { checker: 'log' }, logStore],
])('%s: a history is invalid exactly if the specification rejects it', async (name, spec, storeOf) => {
  const checker = builtInChecker(spec, { threads: 0 });
  const accepts = { ...specifications }[name];
  const counts = { valid: 0, invalid: 0, unknown: 0 };
  for (let seed = 1; seed <= seeds; seed++) {
    const next = randomNumbers(seed);
    const random: Random = (bound) => Math.floor(next() * bound);
    const correct = generate(storeOf(random), 3 + random(4), random);
    expect(accepts(correct), `seed ${seed}\n${text(correct)}`).toBe(true);
    for (const history of [
      correct,
      ...Array.from({ length: mutationsPerSeed }, () => mutate(correct, random)),
    ]) {
      const { validity, summary } = await checker.check(historyOf(history), budget({}));
      if ((validity === 'invalid') === accepts(history))
        expect.fail(`seed ${seed}: ${validity}: ${summary}\n${text(history)}`);
      counts[validity]++;
    }
  }
  // A history is unknown if it has nothing to check, such as no write that a read followed.
  expect(counts.unknown).toBeLessThan(counts.valid);
  expect(counts.invalid).toBeGreaterThan(seeds / 3);
});
