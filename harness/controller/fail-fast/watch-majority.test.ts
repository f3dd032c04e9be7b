import { expect, test } from 'vitest';
import { HistoryBuilder } from '../../../checkers/history/history.ts';
import { faultBands } from '../../nemesis/registry.ts';
import { judgeMajority } from '../../verdict/checks/majority/majority.ts';
import { majorityCheck, majoritySignature } from '../../verdict/names/signatures.ts';
import { judgedRun } from '../../verdict/record/judged-run.ts';
import { kill, nodes, type Step, scriptedRun } from '../../verdict/record/scripted-run.fixture.ts';
import { MajorityWatch } from './watch-majority.ts';

const declared = {
  recoveryTimeoutMs: 10_000,
  nodesAvailableWithMajority: nodes,
  faults: faultBands(['kill']),
};
const restart: Step = [18, 'start', { nodes: { n1: { status: 'applied', was: 'dead', now: 'running' } } }];
const stalled = (plan = {}) =>
  scriptedRun([kill(2, 'n1'), restart], (_, at) => at > 18, { ...declared, ...plan });

async function stopOf(whole = stalled(), known: readonly string[] = []) {
  const history = new HistoryBuilder();
  let now = 0;
  let sentence: string | undefined;
  const run = () =>
    judgedRun(whole.plan, history.build(), { exits: whole.exits.filter(({ at = 0 }) => at <= now) }, true);
  const watch = new MajorityWatch({
    known,
    run,
    onViolation: (found) => {
      sentence = found;
    },
  });
  for (const op of whole.timeline.history) {
    history.append(op);
    now = op.time;
    watch.observe(op);
    await Promise.resolve();
    if (sentence !== undefined)
      return { seconds: now / 1e9, sentence, result: judgeMajority(run()).parts?.[majorityCheck] };
  }
  return undefined;
}

test('a stall stops the run after its fault, with the result of the whole run', async () => {
  const result = judgeMajority(stalled()).parts?.[majorityCheck];
  expect(await stopOf()).toEqual({ seconds: 19, sentence: result?.summary, result });
});

test.each([majorityCheck, majoritySignature, 'liveness'])('it does not if "%s" is known', async (name) => {
  expect(await stopOf(stalled(), [name])).toBeUndefined();
});

test.each([
  ['it is allowed', { allow: ['liveness'] }],
  ['a clock fault may yet excuse it', { faults: faultBands(['kill', 'clock']) }],
])('it does not if %s', async (_, plan) => {
  expect(await stopOf(stalled(plan))).toBeUndefined();
});

test('it does not if a member of the majority exits after the timeout', async () => {
  const exit = { node: 'n2', at: 17e9, stage: 'operations', code: 1, lastWords: '' } as never;
  expect(await stopOf({ ...stalled(), exits: [exit] })).toBeUndefined();
});
