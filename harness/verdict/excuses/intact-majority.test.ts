import { expect, it } from 'vitest';
import { History, type NewOp } from '../../../checkers/history/history.ts';
import type { Json } from '../../../checkers/json.ts';
import type { JudgedPlan, NodeReturn, RecordedExit } from '../../facts/recorded-facts.ts';
import { faultBands } from '../../nemesis/registry.ts';
import { judgedRun } from '../record/judged-run.ts';
import { excuseOutage } from './excuses.ts';

const nodes = ['n1', 'n2', 'n3'];

function fault(seconds: number, f: string, node: string, seen: Record<string, Json> = {}): NewOp[] {
  const value = {
    status: 'applied',
    evidence: { nodes: { [node]: { status: 'applied', now: 'running', ...seen } } },
  };
  return [
    { process: 'nemesis', f, time: seconds * 1e9, type: 'invoke' },
    { process: 'nemesis', f, time: seconds * 1e9 + Number(seen['ms'] ?? 0) * 1e6, type: 'info', value },
  ];
}

const write = (seconds: number, node = 'n2'): NewOp[] => [
  { process: 0, node, f: 'write', value: 1, time: seconds * 1e9, type: 'invoke' },
  { process: 0, node, f: 'write', value: 1, time: seconds * 1e9 + 1, type: 'ok' },
];

interface Run {
  readonly ops: readonly NewOp[][];
  readonly returns?: Readonly<Record<string, Partial<NodeReturn>>>;
  readonly exits?: readonly RecordedExit[];
  readonly plan?: Partial<JudgedPlan>;
  readonly outage?: readonly string[];
}

function excuseOf({ ops, returns = {}, exits = [], plan, outage = nodes }: Run): string | undefined {
  const history = History.of(ops.flat().toSorted((a, b) => a.time - b.time));
  const faults = faultBands(['corrupt', 'power', 'kill', 'disk-full']);
  const nodeReturns = nodes.map(
    (node): NodeReturn => ({ node, role: 'db', state: 'back', detail: '', ...returns[node] }),
  );
  const whole = { nodes, faults, environment: 'sim', progressCalls: ['write'], ...plan };
  return excuseOutage({ nodes: outage }, judgedRun(whole, history, { exits, nodeReturns }, false))?.id;
}

const leads = (leader: string): NewOp[] => [
  { process: 'nemesis', f: 'await-leader', time: 9e9, type: 'invoke' },
  {
    process: 'nemesis',
    f: 'await-leader',
    time: 9e9,
    type: 'info',
    value: { status: 'applied', evidence: { leader } },
  },
];

const corrupt = fault(1, 'corrupt', 'n1');
const power = [fault(1, 'power-off', 'n1', { now: 'dead' }), fault(3, 'power-on', 'n1')];
const down = { n1: { state: 'down' } } as const;
const exits: RecordedExit[] = [
  { node: 'n1', code: 1, signal: null, lastWords: '', stage: 'operations', at: 5e9 },
];
const stateLosses = [{ faults: ['power'], nodes }];
const syncsLater = { stateLosses, unsyncedNodes: nodes };
const waited = fault(1, 'corrupt', 'n1', { ms: 6_100, readyMs: 100, othersLeftAloneMs: 5_000 });

it.each<[string, Run]>([
  ['the damaged node is a healthy follower', { ops: [corrupt, leads('n2')] }],
  ['only an intact node does not serve', { ops: [corrupt, leads('n3')], outage: ['n2'] }],
  ['the others served after it had exited', { ops: [corrupt, write(6)], returns: down, exits }],
  ['they served while it waited for them', { ops: [waited, write(4)], returns: down }],
  ['they served while it had no power', { ops: [...power, write(2)], returns: down, plan: syncsLater }],
])('an intact majority has no excuse if %s', (_, run) => {
  expect(excuseOf(run)).toBeUndefined();
});

it.each<[string, Run, string]>([
  ['may be a fixed primary', { ops: [corrupt, write(2)], returns: down, exits }, 'corrupted'],
  ['is back, perhaps as a read-only primary', { ops: power, plan: syncsLater }, 'lost-state'],
  ['is back, and only another role has a leader', { ops: [corrupt, leads('coordinator')] }, 'corrupted'],
  ['is back and still the leader', { ops: [corrupt, leads('n1')] }, 'corrupted'],
  ['is down, and may be a synchronous standby', { ops: [corrupt, leads('n2')], returns: down }, 'corrupted'],
  ['ran during the only write', { ops: [waited, write(1.5)], returns: down }, 'corrupted'],
  [
    'may be the one that the node needs',
    { ops: [corrupt, write(6)], returns: down, exits, outage: ['n3'] },
    'corrupted',
  ],
  ['is not the only one', { ops: [corrupt, fault(2, 'corrupt', 'n2'), leads('n3')] }, 'corrupted'],
  [
    'is needed in place of a removed one',
    { ops: [corrupt, leads('n3')], returns: { n2: { conditions: ['removed'] } } },
    'corrupted',
  ],
  [
    'has a peer with a full disk',
    { ops: [corrupt, fault(2, 'fill-disk', 'n2'), leads('n3')] },
    'needs-operator',
  ],
  [
    'is the one that does not serve',
    { ops: [...power, write(2)], plan: syncsLater, outage: ['n1'] },
    'lost-state',
  ],
  ['never claimed to rely on replicas', { ops: [...power, write(2)], plan: { stateLosses } }, 'lost-state'],
])('an outage is excused if the damaged node %s', (_, run, id) => {
  expect(excuseOf(run)).toBe(id);
});
