import { describe, expect, it } from 'vitest';
import { budget } from '../checker.ts';
import { stack } from '../objects/stack/stack-model.ts';
import { check } from './check.ts';
import { checkSubhistory } from './check-subhistory.ts';
import { KeyQueue } from './key-queue.ts';
import { type Partition, partition } from './partition.ts';
import { scripted } from './testing/history-script.fixture.ts';
import { inProcess, isCompiled } from './threads/compiled-check.fixture.ts';

/** Concurrent pushes and pops without a legal order. The search has to try all orders of the pushes. */
function hardKey(key: string, process: number, size = 40): string {
  const pushes = Array.from({ length: size }, (_, i) => i);
  const pops = pushes.slice(1);
  return [
    ...pushes.map((i) => `${process + i} invoke ${key}: push ${i % (size - 1)}`),
    ...pushes.map((i) => `${process + i} ok ${key}: push ${i % (size - 1)}`),
    ...pops.map((i) => `${process + i} invoke ${key}: pop`),
    ...pops.map((i) => `${process + i} ok ${key}: pop ${i === size - 1 ? 77 : i}`),
  ].join('\n');
}

/** A key whose violation is found immediately. With many pushes it is larger than the hard keys, which then come first. */
function badKey(pushes: number, popped = 1000): string {
  const before = Array.from({ length: pushes }, (_, i) => `0 invoke bad: push ${i}\n0 ok bad: push ${i}`);
  return [...before, '0 invoke bad: pop', `0 ok bad: pop ${popped}`].join('\n');
}

const unlimited = budget({});

describe('the first violation', { timeout: 120_000 }, () => {
  it.each([
    ['early', 1],
    ['late', 100],
  ])('ends the search of hard keys without a time limit, if it is found %s', async (_, pushes) => {
    const history = scripted([hardKey('h', 1000), hardKey('i', 2000), badKey(pushes)].join('\n'));
    const result = await check(history, stack(), unlimited, { threads: 0 });
    expect(result.summary).toMatch(/value never pushed on key bad: .* \(and keys h and i left undecided\)$/u);
    expect(result.counterexamples?.[0]?.operations).toHaveLength(1);
    const cause = 'not searched further after the first violation';
    expect(result.details).toMatchObject({ perKey: [{ key: 'bad' }, { cause }, { cause }] });
  });

  it('is found in the first turn of a long key that needs the search', async () => {
    const pairs = Array.from(
      { length: 4_000 },
      () => '0 invoke bad: push 1\n0 ok bad: push 1\n0 invoke bad: pop\n0 ok bad: pop 1',
    );
    const history = scripted([hardKey('h', 1000), ...pairs, badKey(0)].join('\n'));
    const queue = new KeyQueue(
      (partition(history, stack()) as Partition<unknown>).subhistories,
      unlimited,
      'search',
    );
    const [hard, long] = [queue.next(), queue.next()].map((key) =>
      checkSubhistory(key!.subhistory, { budget: unlimited, algorithm: 'search', ...queue.limitsFor(key!) }),
    );
    expect([hard?.decision.validity, long?.decision.validity]).toEqual(['unknown', 'invalid']);
  });

  it('leaves enough for a key that needs a second turn', async () => {
    const result = await check(scripted([hardKey('h', 1000, 6), badKey(1)].join('\n')), stack(), unlimited);
    expect(result.details).toMatchObject({ keys: { invalid: 2, unknown: 0 } });
  });

  it('hides no violation of a hard key if it is accepted', async () => {
    const history = scripted([hardKey('h', 1000, 9), badKey(2, 0)].join('\n'));
    const first = await check(history, stack(), unlimited, { threads: 0 });
    expect(first.summary).toMatch(/\(and key h left undecided\)$/u);
    const known = first.counterexamples?.map(({ shape }) => shape);
    const { counterexamples } = await check(history, stack(), unlimited, { threads: 0, known });
    expect(counterexamples?.map(({ key }) => key)).toEqual(['h', 'bad']);
  });

  it.skipIf(!isCompiled)('stops the threads if one of them finds it', async () => {
    const ops = [...scripted([hardKey('h', 1000), hardKey('bad', 2000, 8)].join('\n'))];
    const told = await inProcess(`
      const { validity, details } = await check(History.of(${JSON.stringify(ops)}), modelNamed('stack').make(),
        budget({}), { threads: 2 });
      tell({ validity, threads: details.threads, keys: details.keys });`);
    expect(told).toMatchObject({ validity: 'invalid', threads: 2, keys: { invalid: 1, unknown: 1 } });
  });
});
