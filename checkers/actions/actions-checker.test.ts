import { expect, it } from 'vitest';
import { budget, type DeadlineExcuse } from '../checker.ts';
import { conclusionOf, withViolationsAccepted } from '../checklist.ts';
import { History } from '../history/history.ts';
import type { Op } from '../history/operation.ts';
import { actionsChecker } from './actions-checker.ts';

const steps = [
  { name: 'act', kind: 'action' },
  { name: 'safe', kind: 'always' },
  { name: 'live', kind: 'eventually' },
] as const;

/** The stored form of a completion: passed, failed an assertion, or ended with an error. */
const completions: Record<string, Pick<Op, 'type' | 'value' | 'error'>> = {
  '+': { type: 'ok' },
  '-': { type: 'ok', value: { failure: { summary: 'expected 1, got 2', location: 'a.mjs:3' } } },
  '?': { type: 'info', error: { code: 'timeout' } },
};

/** Each word is a phase, or a step with its node and outcome, and takes a second. */
function check(script: string, deadlineExcuse?: DeadlineExcuse) {
  const ops = script.split(' ').flatMap((word, i): Omit<Op, 'index'>[] => {
    const completion = completions[word.slice(-1)];
    const call = completion
      ? { process: i, f: word.replace(/(?:@\w+)?.$/, ''), node: /@(\w+)/.exec(word)?.[1] ?? 'n1' }
      : ({ process: 'nemesis', f: 'phase', value: word } as const);
    return [
      { ...call, time: i * 1e9, type: 'invoke' },
      { ...call, time: i * 1e9, type: 'info', ...completion },
    ];
  });
  return actionsChecker({ checker: 'actions', steps }).check(History.of(ops), budget({}), {
    isPartial: false,
    deadlineExcuse,
  });
}

it.each([
  [
    'act+ act? safe? final live- live? live+ safe+',
    'valid',
    '2 properties held in 2 checks, and 1 action succeeded',
  ],
  [
    'act+ safe- final live+ safe+',
    'invalid',
    'the property "safe" failed at 1.0 s: expected 1, got 2 (a.mjs:3)',
  ],
  ['act+ act-', 'invalid', 'the action "act" failed at 1.0 s'],
  ['act+ final live- safe+ live- final-timeout', 'invalid', '"live" still failed 3 s after the last action'],
  ['act+ final live@n2- live+ safe+ live@n2- final-timeout', 'invalid', '"live" on n2 still failed'],
  ['act+ final live@n2? live+ safe+ live@n2?', 'valid', '2 properties held'],
  ['act+ final live@n2- live+ safe+ live@n2+', 'valid', '2 properties held'],
  ['act+ final live+ safe+ recheck live- live+ safe+', 'valid', '2 properties held'],
  ['act+ final live+ safe+ recheck live- safe+ final-timeout', 'invalid', '"live" still failed'],
  [
    'act+ final live+ safe+ recheck live+ safe? final-timeout',
    'unknown',
    '"safe" did not complete at the end',
  ],
  ['act+ final live+ safe+ recheck live? safe+ final-timeout', 'unknown', '"live" never completed'],
  ['act? final live+ safe+', 'unknown', '"act" never succeeded (last error: timeout)'],
  ['act+ safe+ final live+ safe? final-timeout', 'unknown', '"safe" did not complete at the end'],
  ['act+ final live? safe+ final-timeout', 'unknown', '"live" never completed'],
  ['act+ final live- safe+', 'unknown', 'the run ended before the property "live" held'],
  [
    'act+ final live- safe+ live? live? live? final-timeout',
    'unknown',
    '"live" did not complete at its deadline',
  ],
])('%s is %s', async (script, validity, summary) => {
  expect(await check(script)).toMatchObject({ validity, summary: expect.stringContaining(summary) });
});

it.each([
  ['act@n2+ final live@n2? live+ safe+ live@n2?', 'n2'],
  ['act+ final live@n2+ live+ safe+ recheck live@n3? live@n2? live+ safe+', 'n2 and n3'],
  ['act+ final live@n2? live+ safe+ live@n2+', undefined],
])('%s names the nodes that never answered: %s', async (script, nodes) => {
  const { validity, caveat } = await check(script);
  expect(validity).toBe('valid');
  expect(caveat).toBe(nodes && `the property "live" was not checked on ${nodes} (last error: timeout)`);
});

it('treats an excused deadline as a stall, and excuses nothing else', async () => {
  const { checklist } = await check('act+ final live- safe- final-timeout', {
    reason: 'time is real',
    isStall: true,
  });
  expect(checklist?.map(({ status, obstacle }) => obstacle ?? status)).toEqual(['met', 'violated', 'stall']);
});

it('names each violation, and keeps the other items open when they are accepted', async () => {
  const { violations, checklist = [] } = await check('safe- act- final live? final-timeout');
  expect(violations?.map(({ name }) => name)).toEqual(['property: safe', 'action: act']);
  expect(conclusionOf(withViolationsAccepted(checklist))).toBe('unknown');
});

it.each([
  ['act+ final safe+ live- live- live- live-', undefined, 'stall'],
  ['act+ final safe+ live? final-timeout', undefined, 'stall'],
  ['act+ final safe+ live-', undefined, undefined],
  ['act+ final safe+ live? final-timeout', { reason: 'it needs an operator', isStall: false }, undefined],
] as const)('%s with %o has the obstacle %s', async (script, spec, obstacle) => {
  expect((await check(script, spec)).checklist?.at(-1)?.obstacle).toBe(obstacle);
});
