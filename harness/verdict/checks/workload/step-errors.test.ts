import { expect, it } from 'vitest';
import { actionsChecker } from '../../../../checkers/actions/actions-checker.ts';
import { budget } from '../../../../checkers/checker.ts';
import { History } from '../../../../checkers/history/history.ts';
import type { Op } from '../../../../checkers/history/operation.ts';
import { oneRun } from '../../../../checkers/item-evidence.ts';
import { faultBands } from '../../../nemesis/registry.ts';
import { sorted } from '../../outcomes/outcome.fixture.ts';
import { asItems } from '../../outcomes/outcome.ts';
import { judgedRun } from '../../record/judged-run.ts';
import { withOpenCalls } from './step-errors.ts';

const steps = [
  { name: 'act', kind: 'action' },
  { name: 'safe', kind: 'always' },
  { name: 'live', kind: 'eventually' },
  { name: 'suite', kind: 'always', isCommand: true },
] as const;

/** Passed, an outage, an unrecognized error, a schema's error, and an outage that failed an assertion. */
const completions: Record<string, Pick<Op, 'type' | 'error'>> = {
  '+': { type: 'ok' },
  '?': { type: 'info', error: { code: 'store-error', message: 'HTTP 503' } },
  '!': { type: 'info', error: { code: 'unrecognized-error', message: 'seat 7 is odd' } },
  '#': { type: 'info', error: { code: 'invalid-reply', message: 'expected an object' } },
  '=': { type: 'info', error: { code: 'asserted-outage', message: 'status of seat 7: 500 !== 200' } },
};

/** Each word is a fault's call, a phase, or a step with its node and outcome. `healthy` is five successful actions. */
async function judge(script: string) {
  const words = `${script} live+ safe+ suite+`.replaceAll('healthy', 'act+ '.repeat(5).trim()).split(' ');
  const ops = words.flatMap((word, i): Omit<Op, 'index'>[] => {
    const completion = completions[word.slice(-1)];
    const isFault = word === 'kill' || word === 'start';
    const call = completion
      ? { process: i, f: word.replace(/(?:@\w+)?.$/, ''), node: /@(\w+)/.exec(word)?.[1] ?? 'n1' }
      : ({ process: 'nemesis', f: isFault ? word : 'phase', value: word } as const);
    const applied = { type: 'info', value: { status: 'applied', evidence: {} } } as const;
    return [
      { ...call, time: i * 1e9, type: 'invoke' },
      { ...call, time: i * 1e9, ...(completion ?? applied) },
    ];
  });
  const history = History.of(ops);
  const plan = { nodes: ['n1', 'n2'], faults: faultBands(['kill']), environment: 'sim' };
  const result = await actionsChecker({ checker: 'actions', steps }).check(history, budget({}));
  return withOpenCalls(
    asItems('actions', result, oneRun),
    steps,
    judgedRun(plan, history, { exits: [] }, false),
  );
}

it.each([
  ['act+ suite! healthy final', 'the start'],
  ['healthy kill healthy suite! start final', 'kill'],
  ['healthy kill start act+ act+ act+ act? act+ act+ suite! final', 'kill'],
  ['healthy kill start healthy suite@n2! final', 'kill'],
  ['healthy final live+ safe+ recheck suite!', 'the quiet time'],
  ['healthy final live!', 'held later'],
  ['healthy act? kill start final', 'may fail some calls'],
  ['healthy kill start healthy act= final', 'may fail some calls'],
  ['healthy safe= kill start final', 'may fail some calls'],
  ['healthy final live+ live=', 'may fail some calls'],
])('excuses the error in %s', async (script, reason) => {
  expect(sorted(await judge(script))).toMatchObject({
    result: { validity: 'valid' },
    excused: expect.arrayContaining([
      expect.objectContaining({
        reason: expect.stringContaining(reason),
        count: 1,
      }),
    ]),
  });
});

it.each([
  'healthy safe! kill start final',
  'healthy kill safe! start final',
  'healthy kill start act! final',
  'healthy act! final',
  'healthy kill start healthy suite! final',
  'healthy kill start healthy act? suite! final',
  'healthy act# final',
  'act+ act= final',
  'healthy act@n2+ act@n2+ act@n2+ act@n2+ act@n2+ safe@n2= kill start healthy final',
  'healthy safe+ safe= kill start healthy final',
  'healthy act@n2+ act@n2+ act@n2+ act@n2+ act@n2+ final live@n2!',
])('does not excuse the error in %s', async (script) => {
  const { result, checklist, excused } = sorted(await judge(script));
  expect(result).toMatchObject({ validity: 'unknown', summary: expect.stringMatching(/seat 7|an object/) });
  expect(checklist.filter(({ status }) => status !== 'met')).toMatchObject([{ obstacle: 'stall' }]);
  expect(excused.filter(({ excuse }) => excuse !== 'outage-error')).toEqual([]);
});

it.each(['act= healthy final', 'healthy kill act= start act= healthy final'])(
  'does not list an assertion that fails at the start or under a fault, as in %s',
  async (script) => {
    expect(sorted(await judge(script))).toMatchObject({ result: { validity: 'valid' }, excused: [] });
  },
);
