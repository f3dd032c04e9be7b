import { expect, it } from 'vitest';
import { History } from '../../../checkers/history/history.ts';
import type { JudgedPlan, RecordedExit } from '../../facts/recorded-facts.ts';
import { firstDisturbingExit } from './disturbing-exit.ts';
import { judgedRun } from './judged-run.ts';

const nodes = ['app', 'db', 'worker'];
const roles = nodes.map((name) => ({ name, nodes: [name], clientNodes: name === 'app' ? [name] : [] }));
const plan: JudgedPlan = { nodes, roles, faults: [], environment: 'sim' };
const usedNodes = { app: ['db'], db: [], worker: ['db'] };

it.each<[Partial<RecordedExit>, boolean]>([
  [{ node: 'app' }, true],
  [{ node: 'db' }, true],
  [{ node: 'worker' }, false],
  [{ node: 'worker', code: 2 }, true],
  [{ node: 'db', mayBeJob: true }, false],
  [{ node: 'db', mayBeJob: true, code: 2 }, true],
  [{ node: 'app', code: 2, stage: 'startup', at: undefined }, false],
])('the exit %j disturbs a run: %s', (members, expected) => {
  const exit = {
    code: 0,
    signal: null,
    lastWords: '',
    stage: 'operations',
    at: 5,
    ...members,
  } as RecordedExit;
  const run = judgedRun(plan, History.of([]), { exits: [exit], usedNodes }, false);
  expect(firstDisturbingExit(run) === exit).toBe(expected);
});
