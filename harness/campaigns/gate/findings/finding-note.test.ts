import { expect, it } from 'vitest';
import type { Attempt } from '../../runner/attempt.ts';
import { concludeGate } from '../conclude-gate.ts';
import { attempt, gateOf, testCase } from '../gate.fixture.ts';
import { gateDocument } from '../reports/gate-document.ts';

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
