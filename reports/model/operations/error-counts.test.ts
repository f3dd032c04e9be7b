import { expect, it } from 'vitest';
import { fail, info, invoke, ok, scripted } from '../../../checkers/history/scripted-history.fixture.ts';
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

it("shows each node's reason for a call that all of them refused, whichever was asked last", () => {
  const refusals = { n3: 'not the leader', n1: 'not the leader', n2: 'transfer in progress' };
  const ops = Object.values(refusals).flatMap((message) => [
    invoke(0, 'write'),
    { ...fail(0, 'write'), error: { code: 'refused', message }, ext: { refusals } },
  ]);
  expect(runFacts(scripted(...ops)).errors).toMatchObject([
    { count: 3, example: 'n2: transfer in progress; n1, n3: not the leader' },
  ]);
});

it('counts a call with an unknown outcome, and no successful one', () => {
  const timeout = { ...info(1, 'write'), error: { code: 'timeout', message: 'no reply' } };
  const history = scripted(invoke(0, 'write'), ok(0, 'write'), invoke(1, 'write'), timeout);
  expect(runFacts(history).errors).toMatchObject([{ outcome: 'info', code: 'timeout', count: 1 }]);
});
