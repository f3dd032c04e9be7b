import { expect, it } from 'vitest';
import { Tally } from './tally.ts';
import { trialFaults } from './trial/draw-faults.ts';

it('summarizes trials, findings and missed coverage', () => {
  const tally = new Tally();
  tally.add({ seed: 1, digest: '', simulatedMs: 30_000, events: 9, isUnknown: false });
  expect(tally.line(2_000)).toBe(
    '1 trial in 2.0 s; 30.0 seeds/min; 15.0 simulated hours per hour; nothing found',
  );
  const finding = { kind: 'violation', summary: 'no order' } as const;
  tally.add({ seed: 2, digest: '', simulatedMs: 10_000, events: 9, isUnknown: true, finding });
  expect(tally.line(4_000)).toBe(
    '2 trials in 4.0 s; 30.0 seeds/min; 10.0 simulated hours per hour; found: 1 violation; 1 reached no verdict',
  );
});

it('advises on faults that no trial had, and on the first finding', () => {
  const tally = new Tally();
  expect(tally.advice).toEqual([]);
  const line = { digest: '', simulatedMs: 1, events: 1, isUnknown: false };
  tally.add({ ...line, seed: 1, faults: ['kill'], kept: 'corpus/a b.json' });
  expect(tally.advice).toEqual([
    `faults not exercised by any trial: ${trialFaults.length - 1} of ${trialFaults.length}; run more trials to cover them`,
    "to reduce the finding to a few steps: faultline shrink 'corpus/a b.json'",
  ]);
  tally.add({ ...line, seed: 2, faults: trialFaults.filter((name) => name !== 'clock') });
  expect(tally.advice[0]).toBe('faults not exercised by any trial: clock; run more trials to cover them');
});
