import { describe, expect, it } from 'vitest';
import { budget } from '../checker.ts';
import { stack } from '../objects/stack/stack-model.ts';
import { check } from './check.ts';
import { type KeysBudget, keysBudget } from './key-queue.ts';
import { scripted } from './testing/history-script.fixture.ts';
import { hardKeys, inProcess, isCompiled } from './threads/compiled-check.fixture.ts';

const invalid = { subhistory: { key: 'a', size: 1 }, decision: { validity: 'invalid' } } as Parameters<
  KeysBudget['recordVerdict']
>[0];
const valid = { subhistory: { key: 'a', size: 1 }, decision: { validity: 'valid' } } as typeof invalid;

/** Concurrent pushes and pops without a legal order. The search has to try all orders, which takes too long. */
function hardKey(key: string, process: number): string {
  const pushes = Array.from({ length: 40 }, (_, i) => i);
  const pops = pushes.slice(10);
  return [
    ...pushes.map((i) => `${process + i} invoke ${key}: push ${i % 20}`),
    ...pushes.map((i) => `${process + i} ok ${key}: push ${i % 20}`),
    ...pops.map((i) => `${process + i} invoke ${key}: pop`),
    ...pops.map((i) => `${process + i} ok ${key}: pop ${i === 39 ? 77 : i % 20}`),
  ].join('\n');
}

/**
 * A key whose violation is found immediately. With many pushes it is larger than the hard keys, which are then tried
 * before it.
 */
function badKey(pushes: number): string {
  const before = Array.from({ length: pushes }, (_, i) => `0 invoke bad: push ${i}\n0 ok bad: push ${i}`);
  return [...before, '0 invoke bad: pop', '0 ok bad: pop 1000'].join('\n');
}

describe('the budget of all keys', () => {
  it('leaves the other keys a share of the time once one key is invalid', () => {
    const keys = keysBudget({ giveUp: () => undefined, timeLeftMs: () => 0 }, 100);
    keys.recordVerdict(valid);
    expect(keys.giveUp(0)).toBeUndefined();
    keys.recordVerdict(invalid);
    const end = performance.now() + 1;
    while (performance.now() < end);
    expect(keys.giveUp(0)).toBe('time');
  });

  it('sets no limit if the check has none', () => {
    const keys = keysBudget(budget({}), 100);
    keys.recordVerdict(invalid);
    expect(keys.giveUp(0)).toBeUndefined();
  });

  it.each([
    ['early', 1],
    ['late', 100],
  ])('ends hard keys soon after a violation that is found %s', { timeout: 120_000 }, async (_, pushes) => {
    const history = scripted([hardKey('h', 1000), hardKey('i', 2000), badKey(pushes)].join('\n'));
    const result = await check(history, stack(), budgetWithTimeLeft(1_000), { threads: 0 });
    expect(result.summary).toMatch(/value never pushed on key bad: .* \(and 2 keys undecided\)$/u);
    expect(result.counterexamples?.[0]?.operations).toHaveLength(1);
  });

  it.skipIf(!isCompiled)('ends hard keys in threads', { timeout: 120_000 }, async () => {
    const told = await inProcess(`${hardKeys}
      const bad = [{ f: 'push', value: 1 }, { f: 'pop', value: 2 }].flatMap(({ f, value }) => [
        { process: 99, f, key: 'bad', type: 'invoke', ...(f === 'push' ? { value } : {}) },
        { process: 99, f, key: 'bad', type: 'ok', value }]);
      const all = History.of([...ops, ...bad].map((op, time) => ({ ...op, time })));
      const { validity, details } = await check(all, modelNamed('stack').make(),
        { giveUp: () => undefined, timeLeftMs: () => 0 }, { threads: 2, algorithm: 'wing-gong-lowe' });
      tell({ validity, threads: details.threads, keys: details.keys });`);
    expect(told).toMatchObject({ validity: 'invalid', keys: { total: 3, invalid: 1, unknown: 2 } });
  });
});

/** A budget that always reports this much time left and never ends a search. */
function budgetWithTimeLeft(ms: number): ReturnType<typeof budget> {
  return { giveUp: () => undefined, timeLeftMs: () => ms };
}
