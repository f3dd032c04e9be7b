import { expect, it } from 'vitest';
import { History } from '../../../../checkers/history/history.ts';
import { cluster } from '../../../../checkers/raft/cluster.fixture.ts';
import type { RaftEvent } from '../../../../checkers/raft/events.ts';
import { excusedLine } from '../../../../reports/model/verdict/excused-events.ts';
import { faultBands } from '../../../nemesis/registry.ts';
import { sorted } from '../../outcomes/outcome.fixture.ts';
import { judgedRun } from '../../record/judged-run.ts';
import { raftFindingsOf } from './raft-findings.ts';
import { checkStaleTerms } from './stale-terms.ts';

const everySecond = Array.from({ length: 31 }, (_, i) => 10 + i);

/** n2 has replaced n1, which sends term 1 at these seconds. `calls` has the second of each fault call on n1. */
function warningsFor(seconds: readonly number[], calls: Record<string, number> = {}, informed = 'n1') {
  const c = cluster();
  c.ask('n2', 'n3', 2, [1, 1]);
  c.append('n2', informed, 2, [1, 1], []);
  const message = { type: 'append', term: 1, entries: [] } as const;
  const late = seconds.map(
    (at): RaftEvent => ({ kind: 'send', time: at * 1e9, node: 'n1', peer: 'n3', message }),
  );
  const value = { status: 'applied', evidence: { nodes: { n1: { status: 'applied' } } } };
  const history = History.of(
    Object.entries({ ...calls, phase: 50 }).flatMap(([f, at]) => [
      { process: 'nemesis', f, time: at * 1e9, type: 'invoke' } as const,
      { process: 'nemesis', f, time: at * 1e9, type: 'info', value } as const,
    ]),
  );
  const plan = {
    nodes: ['n1', 'n2', 'n3'],
    faults: faultBands(['partition', 'membership']),
    environment: 'sim',
  };
  const run = judgedRun(plan, history, { exits: [] }, false);
  const raftFindings = raftFindingsOf({ source: 'network', events: [...c.events, ...late] }, run, []);
  return sorted(checkStaleTerms({ raftFindings })).excused;
}

it('names the node, its old term and the time without faults', () => {
  const warnings = warningsFor(everySecond, { 'start-partition': 28.5, 'stop-partition': 38 });
  expect(warnings).toMatchObject([
    {
      sentence: 'n1 kept sending term 1 for 20 s without a fault (22 requests), although it had seen term 2',
    },
  ]);
  expect(warnings.map(({ level }) => level)).toEqual(['warning']);
  expect(warnings.map(excusedLine).join()).toContain('had seen term 2. Excused');
});

it.each<[string, ...Parameters<typeof warningsFor>]>([
  ['a few late messages', [10, 20, 40]],
  ['a queue that drains', everySecond.map((at) => at / 10)],
  ['messages during a fault', everySecond, { 'start-partition': 1, 'stop-partition': 38 }],
  ['messages during a fault that never ends', everySecond, { 'start-partition': 1 }],
  ['messages that end before the last fault', everySecond, { 'start-partition': 41, 'stop-partition': 42 }],
  ['a node that was removed', everySecond, { shrink: 1, grow: 2 }],
  ['a node that the others no longer talk to', everySecond, {}, 'n3'],
])('does not warn of %s', (_, ...run) => {
  expect(warningsFor(...run)).toEqual([]);
});
