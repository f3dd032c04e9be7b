import { expect, it } from 'vitest';
import type { Attempt } from '../../runner/attempt.ts';
import { concludeGate } from '../conclude-gate.ts';
import { attempt, gateOf, testCase } from '../gate.fixture.ts';
import { gatePage, gateSummary, gateText } from '../reports/formats.fixture.ts';
import { gateDocument } from '../reports/gate-document.ts';
import { gateHeadline } from '../reports/gate-headline.ts';

const failedOn = '2027-03-12';
const lostWrite = (n: number) => testCase(`lost-write-${n}`, { finding: { name: 'lost-write', failedOn } });

function concluded(outcomes: readonly (Attempt | undefined)[], today = '2027-05-01') {
  const verdict = concludeGate(gateOf(outcomes.map((outcome, i) => [lostWrite(i), outcome])), today);
  return {
    ...verdict,
    findings: gateDocument(verdict, '.').tests.map(({ name, note }) => `${name}: ${note}`),
  };
}

it('a finding that no longer reproduces is valid', () => {
  const valid = attempt('valid');
  expect(concluded([valid, valid])).toMatchObject({
    conclusion: 'valid',
    findings: ['lost-write (saved): last invalid on 12 March, now valid in 2 of 2 runs'],
  });
  expect(concluded([valid], '2028-01-01').findings).toEqual([
    'lost-write (saved): last invalid on 12 March 2027, now valid in 1 of 1 run',
  ]);
});

it('one failure settles a finding, and its remaining tries are ignored', () => {
  const failed = concluded([attempt('valid'), attempt('violation'), undefined, undefined]);
  expect(failed).toMatchObject({
    conclusion: 'violation',
    findings: ['lost-write (saved): still invalid in 1 of 2 runs'],
  });
  expect(failed.tests).toHaveLength(2);
});

it('a try without a verdict does not count as valid', () => {
  expect(concluded([attempt('valid'), attempt('unknown')])).toMatchObject({
    conclusion: 'unknown',
    findings: ['lost-write (saved): last invalid on 12 March, now valid in 1 of 2 runs'],
  });
});

it('all runs of a finding count as one test', () => {
  const valid = attempt('valid');
  expect(concluded([valid, valid, valid]).reason).toBe('1 test: 1 valid');
  expect(concluded([valid, attempt('violation'), undefined]).reason).toBe('1 test: 1 invalid');
  expect(gateHeadline(concluded([valid, attempt('unknown')]))).toBe('1 of 1 test reached no verdict');
  expect(gateHeadline(concluded([valid, undefined]))).toBe('1 of 1 test did not finish');
  expect(concluded([valid, undefined]).reason).toMatch(/^1 test: 1 valid \(1 run missing\)/);
  const cut = gateOf(
    [
      [lostWrite(1), valid],
      [lostWrite(2), undefined],
    ],
    { ended: 'budget' },
  );
  expect(concludeGate(cut, failedOn).reason).toBe('1 test: 1 valid (1 run skipped by --budget)');
});

it.each([
  [20, false],
  [2, true],
])('a terminal shows the chance of a false pass only if it is high (%i failures)', (failures, isShown) => {
  const finding = { name: 'lost-write', failedOn, reproduced: { failures, runs: 20 } };
  const runs = [1, 2, 3, 4, 5].map((n) => [testCase(`run-${n}`, { finding }), attempt('valid')] as const);
  const verdict = concludeGate(gateOf(runs), failedOn);
  expect(gateText(verdict).includes('unfixed')).toBe(isShown);
  for (const format of [gateSummary, gatePage]) expect(format(verdict)).toContain('the unfixed bug');
});
