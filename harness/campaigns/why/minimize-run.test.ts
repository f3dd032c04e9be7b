import { assert, describe, expect, it } from 'vitest';
import { earlyEnds, type Failure, likelySchedules, minimizeRun } from './minimize-run.ts';
import type { RunSize } from './run-size.ts';
import { type Schedule, startOf } from './schedule.ts';

/** A fault every 2 s, which lasts 1 s. */
const schedule: Schedule = {
  injections: Array.from({ length: 14 }, (_, i) => [
    { atMs: 2_000 * (i + 1), tookMs: 0, f: i % 2 === 0 ? 'kill' : 'pause' },
    { atMs: 2_000 * (i + 1) + 1_000, tookMs: 0, f: i % 2 === 0 ? 'start' : 'resume' },
  ]),
  endMs: 30_000,
  stopClients: [],
  stopKeys: [],
  reseed: [],
};
const bystanders = { threads: [1, 2], keys: ['k1'] };
const size = { operations: 300, lengthMs: 30_000 };
const times = { fromMs: 16_200, atMs: 16_500 };

async function minimize(fails: (schedule: Schedule) => boolean, when: object = times, maxRuns = 40) {
  let runs = 0;
  const failure = (failing: Schedule): Failure => ({ schedule: failing, bystanders, size, ...when });
  const { smallest, withFullLoad, hasTriedEachFault } = await minimizeRun(failure(schedule), {
    isExact: true,
    maxSize: size,
    scriptsOf: () => [],
    hasBudget: (stage) => runs < maxRuns + (stage === 'load' ? 5 : 0),
    async attempt(candidate) {
      runs++;
      return fails(candidate) ? failure(candidate) : undefined;
    },
  });
  assert(smallest);
  expect(fails(smallest.schedule)).toBe(true);
  expect(withFullLoad.schedule).toMatchObject({ stopClients: [], stopKeys: [] });
  return { ...smallest.schedule, hasTriedEachFault, faults: smallest.schedule.injections.map(startOf) };
}

const has = ({ injections }: Schedule, ...starts: number[]): boolean =>
  starts.every((ms) => injections.map(startOf).includes(ms));

it('cuts the run at the violation, and keeps only the faults, clients and keys that it needs', async () => {
  expect(await minimize((each) => has(each, 6_000, 16_000) && each.endMs > times.atMs)).toMatchObject({
    faults: [6_000, 16_000],
    hasTriedEachFault: true,
    endMs: 16_501,
    stopClients: ['1@0ms', '2@0ms'],
    stopKeys: ['k1@0ms'],
  });
});

it('has a result even if any change before the violation hides it', async () => {
  const prefix = [2, 4, 6, 8, 10, 12, 14, 16].map((s) => s * 1_000);
  const fails = (each: Schedule): boolean =>
    has(each, ...prefix) && [...each.stopClients, ...each.stopKeys].every((entry) => !entry.endsWith('@0ms'));
  expect(await minimize(fails, times, 12)).toMatchObject({
    faults: prefix,
    endMs: 16_501,
    stopClients: ['1@16200ms', '2@16200ms'],
    reseed: [],
  });
});

it('drops the faults that start after the violation, even without a budget', async () => {
  const when = { fromMs: 3_000, occurredMs: 3_500, atMs: 9_000 };
  expect(await minimize(() => true, when, 0)).toMatchObject({ faults: [2_000], hasTriedEachFault: false });
});

it('bisects for the end of a run whose violation has no time, such as a crash', async () => {
  const { endMs, faults } = await minimize((each) => has(each, 8_000) && each.endMs > 9_100, {});
  expect(faults).toEqual([8_000]);
  expect(endMs).toBeLessThan(10_500);
});

it('tries other seeds before it concludes that a fault is needed', async () => {
  const { faults, reseed } = await minimize(
    (each) => has(each, 16_000) && (has(each, 2_000) || each.reseed.length > 0),
  );
  expect(faults).toEqual([16_000]);
  expect(reseed).toEqual(['1@2000ms']);
});

describe('the size of the result', () => {
  const script = { nodes: [], faults: [], seed: 1, lengthMs: 900, calls: [], operations: [] };

  /** `sizeOf` is undefined for a run without the violation. */
  async function smallestWith(sizeOf: (schedule: Schedule) => RunSize | undefined) {
    const original: Failure = { schedule, bystanders, size, ...times };
    const { smallest } = await minimizeRun(original, {
      isExact: true,
      maxSize: size,
      scriptsOf: () => [script],
      hasBudget: () => true,
      async attempt(candidate) {
        const own = has(candidate, 16_000) ? sizeOf(candidate) : undefined;
        return own && { ...original, schedule: candidate, size: own };
      },
    });
    return smallest;
  }

  it.each([
    { operations: 301, lengthMs: 1_000 },
    { operations: 10, lengthMs: 30_001 },
  ])('is that of the original if all reruns have %o', async (larger) => {
    expect(await smallestWith(() => larger)).toMatchObject({ size, schedule });
  });

  it('still shrinks after a step with less load has made the run too long', async () => {
    const smallest = await smallestWith((each) =>
      each.script
        ? undefined
        : {
            operations: each.stopClients.length > 0 ? 100 : 200,
            lengthMs: each.stopKeys.length > 0 ? 53_000 : 8_000,
          },
    );
    expect(smallest?.size).toEqual({ operations: 100, lengthMs: 8_000 });
  });

  it('is that of a script, even if it takes larger runs and another seed to get there', async () => {
    const smallest = await smallestWith((each) => {
      if (each.script === undefined) return { ...size, operations: 400 };
      return each.reseed.length > 0 ? { operations: 2, lengthMs: 900 } : undefined;
    });
    expect([smallest?.size.operations, smallest?.schedule.injections.length]).toEqual([2, 1]);
  });
});

describe('a run that is not exact', () => {
  /** Each fault lasts 4 s, and starts 5 s after the one before it. */
  const whole: Schedule = {
    ...schedule,
    injections: [1, 2, 3, 4, 5, 6].map((n) => [
      { atMs: n * 5_000 - 4_000, tookMs: 0, f: 'kill' },
      { atMs: n * 5_000, tookMs: 0, f: 'start' },
    ]),
    endMs: 31_000,
  };
  const original: Failure = { schedule: whole, size };

  function searchFor(fails: (schedule: Schedule) => boolean) {
    const tried: Schedule[] = [];
    const attempt = async (candidate: Schedule): Promise<Failure | undefined> => {
      tried.push(candidate);
      return fails(candidate) ? { schedule: candidate, size } : undefined;
    };
    return { tried, options: { attempt, isExact: false, hasBudget: () => true, scriptsOf: () => [] } };
  }

  it('is first tried with the faults that overlap the violation most', () => {
    // The fault at 16 s began later, and overlaps less of the violation.
    const likely = likelySchedules(whole, { fromMs: 12_000, toMs: 16_500 });
    expect(likely.map(({ injections }) => injections.map(startOf))).toEqual([
      [11_000],
      [11_000, 16_000],
      [6_000, 11_000, 16_000, 21_000],
    ]);
  });

  it('gets a shorter fault and fewer clients, but no new seed', async () => {
    const { tried, options } = searchFor((each) => has(each, 26_000));
    const { smallest } = await minimizeRun(original, options);
    expect(smallest?.schedule).toMatchObject({
      injections: [[{ atMs: 26_000 }, { atMs: 28_000 }]],
      hasFewerClients: true,
    });
    expect(tried.map(({ injections }) => injections.length)).toEqual([0, 1, 1, 1]);
    expect(tried.flatMap(({ reseed }) => reseed)).toEqual([]);
  });

  it.each([[[]], [[3]], [[1, 4]]])(
    'keeps only the faults %j, with their times, and tries no schedule twice',
    async (indexes) => {
      const needed = whole.injections.filter((_, index) => indexes.some((each) => each === index));
      const { tried, options } = searchFor((each) => has(each, ...needed.map(startOf)));
      const { withFullLoad } = await minimizeRun(original, options);
      expect(withFullLoad.schedule.injections.map(startOf)).toEqual(needed.map(startOf));
      expect(new Set(tried.map((each) => JSON.stringify(each))).size).toBe(tried.length);
    },
  );

  it('separates two faults that begin at the same time', async () => {
    const injections = ['n1', 'n2'].map((node) => [{ atMs: 300, tookMs: 0, f: 'kill', value: [node] }]);
    const { options } = searchFor((each) => JSON.stringify(each).includes('n1'));
    const { withFullLoad } = await minimizeRun({ ...original, schedule: { ...whole, injections } }, options);
    expect(withFullLoad.schedule.injections).toEqual(injections.slice(0, 1));
  });
});

it('the first reruns are cut short, whether or not the violation has a time', () => {
  const schedule = { injections: [], endMs: 60_000, stopClients: [], stopKeys: [], reseed: [] };
  expect(earlyEnds(schedule, 600)).toEqual([1_600]);
  expect(earlyEnds(schedule, undefined)).toEqual([7_500, 20_000]);
  expect(earlyEnds(schedule, 59_500)).toEqual([]);
});
