import { setImmediate } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { Stream } from '../../core/random.ts';
import { invalidTrial, validTrial } from './campaign.fixture.ts';
import { fuzz } from './fuzz-loop.ts';
import type { PlannedTrial } from './fuzz-target.ts';
import { Tally } from './tally.ts';
import type { TrialLine } from './trial-line.ts';
import type { LeftOut } from './trial-schedule.ts';

const violation = (seed: number) => invalidTrial(seed, 'stale-read');
const broken = (seed: number) => validTrial(seed, { finding: { kind: 'harness', summary: 'no server' } });
const only = (seeds: readonly number[], line: (seed: number) => TrialLine) => (seed: number) =>
  seeds.includes(seed) ? line(seed) : validTrial(seed);
const faultOf = (seed: number) =>
  ['kill', 'pause', 'clock'][Math.floor(Stream.of(seed).fork('fault').draw(0) * 3)];

const unobserved = { onChecked() {}, onActivity() {}, onOverdue() {}, [Symbol.dispose]() {} };

type Options = Partial<Parameters<typeof fuzz>[1]> & {
  readonly corpus?: readonly number[];
  /** Interrupts the campaign when this seed starts. */
  readonly interruptAt?: number;
  /** Trials start past the time limit until this seed has. */
  readonly timeUpAt?: number;
  readonly first?: number;
  readonly opening?: readonly number[];
  /** These trials stop in doubt when they first run. */
  readonly stalled?: readonly number[];
  readonly unopened?: readonly string[];
  readonly didNotStart?: boolean;
  readonly isNeverValid?: boolean;
  readonly finishesOpening?: boolean;
};

/** By default, the seeds 1 to 8. Even seeds finish before the odd seed ahead of them. */
async function campaign(
  lineOf: (seed: number) => TrialLine,
  {
    corpus = [],
    interruptAt,
    timeUpAt,
    first,
    opening = [],
    stalled = [],
    unopened = [],
    didNotStart = false,
    isNeverValid = false,
    finishesOpening = false,
    ...changes
  }: Options = {},
) {
  const interruption = new AbortController();
  const lines: TrialLine[] = [];
  const fromCorpus: number[] = [];
  const timeUps: LeftOut[] = [];
  const unfinished: number[] = [];
  const withDeadline: number[] = [];
  const checked: number[] = [];
  const started: number[] = [];
  const deferrals: unknown[] = [];
  const draw = (seed: number): PlannedTrial => ({
    seed,
    features: ['workload=register', `nemesis=${faultOf(seed)}`],
    faults: [faultOf(seed) ?? ''],
    async run({ deferral, deadline }) {
      if (deadline !== undefined) withDeadline.push(seed);
      started.push(seed);
      deferrals.push(deferral);
      if (seed === interruptAt) interruption.abort();
      for (let turn = 0; turn < (seed % 2 === 0 ? 1 : 5); turn++) await setImmediate();
      const isDeferred = stalled.includes(seed) && deferral !== 'settling';
      const line = isDeferred ? validTrial(seed, { isUnknown: true }) : lineOf(seed);
      return {
        line,
        isDeferred,
        [Symbol.asyncDispose]: () => Promise.resolve(),
      };
    },
  });
  const plan = {
    firstSeed: 1,
    lastSeed: 8,
    shard: { index: 1, count: 1 },
    jobs: 2,
    timeLimitMs: Infinity,
    untilFailure: false,
  };
  const ended = await fuzz(
    {
      corpus: corpus.map(draw),
      draw,
      didNotStart,
      isNeverValid: () => isNeverValid,
      opening: opening.map(draw),
      unopened,
      ...(first !== undefined && { first: draw(first) }),
    },
    { ...plan, ...changes },
    {
      signal: interruption.signal,
      observe: () => ({ ...unobserved, onChecked: ({ seed }) => void checked.push(seed) }),
      needsMore: () => timeUpAt !== undefined && !started.includes(timeUpAt),
      deadline: new AbortController().signal,
      finishesOpening: () => finishesOpening,
      withAcceptance: (line) => line,
      onInterrupted: async ({ line }) => void unfinished.push(line.seed),
      onTimeUp: (left) => void timeUps.push(left),
      async record(_, line, isFromCorpus) {
        lines.push(line);
        if (isFromCorpus) fromCorpus.push(line.seed);
      },
    },
  );
  return {
    ended,
    lines,
    fromCorpus,
    started,
    deferrals,
    checked,
    unfinished,
    withDeadline,
    left: timeUps[0],
    seeds: lines.map(({ seed }) => seed),
  };
}

describe('a trial that stops in a stall', () => {
  const options = { opening: [101, 102, 103], stalled: [101, 2], lastSeed: 3, jobs: 1 };

  it('runs again once the opening is over, and counts once', async () => {
    const { started, seeds, lines, ended } = await campaign(validTrial, options);
    expect(started).toEqual([101, 102, 103, 101, 1, 2, 2, 3]);
    expect([ended, seeds]).toEqual(['finished', [102, 103, 101, 1, 2, 3]]);
    expect(lines.at(-1)?.totalTrials).toBe(6);
  });

  it('may do so only while other trials of the opening wait', async () => {
    const { deferrals } = await campaign(validTrial, { ...options, lastSeed: 1 });
    expect(deferrals).toEqual(['on-stall', 'on-stall', undefined, 'settling', undefined]);
  });

  it.each([1, 5])('runs again with %i jobs even if it was the last', async (jobs) => {
    const { ended, lines } = await campaign(only([3], violation), { ...options, stalled: [3], jobs });
    expect(ended).toBe('finished');
    expect(lines.at(-1)).toMatchObject({ seed: 3, finding: { kind: 'violation' }, totalTrials: 6 });
  });

  it('runs again even if the time is up', async () => {
    const { seeds, ended } = await campaign(validTrial, { first: 0, stalled: [0], timeLimitMs: -1 });
    expect([ended, seeds]).toEqual(['finished', [0]]);
  });

  it('stays unsettled if the time is up, and another has found a violation', async () => {
    const late = { ...options, stalled: [101, 102], timeLimitMs: -1, timeUpAt: 103 };
    const { seeds, ended } = await campaign(only([101], violation), late);
    expect([ended, seeds]).toEqual(['finished', [103, 101]]);
    expect((await campaign(validTrial, late)).seeds).toEqual([103, 101, 102]);
  });

  it('keeps an interrupted campaign from having finished', async () => {
    const { seeds, ended } = await campaign(validTrial, {
      ...options,
      lastSeed: 0,
      interruptAt: 103,
    });
    expect([ended, seeds]).toEqual(['interrupted', [102, 103]]);
  });
});

describe('a campaign whose time is up during its opening', () => {
  const late = { first: 100, opening: [101, 102, 103], timeLimitMs: -1, jobs: 1 };

  it('finishes the opening without a deadline, and then ends', async () => {
    expect(await campaign(validTrial, { ...late, finishesOpening: true })).toMatchObject({
      ended: 'finished',
      seeds: [100, 101, 102, 103],
      withDeadline: [],
      left: { waiting: [] },
    });
  });

  it('ends at once if the user has set its length', async () => {
    expect(await campaign(validTrial, late)).toMatchObject({ seeds: [100], withDeadline: [100] });
  });

  it('ends at its first violation', async () => {
    const { seeds } = await campaign(only([101], violation), { ...late, finishesOpening: true });
    expect(seeds).toEqual([100, 101]);
  });
});

describe('the fuzz loop', () => {
  it.each([1, 2, 5])('reports the same trials with %i jobs, and marks the last', async (jobs) => {
    const { seeds, lines, ended } = await campaign(only([3, 4], violation), { jobs });
    expect([ended, seeds]).toEqual(['finished', [1, 2, 3, 4, 5, 6, 7, 8]]);
    expect(lines.flatMap(({ seed, totalTrials }) => (totalTrials ? [[seed, totalTrials]] : []))).toEqual([
      [8, 8],
    ]);
    expect(await campaign(only([3, 4], violation), { jobs, untilFailure: true })).toMatchObject({
      ended: 'failure',
      seeds: [1, 2, 3],
    });
  });

  it('records a violation that comes after the harness failure that ends it', async () => {
    const lineOf = (seed: number) => (seed === 1 ? broken(seed) : violation(seed));
    expect(await campaign(lineOf, { untilFailure: true })).toMatchObject({ ended: 'failure', seeds: [1, 2] });
  });

  it('shows a finding while an earlier trial still runs, and keeps it if that one ends the campaign', async () => {
    const lineOf = (seed: number) => invalidTrial(seed, `crash: ${seed}`);
    expect(await campaign(lineOf, { untilFailure: true })).toMatchObject({ checked: [2, 1], seeds: [1, 2] });
  });

  it('starts no trial after the one that ends it', async () => {
    const { started } = await campaign(only([3], violation), { jobs: 1, untilFailure: true });
    expect(started).toEqual([1, 2, 3]);
  });

  it('starts with the corpus, and divides it and the seeds among shards', async () => {
    const seedsOf = async (index: number, count: number) =>
      (await campaign(validTrial, { corpus: [9, 2], lastSeed: 4, shard: { index, count } })).seeds;
    expect(await seedsOf(1, 1)).toEqual([9, 2, 1, 3, 4]);
    expect([await seedsOf(1, 2), await seedsOf(2, 2)]).toEqual([
      [9, 1, 3],
      [2, 4],
    ]);
  });

  it('counts an interrupted trial only if it found a violation, or had reached its verdict', async () => {
    expect(await campaign(only([1, 3], broken), { interruptAt: 3 })).toMatchObject({
      ended: 'interrupted',
      seeds: [2],
      unfinished: [1, 3],
    });
    const { seeds, lines } = await campaign(only([3], violation), { interruptAt: 3 });
    expect(seeds).toEqual([1, 2, 3]);
    expect(lines.at(-1)?.totalTrials).toBeUndefined();
  });

  it('treats a trial that was cut off like one that did not start', async () => {
    const cutOff = (seed: number) => validTrial(seed, { isUnknown: true, isCutOff: true });
    const { ended, lines, left } = await campaign(only([101, 3], cutOff), { opening: [101], lastSeed: 3 });
    expect([ended, lines.at(-1)?.totalTrials]).toEqual(['finished', 4]);
    expect(left).toMatchObject({ seed: 3, waiting: [{ seed: 101 }] });
    const tally = new Tally();
    for (const line of lines) tally.add(line);
    expect(tally.totals({})).toMatchObject({ trials: 2, withoutVerdict: [] });
  });

  it('needs only one trial to confirm a first trial that did not start', async () => {
    const probed = { didNotStart: true };
    expect(await campaign(broken, probed)).toMatchObject({ ended: 'cannot-start', seeds: [1] });
    expect((await campaign(only([2, 3], broken), probed)).ended).toBe('finished');
  });

  it('gives up if the store never starts, but not if it starts sometimes', async () => {
    expect(await campaign(broken)).toMatchObject({ ended: 'cannot-start', seeds: [1, 2, 3] });
    expect((await campaign(only([1, 2, 4], broken))).ended).toBe('finished');
    const crashed = (seed: number) => invalidTrial(seed, 'crash: x', { crashedAtStartup: true });
    expect((await campaign(crashed)).ended).toBe('cannot-start');
    expect((await campaign(only([1, 2, 3, 4, 6, 7, 8], crashed))).ended).toBe('finished');
  });

  it('runs every seed, whatever earlier trials have found', async () => {
    const violations = [{ signature: 'crash: x', sentence: 'x', accepted: 'ticket 1' }];
    const lineOf = (seed: number) =>
      faultOf(seed) === 'kill' ? invalidTrial(seed, 'x', { violations }) : validTrial(seed);
    const { seeds } = await campaign(lineOf, { lastSeed: 100, untilFailure: true });
    expect(seeds).toEqual(Array.from({ length: 100 }, (_, i) => i + 1));
  });
});

describe('the opening', () => {
  const opened = { first: 0, opening: [101, 102], lastSeed: 3 };

  it('follows the first trial and the corpus, and repeats neither', async () => {
    expect((await campaign(validTrial, opened)).seeds).toEqual([0, 101, 102, 1, 2, 3]);
    const { seeds, fromCorpus, lines } = await campaign(validTrial, { ...opened, corpus: [102, 0, 9] });
    expect(seeds).toEqual([0, 102, 9, 101, 1, 2, 3]);
    expect(fromCorpus).toEqual([0, 102, 9]);
    expect(lines.at(-1)?.totalTrials).toBe(7);
  });

  it('is left out if no trial can be valid, unlike the corpus', async () => {
    const { ended, started } = await campaign(validTrial, { ...opened, corpus: [9], isNeverValid: true });
    expect([ended, started]).toEqual(['never-valid', [0, 9]]);
  });

  it('waits for the seeds that draw a named fault which it lacks', async () => {
    const last = [1, 2, 3, 4, 5, 6, 7, 8].find((seed) => faultOf(seed) === 'clock') ?? 0;
    const { seeds } = await campaign(validTrial, { ...opened, lastSeed: 9, unopened: ['clock'] });
    expect(seeds.slice(last, last + 3)).toEqual([last, 101, 102]);
    expect(seeds.filter((seed) => seed < 100)).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9]);
  });

  it('counts its first trial even if that has used up the time, and tells what is left', async () => {
    const { seeds, ended, left } = await campaign(validTrial, { ...opened, timeLimitMs: -1 });
    expect([ended, seeds, left?.seed]).toEqual(['finished', [0], 1]);
    expect(left?.waiting.map(({ seed }) => seed)).toEqual([101, 102]);
  });

  it('ends at a violation of its first trial with --until-failure', async () => {
    const { ended, seeds } = await campaign(only([0], violation), { ...opened, untilFailure: true });
    expect([ended, seeds]).toEqual(['failure', [0]]);
  });
});

describe('a trial that throws', () => {
  it('stops the campaign, and hides no violation of the first trial or of a running trial', async () => {
    const drawn: number[] = [];
    const recorded: number[] = [];
    const finished = (line: TrialLine) => ({ line, [Symbol.asyncDispose]: () => Promise.resolve() });
    const draw = (seed: number): PlannedTrial => ({
      seed,
      features: [],
      async run() {
        drawn.push(seed);
        await setImmediate();
        if (seed === 1) throw new Error('the adapter is wrong');
        return finished(violation(seed));
      },
    });
    const ended = fuzz(
      {
        corpus: [],
        draw,
        first: { seed: 0, features: [], run: async () => finished(invalidTrial(0, 'lost-write')) },
      },
      {
        firstSeed: 1,
        lastSeed: 8,
        shard: { index: 1, count: 1 },
        jobs: 2,
        timeLimitMs: Infinity,
        untilFailure: false,
      },
      {
        signal: new AbortController().signal,
        observe: () => unobserved,
        withAcceptance: (line) => line,
        record: async (_, { seed }) => void recorded.push(seed),
      },
    );
    await expect(ended).rejects.toThrow('the adapter is wrong');
    expect({ drawn, recorded }).toEqual({ drawn: [1, 2], recorded: [0, 2] });
  });
});
