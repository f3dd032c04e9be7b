import { describe, expect, it } from 'vitest';
import { UsageError } from '../../../../core/errors.ts';
import type { SavedTrial } from '../../corpus.ts';
import { trialTrace } from '../trace/trial-trace.ts';
import { sizeOf } from '../trial/explicit-trial.ts';
import { runTrial } from '../trial/run-trial.ts';
import type { Trial } from '../trial/trial.ts';
import { shrinkTrial } from './shrink.ts';

const timeoutMs = 120_000;

/** A short trial with faults that the bug does not need. */
const trial: Trial = {
  seed: 1,
  nodes: 3,
  concurrency: 6,
  rate: 60,
  timeLimitMs: 2_000,
  nemesis: ['kill'],
  nemesisIntervalMs: 400,
  values: 'unique',
  opsPerKey: 30,
  opTimeoutMs: 500,
  world: 'calm',
  mutant: 'local-read',
};

const kept: SavedTrial = { trial, finding: { kind: 'violation', summary: '' }, digest: '', version: '0' };
const always = { isOver: () => false };

describe('shrinking', () => {
  it(
    'reduces a run to little more than the contradiction, with a trace and a repeatable digest',
    async () => {
      const steps: string[] = [];
      const shrunk = await shrinkTrial(kept, { ...always, onBetter: (what) => steps.push(what) });
      const size = sizeOf(shrunk.scenario);
      expect(size.faultEvents, steps.join('\n')).toBe(0);
      expect(size.operations).toBeLessThanOrEqual(3);
      expect(shrunk.finding.kind).toBe('violation');
      const again = await runTrial(shrunk.trial, { scenario: shrunk.scenario });
      expect(again.digest).toBe(shrunk.digest);
      const trace = (await trialTrace(shrunk)).join('\n');
      expect(trace).toContain('LEADER of term 1');
      expect(trace.match(/<== contradiction/g)).toHaveLength(1);
      expect(trace.indexOf('contradict each other')).toBeGreaterThan(trace.indexOf('<== contradiction'));
    },
    timeoutMs,
  );

  it(
    'returns the best result so far when time runs out',
    async () => {
      let isOver = false;
      const shrunk = await shrinkTrial(kept, {
        isOver: () => isOver,
        onBetter: () => {
          isOver = true;
        },
      });
      expect(sizeOf(shrunk.scenario).operations).toBeGreaterThan(3);
      expect(shrunk.finding.kind).toBe('violation');
    },
    timeoutMs,
  );

  it(
    'is rejected if the finding does not appear again',
    async () => {
      const { mutant: _, ...proper } = trial;
      const none = shrinkTrial({ ...kept, trial: { ...proper, timeLimitMs: 500 } }, always);
      await expect(none).rejects.toThrow(UsageError);
    },
    timeoutMs,
  );
});

it(
  'the trace of a trial without a scenario covers its last seconds',
  async () => {
    const trace = await trialTrace({ trial: { ...trial, timeLimitMs: 5_000, mutant: 'random-apply' } });
    const times = trace.flatMap((line) => /^ *([\d.]+) s (?:\||--)/.exec(line)?.[1] ?? []).map(Number);
    expect(times.length).toBeGreaterThan(3);
    expect(Math.max(...times) - Math.min(...times)).toBeLessThanOrEqual(3);
    expect(trace.join('\n')).toContain('Finding: ');
  },
  timeoutMs,
);
