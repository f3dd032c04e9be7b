import { expect, it } from 'vitest';
import { History, type NewOp } from '../../../checkers/history/history.ts';
import type { JudgedPlan } from '../../facts/recorded-facts.ts';
import { countCalls } from '../laps/read-laps.ts';
import { findAbsentKeyErrors } from './absent-key-errors.ts';
import { callsBetween } from './ended-calls.ts';
import { judgedRun } from './judged-run.ts';

const plan = {
  additions: ['mixed-deletes'],
  nodes: ['n1'],
  lapCalls: ['write', 'cas'],
} as unknown as JudgedPlan;

/** `write` is a successful call, `cas: gone` one that ends with that error, `<write` an invocation and `write>` its success. */
function historyOf(...steps: readonly string[]): History {
  const ops = steps.flatMap((step, index): NewOp[] => {
    const [name = '', message] = step.split(': ');
    const f = name.replace(/[<>]/, '');
    const call = { process: name === f ? index + 1 : 0, f, key: 'k1', time: 0 };
    const end =
      message === undefined
        ? { type: 'ok' as const }
        : { type: 'info' as const, error: { code: 'store-error', message } };
    return [
      ...(name.endsWith('>') ? [] : [{ ...call, type: 'invoke' as const }]),
      ...(name.startsWith('<') ? [] : [{ ...call, ...end }]),
    ];
  });
  return History.of(ops);
}

it.each<[string, readonly string[], readonly string[]]>([
  ['a deleted key', ['write', 'delete', 'cas: gone', 'delete: gone'], ['cas', 'delete']],
  ['a key that was never written', ['delete: gone', 'write', 'delete'], ['delete']],
  ['a key with a value', ['write', 'delete', 'write', 'cas: gone'], []],
  ['a key whose delete is still open', ['write', '<delete', 'cas: gone', 'delete>'], []],
  ['a key whose delete ends during the call', ['write', '<cas', 'delete', 'cas>: gone'], []],
  ['a key whose write overlaps its delete', ['<write', 'delete', 'write>', 'cas: gone'], []],
  ['a key whose write may yet take effect', ['write: busy', 'delete', 'cas: gone'], []],
  ['an adapter that has answered for an absent key', ['delete', 'delete: gone'], []],
  ['an error that writes get too', ['delete: no leader', 'write: no leader'], []],
  ['an error that a key with a value gets too', ['cas: dead', 'write', 'cas: dead'], []],
  ['a delete that fails on any key', ['write', 'delete: dead', 'delete', 'delete: dead'], []],
  ['a timeout', ['delete: timed out'], []],
])('the errors for %s', (_, steps, expected) => {
  expect(findAbsentKeyErrors(historyOf(...steps), plan).map(({ f }) => f)).toEqual(expected);
});

it('laps count such an error as an answer, but only in a test with mixed deletes', () => {
  const history = historyOf(
    'write',
    'delete',
    'cas: gone',
    'cas: gone',
    'write',
    'cas: corrupt',
    'cas: corrupt',
  );
  const errorsUnder = (tested: JudgedPlan) => {
    const calls = callsBetween(history, tested, 0, Infinity);
    const counted = countCalls(calls, judgedRun(tested, history, { exits: [] }, false));
    return counted.flatMap(({ ending, error }) => (ending === 'answer' ? [] : error?.message));
  };
  expect(errorsUnder(plan)).toEqual(['corrupt', 'corrupt']);
  expect(errorsUnder({ ...plan, additions: [] })).toEqual(['gone', 'gone', 'corrupt', 'corrupt']);
});
