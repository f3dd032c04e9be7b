import { expect, it } from 'vitest';
import { planTrial } from './run-trial.ts';
import { drawTrial } from './trial.ts';

it("a trial's plan claims no additions, laps or checks of recovery", () => {
  const { plan } = planTrial({ ...drawTrial(1), nemesis: ['partition'] });
  const { additions, turnedOff, lapCalls, recoveryTimeoutMs, goals } = plan.summary;
  expect(additions).toEqual([]);
  expect([turnedOff, lapCalls, recoveryTimeoutMs]).toEqual([undefined, undefined, undefined]);
  expect([plan.recovery, plan.returnTimeoutMs, plan.failoverTimeoutMs]).toEqual([undefined, undefined, 0]);
  expect(goals).toEqual([{ kind: 'check', name: 'crashes' }]);
});

it("a trial's plan names its mutant for the reports, unless it is a control", () => {
  const trial = { ...drawTrial(1), mutant: 'stale-read' };
  expect(planTrial(trial).plan.summary.mutant).toBe('stale-read');
  expect(planTrial({ ...trial, isControl: true }).plan.summary.mutant).toBeUndefined();
});
