import { expect, it } from 'vitest';
import type { Conclusion } from '../../../checkers/checklist.ts';
import { History } from '../../../checkers/history/history.ts';
import { runOf } from '../../../reports/testdata/synthetic-run.ts';
import { assertLinearizable } from './assert-linearizable.ts';
// oxlint-disable-next-line import/no-unassigned-import -- it adds the matcher
import './vitest-matcher.ts';

const run = (conclusion: Conclusion) => ({
  run: runOf(History.of([]), { conclusion }),
  folder: 'faultline-runs/register/1',
});

it('accepts a valid run', () => {
  assertLinearizable(run('valid'));
  expect(run('valid')).toBeLinearizable();
  expect({ validity: 'valid', summary: 's' }).toBeLinearizable();
});

it.each(['violation', 'unknown'] as const)('%s fails with the sentence and the report', (conclusion) => {
  const message = `the sentence for ${conclusion}\nReport: faultline-runs/register/1/report.html`;
  expect(() => assertLinearizable(run(conclusion))).toThrow(message);
  expect(() => expect(run(conclusion)).toBeLinearizable()).toThrow(message);
});

it('.not passes on a violation', () => {
  expect(run('violation')).not.toBeLinearizable();
  expect({ validity: 'invalid', summary: 's' }).not.toBeLinearizable();
});

it.each(['valid', 'unknown', 'harness-failure', 'interrupted'] as const)('.not fails on %s', (conclusion) => {
  expect(() => expect(run(conclusion)).not.toBeLinearizable()).toThrow(
    `expected a violation, but got the sentence for ${conclusion}`,
  );
});

it.each([
  [Promise.resolve(run('violation')), 'add await'],
  [undefined, 'but received undefined'],
  [{ verdict: 'valid' }, 'expected the result of run() or check()'],
])('%o is rejected both ways', (received, message) => {
  expect(() => expect(received).toBeLinearizable()).toThrow(message);
  expect(() => expect(received).not.toBeLinearizable()).toThrow(message);
  expect(() => assertLinearizable(received as never)).toThrow(message);
});

it('works with .resolves', async () => {
  await expect(Promise.resolve(run('violation'))).resolves.not.toBeLinearizable();
});

it('a check without a run fails with its summary', () => {
  expect(() => assertLinearizable({ validity: 'invalid', summary: 'stale read' })).toThrow(
    'invalid: stale read',
  );
});
