import { expect, it } from 'vitest';
import type { Validity } from '../../../checkers/checker.ts';
import { conclusionOf, met, violated } from '../../../checkers/checklist.ts';
import { oneRun } from '../../../checkers/item-evidence.ts';
import type { PlanSummary } from '../../facts/plan-summary.ts';
import { conclude } from '../conclude.ts';
import { asOneCheck, combine, resultOfAll } from '../outcomes/outcome.ts';
import type { Ending } from './ending.ts';
import { runChecklist, withoutMutantGoal } from './run-checklist.ts';

const ending = (validity: Validity, changes: Partial<Ending> = {}): Ending => ({
  result: {
    validity,
    summary: `the checker says ${validity}`,
    checklist: [(validity === 'valid' ? met : violated)({ kind: 'call', name: 'write' }, '', oneRun)],
  },
  problems: [],
  interrupted: false,
  partial: false,
  operations: 1,
  ...changes,
});
const planWith = (members: object) =>
  ({ nodes: ['n1'], faults: [], required: ['write'], goals: [], ...members }) as unknown as PlanSummary;

it.each([
  { goals: [{ kind: 'node', name: 'n1' }] },
  { required: ['read'] },
  { faults: [{ name: 'kill', from: ['kill'], to: ['start'] }] },
])('a planned goal without a result is no pass: %j', (members) => {
  expect(conclusionOf(runChecklist(ending('valid', { plan: planWith({}) })))).toBe('valid');
  expect(conclusionOf(runChecklist(ending('valid', { plan: planWith(members) })))).toBe('unknown');
});

it('a violation that a later check does not confirm is no pass', () => {
  const found = { violation: 'a stale read' };
  expect(conclude(ending('valid', found))).toMatchObject({
    conclusion: 'unknown',
    sentence: expect.stringContaining('does not confirm: a stale read'),
  });
  const confirmed = runChecklist(ending('invalid', found));
  expect(confirmed.map(({ status }) => status)).toEqual(['violated', 'met']);
});

it('a run that need not catch its mutant keeps all other goals', () => {
  const plan = planWith({ mutant: 'stale-read' });
  const conclusion = (changes: Partial<Ending>) =>
    conclusionOf(withoutMutantGoal(runChecklist(ending('valid', { plan, ...changes }))));
  expect(conclusion({})).toBe('valid');
  expect(conclusion({ partial: true })).toBe('unknown');
});

it('a valid verdict lists the caveats of all checks as excused', () => {
  const part = { validity: 'valid', summary: 'no crashes', caveat: 'n1 refused all calls' } as const;
  const result = resultOfAll(combine(asOneCheck('crashes', part, oneRun)));
  expect(conclude(ending('valid', { result })).excused).toMatchObject([{ sentence: part.caveat }]);
});
