import { expect, it } from 'vitest';
import { withoutFlags } from './run-experiment.ts';
import type { Scorecard } from './scorecard.ts';
import { scorecardPage } from './scorecard-page.ts';

it('the page has each result and each run once, without a pass for a run that its report leaves undecided', () => {
  const run = {
    name: 'recovery-kill',
    conclusion: 'valid',
    sentence: 'VALID: 12 keys',
    reason: '12 keys',
    rounds: [],
  } as const;
  const row = { standing: 'held', results: [run] } as const;
  const scorecard: Scorecard = {
    format: 1,
    startedAt: '2026-01-01T00:00:00.000Z',
    setting: { system: 'register', environment: 'sim', seed: 1 },
    isShort: false,
    rows: [
      { ...row, name: 'safety', title: 'Safe', sentence: 'no violation in 1 run' },
      { ...row, name: 'recovery', title: 'Recovers', sentence: 'first success after 1 s' },
    ],
  };
  const page = scorecardPage(scorecard);
  for (const text of ['no violation in 1 run', 'first success after 1 s', 'recovery-kill', '12 keys']) {
    expect(page.split(text)).toHaveLength(2);
  }
  expect(page).not.toContain('Pass<');
});

it('a refusal names no flags', () => {
  expect(withoutFlags('--nemesis: slow-cpu is not possible with --env sim: no CPU time')).toBe(
    'slow-cpu is not possible in the environment sim: no CPU time',
  );
});
