import { setImmediate } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { fuzz } from './fuzz-loop.ts';
import type { TrialLine } from './tally.ts';

const violation = { finding: { kind: 'violation', summary: 'stale read' } } as const;
const broken = { finding: { kind: 'harness', summary: 'no server' } } as const;

interface Options {
  readonly jobs: number;
  readonly untilFailure?: boolean;
  /** Interrupts the campaign when this seed starts. */
  readonly interruptAt?: number;
}

/** The reported seeds out of 1 to 8. Even seeds finish before the odd seed ahead of them. */
async function reported(lines: Record<number, Partial<TrialLine>>, options: Options): Promise<number[]> {
  const { jobs, untilFailure = false, interruptAt } = options;
  const interruption = new AbortController();
  const seeds: number[] = [];
  const target = {
    trials: [1, 2, 3, 4, 5, 6, 7, 8],
    async run(seed: number): Promise<TrialLine> {
      if (seed === interruptAt) interruption.abort();
      for (let turn = 0; turn < (seed % 2 === 0 ? 1 : 5); turn++) await setImmediate();
      return { seed, digest: '', simulatedMs: 0, events: 0, isUnknown: false, ...lines[seed] };
    },
    record: (_: number, line: TrialLine) => Promise.resolve(line),
  };
  const plan = { jobs, untilFailure, timeLimitMs: Number.POSITIVE_INFINITY };
  await fuzz(target, plan, interruption.signal, ({ seed }) => seeds.push(seed));
  return seeds;
}

describe('the fuzz loop', () => {
  it.each([1, 2, 5])('reports the same trials with %i jobs', async (jobs) => {
    const lines = { 3: violation, 4: violation };
    expect(await reported(lines, { jobs })).toEqual([1, 2, 3, 4, 5, 6, 7, 8]);
    expect(await reported(lines, { jobs, untilFailure: true })).toEqual([1, 2, 3]);
  });

  it('reports a later finding that was saved before the first one ended the campaign', async () => {
    const lines = { 1: violation, 2: { ...violation, kept: 'corpus/2' } };
    expect(await reported(lines, { jobs: 2, untilFailure: true })).toEqual([1, 2]);
  });

  it('counts trials that finished before an interruption, but not those that it cut short', async () => {
    expect(await reported({ 1: broken, 3: broken }, { jobs: 2, interruptAt: 3 })).toEqual([2]);
  });

  it('gives up if the first three trials fail in the harness', async () => {
    const failing = reported({ 1: broken, 2: broken, 3: broken }, { jobs: 2 });
    await expect(failing).rejects.toThrow('all of the first tests failed to run: no server');
    expect(await reported({ 1: broken, 2: broken, 4: broken }, { jobs: 2 })).toHaveLength(8);
  });
});
