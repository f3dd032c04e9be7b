import { expect, it } from 'vitest';
import { scripted } from '../../../../checkers/linearizability/testing/history-script.fixture.ts';
import { judgedRun } from '../../record/judged-run.ts';
import { uncheckedDeletes } from './unchecked-deletes.ts';

it.each([
  ['0 invoke write 1; 0 ok write 1', ['too few successful writes']],
  ['0 invoke delete; 0 info delete; 1 invoke read; 1 ok read', ['none acknowledged']],
  ['1 invoke read; 0 invoke delete; 0 ok delete; 1 ok read', ['no read of a deleted key']],
  ['0 invoke delete; 0 ok delete; 1 invoke read; 1 ok read', []],
])('after %s, deletes are unchecked for the reasons %j', (script, reasons) => {
  const plan = { nodes: ['n1'], faults: [], environment: 'sim', additions: ['deletes'] } as const;
  const run = judgedRun(plan, scripted(script.replaceAll(';', '\n')), { exits: [] }, false);
  expect(uncheckedDeletes(run).map(({ why }) => why)).toEqual(
    reasons.map((each) => expect.stringContaining(each)),
  );
});
