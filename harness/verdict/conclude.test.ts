import { describe, expect, it } from 'vitest';
import type { Validity } from '../../checkers/checker.ts';
import { exitCodeOf, worstExitCode } from '../core/exit-codes.ts';
import type { PlanSummary } from '../facts/plan-summary.ts';
import { conclude } from './conclude.ts';
import type { Ending } from './headline/ending.ts';

const ending = (validity: Validity, changes: Partial<Ending> = {}): Ending => ({
  result: { validity, summary: `the checker says ${validity}` },
  problems: [],
  interrupted: false,
  partial: false,
  operations: 1234,
  ...changes,
});
const problem = { stage: 'heal', message: 'n1 still cannot hear n2' };

describe('the verdict', () => {
  it('a violation outranks a harness failure, an interruption and a partial history', () => {
    const worst = conclude(ending('invalid', { problems: [problem], interrupted: true, partial: true }));
    expect(worst.conclusion).toBe('violation');
    expect(worst.sentence).toBe('INVALID: the checker says invalid (1,234 operations recorded)');
  });

  it('mentions an early end, and an online violation that the final check does not confirm', () => {
    const early = { partial: true, endedEarly: 'key a has no legal order' };
    const confirmed = conclude(ending('invalid', early));
    expect(confirmed.conclusion).toBe('violation');
    expect(confirmed.sentence).toContain('says invalid; the run stopped at its first violation');
    const denied = conclude(ending('valid', early));
    expect(denied.conclusion).toBe('unknown');
    expect(denied.sentence).toContain('(key a has no legal order), but the final check does not confirm it');
  });

  it('a valid result with a harness failure is not a pass', () => {
    const failed = conclude(ending('valid', { problems: [problem, problem] }));
    expect(failed.conclusion).toBe('harness-failure');
    expect(failed.sentence).toContain('heal: n1 still cannot hear n2 and 1 more; no violation was found');
  });

  it('unknown stays unknown, and a partial pass is unknown', () => {
    expect(conclude(ending('unknown')).conclusion).toBe('unknown');
    expect(conclude(ending('valid', { partial: true })).conclusion).toBe('unknown');
    expect(conclude(ending('valid', { interrupted: true })).conclusion).toBe('interrupted');
    expect(conclude(ending('valid')).conclusion).toBe('valid');
  });

  it('an undetected mutant is not a pass, and the verdict has advice', () => {
    const plan = {
      mutant: 'stale-read',
      system: { name: 'register' },
      nodes: ['n1'],
      faults: [],
      required: [],
      goals: [],
      seed: 1,
    } as unknown as PlanSummary;
    const verdict = conclude(ending('valid', { plan: { ...plan, mutantAdvice: ['a partition'] } }));
    expect(verdict).toMatchObject({ conclusion: 'unknown', advice: ['a partition'] });
    expect(verdict.sentence).toMatch(
      /^UNKNOWN \[mutant stale-read\]: the injected bug was not detected: the checker/u,
    );
    expect(verdict.sentence).toContain('recorded, system: the built-in register, 1 node');
    expect(
      conclude(ending('valid', { plan: { ...plan, config: { system: './a.mjs' } } })).sentence,
    ).toContain('recorded, system: register, 1 node');
    expect(conclude(ending('invalid', { plan })).conclusion).toBe('violation');
  });

  it('distinguishes a run that did not finish from one that was stopped', () => {
    const cut = { partial: true, cutOff: true };
    expect(conclude(ending('valid', cut)).sentence).toContain('the run did not finish');
    expect(conclude(ending('unknown', cut)).sentence).toMatch(/did not finish .*; the checker says unknown/);
    expect(conclude(ending('valid', { partial: true, interrupted: true })).sentence).toContain(
      'stopped early',
    );
    expect(worstExitCode([0, 2, 130])).toBe(130);
  });

  it('has an exit code for each conclusion', () => {
    expect(exitCodeOf('valid')).toBe(0);
    expect(exitCodeOf('violation', 'SIGINT')).toBe(1);
    expect(exitCodeOf('unknown')).toBe(2);
    expect(exitCodeOf('harness-failure')).toBe(3);
    expect(exitCodeOf('interrupted', 'SIGINT')).toBe(130);
    expect(exitCodeOf('interrupted', 'SIGTERM')).toBe(143);
  });
});
