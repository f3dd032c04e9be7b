import { expect, it } from 'vitest';
import { fail, invoke, scripted } from '../../checkers/history/scripted-history.fixture.ts';
import { runFacts } from './run-facts.ts';

it('counts errors with one code by their message, whatever keys and ports it names', () => {
  const messages = ['TIMEOUT', 'status 500', 'k1 is busy on :7001', 'status 503', 'k22 is busy on :7002'];
  const ops = messages.flatMap((message) => [
    invoke(0, 'write'),
    { ...fail(0, 'write'), error: { code: 'error', message } },
  ]);
  expect(runFacts(scripted(...ops)).errors.map(({ example, count }) => `${count} ${example}`)).toEqual([
    '2 k1 is busy on :7001',
    '1 TIMEOUT',
    '1 status 500',
    '1 status 503',
  ]);
});
