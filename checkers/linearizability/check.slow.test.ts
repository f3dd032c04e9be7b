import { describe, expect, it } from 'vitest';
import { type Budget, budget, type CheckResult, compose, worst } from '../checker.ts';
import type { Counterexample } from '../counterexample.ts';
import { History as Histories, type History } from '../history/history.ts';
import type { Operation } from '../history/operation.ts';
import type { Model } from '../model.ts';
import { casRegister } from '../objects/register/cas-register-model.ts';
import { type RegisterState, register } from '../objects/register/register-model.ts';
import { check } from './check.ts';
import { linearizable } from './linearizable.ts';
import { historyOf, scripted } from './testing/history-script.fixture.ts';
import { randomHistory } from './testing/random-history.fixture.ts';

const unlimited = budget({});

function runCheck(script: string, model: Model<RegisterState> = casRegister()): Promise<CheckResult> {
  return check(scripted(script), model, unlimited);
}

async function counterexample(script: string, model?: Model<RegisterState>): Promise<Counterexample> {
  const result = await runCheck(script, model);
  expect(result.validity).toBe('invalid');
  const [first] = result.counterexamples ?? [];
  if (first === undefined) throw new Error('no counterexample');
  return first;
}

/** Combines several histories into one, each on its own key, one after the other. */
function joined(parts: Readonly<Record<string, History>>): History {
  let base = 0;
  const ops = Object.entries(parts).flatMap(([key, history]) => {
    const own = [...history].map((op) => ({ ...op, key, process: base * 1000 + (op.process as number) }));
    base++;
    return own;
  });
  return Histories.of(ops.map((op, index) => ({ ...op, time: index * 1e6 })));
}

const good = scripted('0 invoke write 1\n0 ok write 1\n0 invoke read\n0 ok read 1');
const bad = scripted('0 invoke write 1\n0 ok write 1\n0 invoke read\n0 ok read 2');
const hard = historyOf(randomHistory(5, { operations: 400, processes: 30, writes: 0.7, values: 5 }));

/** Gives up as soon as a search allocates memory. */
const impatient: Budget = { giveUp: (bytes) => (bytes > 0 ? 'memory' : undefined) };

describe('golden histories', () => {
  it('a read of a value that was never written is the culprit, even if more concurrent operations follow', async () => {
    const found = await counterexample(`
      0 invoke write 0
      0 ok write 0
      1 invoke write 4
      2 invoke read
      2 ok read 3
      3 invoke read
      4 invoke write 5
      3 ok read 4
      4 ok write 5
      1 ok write 4`);
    expect(found).toMatchObject({ shape: 'never-written', culprit: 3, initial: {} });
    expect(found.operations.map(({ id }) => id)).toEqual([3]);
  });

  it('an unknown write that was observed must stay visible', async () => {
    const found = await counterexample(`
      0 invoke write 1
      0 ok write 1
      1 invoke write 2
      1 info write 2
      2 invoke read
      2 ok read 2
      2 invoke read
      2 ok read 1`);
    expect(found.shape).toBe('reads-backwards');
    expect(found.operations.map(({ id }) => id)).toEqual([4, 6]);
  });

  it('an unknown write may never take effect', async () => {
    const result = await runCheck('0 invoke write 1\n0 info write 1\n2 invoke read\n2 ok read absent');
    expect(result.validity).toBe('valid');
  });

  it('an unknown write may take effect at the very end', async () => {
    const result = await runCheck(`
      0 invoke write 1
      0 info write 1
      2 invoke write 2
      2 ok write 2
      2 invoke read
      2 ok read 2
      2 invoke read
      2 ok read 1`);
    expect(result.validity).toBe('valid');
  });

  it('a read must not return the value of a failed write', async () => {
    const found = await counterexample(`
      0 invoke write 1
      0 fail write 1
      1 @n2 invoke read
      1 @n2 ok read 1`);
    expect(found.shape).toBe('failed-took-effect');
    expect(found.sentence).toBe(
      'failed operation took effect: n2 read 1, though the write of 1 by process 0 had failed (refused)',
    );
  });

  it('a failed cas without a reported value proves nothing, one that found the expected value is a violation', async () => {
    const silent = await runCheck(
      '0 invoke cas [0,1]\n0 fail cas [0,1]\n0 invoke read\n0 ok read 0',
      casRegister(0),
    );
    expect(silent.validity).toBe('valid');
    const strict = await counterexample('0 invoke cas [0,1]\n0 fail cas [0,1] found 0', casRegister(0));
    expect(strict.sentence).toMatch(/^impossible result: process 0 failed the cas from 0 to 1/u);
  });

  it('if a read observed an unfinished write, later reads must observe it too', async () => {
    const found = await counterexample(`
      0 invoke write 1
      0 ok write 1
      0 invoke write 2
      1 invoke read
      1 ok read 2
      2 invoke read
      2 ok read 1
      0 ok write 2`);
    expect(found.shape).toBe('reads-backwards');
    expect(found.sentence).toBe(
      'reads going backwards: process 2 read 1, although earlier process 1 had read 2, which is newer',
    );
  });

  it.each([
    ['an empty history', ''],
    ['the nemesis alone', 'nemesis info start\nnemesis info stop'],
    ['unknown outcomes alone', '0 invoke write 1\n0 info write 1\n1 invoke read\n1 info read'],
    ['failures alone', '0 invoke write 1\n0 fail write 1'],
    ['refused cas alone', '0 invoke cas [0,1]\n0 fail cas [0,1] found absent'],
  ])('%s: nothing to check', async (_, script) => {
    const result = await runCheck(script);
    expect(result).toMatchObject({
      validity: 'unknown',
      summary: 'nothing to check: no call returned a result',
    });
  });

  it.each([
    ['all different', undefined],
    ['of five values', 5],
  ])('200 operations and 25 pending unknown writes, %s, are decided', async (_, values) => {
    const operations = randomHistory(11, {
      operations: 200,
      processes: 5,
      writes: 0.4,
      ...(values === undefined ? {} : { values }),
    });
    const pending: Operation[] = Array.from({ length: 25 }, (_, i) => ({
      id: i,
      process: 1000 + i,
      call: { f: 'write', value: values === undefined ? 1000 + i : 1 + (i % values) },
      invokedAt: i,
      completedAt: Infinity,
    }));
    const later = operations.map((operation) => ({
      ...operation,
      id: operation.id + 25,
      invokedAt: operation.invokedAt + 25,
      completedAt: operation.completedAt + 25,
    }));
    const result = await check(historyOf([...pending, ...later]), register(), budget({ timeMs: 10_000 }));
    expect(result.validity).toBe('valid');
  });

  it('an invalid key takes precedence over an undecided one, and both are listed', async () => {
    const parts: Record<string, History> = { k0: bad, k1: hard };
    for (let i = 2; i < 10; i++) parts[`k${i}`] = good;
    const result = await check(joined(parts), casRegister(), impatient);
    expect(result.validity).toBe('invalid');
    expect(result.summary).toMatch(
      /value never written on key k0: process 0 read 2, .* \(and key k1 left undecided\)$/u,
    );
    expect(result.details).toMatchObject({
      algorithm: 'search and unique-writes',
      model: 'cas-register',
      keys: { total: 10, valid: 8, invalid: 1, unknown: 1 },
      perKey: [
        { key: 'k0', validity: 'invalid' },
        { key: 'k1', validity: 'unknown', cause: 'memory' },
        {},
        {},
        {},
        {},
        {},
        {},
        {},
        {},
      ],
    });
  });
});

describe('validity', () => {
  it('a search that exhausts its budget is unknown, with the cause and the key', async () => {
    const result = await check(joined({ a: good, b: hard }), casRegister(), impatient);
    expect(result.validity).toBe('unknown');
    expect(result.summary).toMatch(/^key b ran out of memory \(\d+ MB\); 1 other key is linearizable$/u);
  });

  it('an interrupted check is unknown, and the summary names the cause', async () => {
    const stopped = budget({ interrupted: () => true });
    const result = await check(joined({ a: good, b: good }), casRegister(), stopped);
    expect(result).toMatchObject({
      validity: 'unknown',
      summary: 'keys a and b were interrupted',
    });
  });

  it('the worst verdict wins, and without keys the verdict is unknown', () => {
    expect(worst(['valid', 'invalid', 'unknown'])).toBe('invalid');
    expect(worst(['valid', 'unknown'])).toBe('unknown');
    expect(worst([])).toBe('unknown');
  });

  it('a model that throws makes the verdict unknown, never valid', async () => {
    const broken: Model<RegisterState> = {
      ...register(),
      step: () => {
        throw new Error('no such state');
      },
    };
    const result = await compose({ linearizable: linearizable({ model: broken }) }).check(good, unlimited);
    expect(result).toMatchObject({
      validity: 'unknown',
      summary: 'the linearizable checker crashed: Error: no such state',
    });
  });

  it('a call that the model does not support makes the verdict unknown', async () => {
    const result = await runCheck('0 invoke cas [0,1]\n0 ok cas [0,1]', register());
    expect(result).toMatchObject({
      validity: 'unknown',
      summary: 'cannot be checked: operation 0 is cas, but a register supports only read, write and delete',
    });
  });

  it('the summary of a valid verdict only covers this history', async () => {
    const result = await check(joined({ a: good, b: good }), casRegister(), unlimited);
    expect(result).toMatchObject({
      validity: 'valid',
      summary: 'linearizable: 2 keys, 4 operations checked',
    });
  });
});

describe('unknown and failed operations', () => {
  it('failed and unknown reads are no constraints', async () => {
    const result = await runCheck(`
      0 invoke write 1
      0 ok write 1
      1 invoke read
      1 info read
      2 invoke read
      2 fail read
      0 invoke read
      0 ok read 1`);
    expect(result.validity).toBe('valid');
  });

  it('an unknown cas is never dropped if its value was observed', async () => {
    const result = await runCheck(`
      0 invoke write 1
      0 ok write 1
      1 invoke cas [1,2]
      1 info cas [1,2]
      2 invoke read
      2 ok read 2`);
    expect(result.validity).toBe('valid');
  });

  it('an unknown operation can be left out even if it was invoked first', async () => {
    const result = await runCheck(
      '0 invoke write 9\n1 invoke write 1\n1 ok write 1\n1 invoke read\n1 ok read 1\n0 info write 9',
    );
    expect(result.validity).toBe('valid');
  });

  it('the search ends when every completed operation is placed', async () => {
    const operations = randomHistory(3, {
      operations: 60,
      processes: 4,
      writes: 0.4,
      crashed: 0.4,
      values: 3,
    });
    const result = await check(historyOf(operations), register(), unlimited);
    expect(result.validity).toBe('valid');
  });

  it.each([1, 2])(
    'each configuration keeps track of the unknown writes that it has used (%i is left)',
    async (left) => {
      // The reads fit both 1, 2, 1 and 2, 1, 2. Each order uses a different unknown write, and only the other one is
      // left for the last read. Without moves, the search cannot look ahead to save the write that is needed later.
      const silent = casRegister();
      delete silent.move;
      const script = `
      8 invoke write 1
      9 invoke write 2
      0 invoke write 1
      1 invoke write 2
      2 invoke read
      3 invoke read
      2 ok read 1
      3 ok read 2
      2 invoke read
      3 invoke read
      2 ok read 2
      3 ok read 1
      0 ok write 1
      1 ok write 2
      4 invoke write 5
      4 ok write 5
      4 invoke read
      4 ok read 5
      4 invoke read
      4 ok read ${left}`;
      expect((await runCheck(script, silent)).validity).toBe('valid');
      expect((await runCheck(script)).validity).toBe('valid');
    },
  );

  it('absent, null and unknown are different', async () => {
    const afterNull = (read: string): Promise<CheckResult> =>
      runCheck(`0 invoke write null\n0 ok write null\n0 invoke read\n0 ok read ${read}`);
    expect((await afterNull('null')).validity).toBe('valid');
    expect((await afterNull('absent')).validity).toBe('invalid');
  });

  it('a cas that failed because it found an old value proves that the newer write was lost', async () => {
    const found = await counterexample(`
      0 @n1 invoke write 1
      0 @n1 ok write 1
      0 @n1 invoke write 2
      0 @n1 ok write 2
      1 @n2 invoke cas [5,6]
      1 @n2 fail cas [5,6] found 1`);
    expect(found.shape).toBe('lost-write');
    expect(found.sentence).toBe(
      'lost write: n2 failed the cas from 5 to 6 because it found 1, and the write of 2 that n1 had acknowledged earlier is gone',
    );
  });
});

describe('keys', () => {
  it('operations on different keys are independent, and those without a key form one group', async () => {
    const history = scripted(`
      0 invoke a: write 1
      0 ok a: write 1
      1 invoke b: read
      1 ok b: read absent
      2 invoke write 7
      2 ok write 7
      2 invoke read
      2 ok read 7`);
    const result = await check(history, register(), unlimited);
    expect(result).toMatchObject({ validity: 'valid', details: { keys: { total: 3, valid: 3 } } });
    const unsplit = await check(history, { ...register(), keyed: false }, unlimited);
    expect(unsplit.validity).toBe('invalid');
  });

  it('concurrent checks do not affect each other', async () => {
    const histories = Array.from({ length: 12 }, (_, i) => {
      const seeds = Array.from({ length: 3 + (i % 4) }, (_, key) => 900 + 10 * i + key);
      const shape = { operations: 30 + 10 * i, processes: 4, writes: 0.3, cas: 0.2, wrong: 0.03 };
      return joined(
        Object.fromEntries(seeds.map((seed) => [`k${seed}`, historyOf(randomHistory(seed, shape))])),
      );
    });
    const checked = async (history: History) => {
      const { validity, summary, counterexamples } = await check(history, casRegister(), unlimited);
      return { validity, summary, counterexamples };
    };
    const alone = [];
    for (const history of histories) alone.push(await checked(history));
    expect(new Set(alone.map(({ validity }) => validity))).toContain('invalid');
    expect(await Promise.all(histories.map(checked))).toEqual(alone);
  });

  it('explains at most five keys, the shortest counterexamples first, and counts them all', async () => {
    const parts = Object.fromEntries(Array.from({ length: 7 }, (_, i) => [`k${i}`, bad]));
    const result = await check(joined(parts), casRegister(), unlimited);
    expect(result.counterexamples).toHaveLength(5);
    expect(result.summary).toMatch(/\(and 6 more keys with violations\)$/u);
    expect(result.details).toMatchObject({ keys: { total: 7, invalid: 7 } });
  });

  it('yields to the event loop between keys that take ten milliseconds each', async () => {
    const slow: Budget = {
      giveUp: () => {
        for (const began = performance.now(); performance.now() - began < 12;);
        return undefined;
      },
    };

    const parts = Object.fromEntries(Array.from({ length: 20 }, (_, i) => [`k${i}`, good]));
    let turns = 0;
    let checking = true;
    const count = (): void => {
      turns++;
      if (checking) setImmediate(count);
    };
    setImmediate(count);
    await check(joined(parts), casRegister(), slow);
    checking = false;
    expect(turns).toBeGreaterThanOrEqual(15);
  });
});

describe('large histories', () => {
  it('100,000 operations on one key are checked without recursion', {
    timeout: 60_000,
  }, async () => {
    const operations = randomHistory(1, { operations: 100_000, processes: 10, writes: 0.25, cas: 0.25 });
    const result = await check(historyOf(operations), casRegister(), unlimited);
    expect(result.validity).toBe('valid');
  });

  it('5,000 operations of ten processes, 3 % unknown, need no search', async () => {
    const operations = randomHistory(2, {
      operations: 5_000,
      processes: 10,
      writes: 0.3,
      cas: 0.2,
      crashed: 0.03,
    });
    const history = historyOf(operations, 'k0');
    const result = await check(history, casRegister(), unlimited);
    expect(result).toMatchObject({ validity: 'valid', details: { statesSearched: 0 } });
  });

  it('a stale read among 10,000 operations is reduced to two operations', async () => {
    const operations = randomHistory(4, {
      operations: 10_000,
      processes: 10,
      writes: 0.3,
      cas: 0.2,
      crashed: 0.03,
    });
    const isRead = ({ call, result }: Operation): boolean => call.f === 'read' && result?.value !== undefined;
    const old = operations.slice(5_000).find(isRead);
    const late = operations.slice(9_500).find(isRead);
    const stale = operations.map((one) =>
      one === late && old?.result ? { ...one, result: old.result } : one,
    );
    const result = await check(historyOf(stale, 'k0'), casRegister(), unlimited);
    expect(result.counterexamples?.[0]).toMatchObject({ culprit: late?.id, operationsBefore: 10_000 });
    expect(result.counterexamples?.[0]?.operations).toHaveLength(2);
  });
});
