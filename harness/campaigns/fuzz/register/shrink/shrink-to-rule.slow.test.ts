import { expect, it } from 'vitest';
import type { SavedTrial } from '../../corpus.ts';
import { sizeOf } from '../trial/explicit-trial.ts';
import type { Trial } from '../trial/trial.ts';
import { shrinkToRule } from './shrink-to-rule.ts';

const trial: Trial = {
  seed: 1,
  nodes: 3,
  concurrency: 6,
  rate: 60,
  timeLimitMs: 2_000,
  nemesis: [],
  nemesisIntervalMs: 400,
  values: 'unique',
  opsPerKey: 30,
  opTimeoutMs: 500,
  world: 'calm',
  mutant: 'random-apply',
};
const kept: SavedTrial = { trial, finding: { kind: 'violation', summary: '' }, digest: '', version: '0' };

it('a long violation is replaced by the Raft rule that was broken before it', async () => {
  let steps = 0;
  const result = await shrinkToRule(kept, {
    // The time share of the first finding is used up after the first step.
    elapsed: () => (steps === 0 ? 0 : 0.8),
    onBetter: () => {
      steps += 1;
    },
  });
  expect(result.finding).toMatchObject({
    kind: 'invariant',
    summary: expect.stringMatching(/^state machine safety: /),
  });
  expect(sizeOf(result.scenario).operations).toBeLessThanOrEqual(3);
  expect(result.ledTo?.finding.kind).toBe('violation');
}, 120_000);
