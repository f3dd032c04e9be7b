import { expect, it } from 'vitest';
import { History } from '../../../checkers/history/history.ts';
import type { Json } from '../../../checkers/json.ts';
import { faultBands } from '../../nemesis/registry.ts';
import { judgedRun } from '../check-run.ts';
import { idleReplicas } from './idle-replicas.ts';

const fault = (seconds: number, f: string, now: string) => {
  const call = { process: 'nemesis', f, time: seconds * 1e9 } as const;
  const value = {
    status: 'applied',
    evidence: { targets: ['n2'], nodes: { n2: { status: 'applied', now } } },
  };
  return [{ ...call, type: 'invoke' } as const, { ...call, type: 'info', value } as const];
};
const call = (seconds: number, node: string, f: string, value: Json) =>
  (['invoke', 'ok'] as const).map((type) => ({ process: 0, node, f, type, value, time: seconds * 1e9 }));
const plan = {
  nodes: ['n1', 'n2'],
  faults: faultBands(['kill']),
  environment: 'sim',
  workload: 'set',
  lapCalls: [],
};

/** n2 misses an add, and is healed at second 3. */
function listed(after: ReturnType<typeof call>, behindAtEnd: readonly string[] = []) {
  const outage = [...fault(1, 'kill', 'dead'), ...call(2, 'n1', 'add', 1), ...fault(3, 'start', 'running')];
  const history = History.of([...outage, ...after, ...call(9, 'n1', 'add', 3)]);
  const events = idleReplicas(judgedRun(plan, history, { exits: [] }, false), behindAtEnd);
  return events.map(({ sentence }) => sentence);
}

it('lists a replica that stays behind until the next write', () => {
  expect(listed(call(8, 'n2', 'read', []))).toEqual([
    'n2 may catch up only with the next write: 5.0 s after a heal, and before any write, it still lacked 1 acknowledged write',
  ]);
});

it.each<[string, Parameters<typeof listed>]>([
  ['is behind only just after the heal', [call(3.5, 'n2', 'read', [])]],
  ['catches up by itself', [[...call(5, 'n2', 'read', []), ...call(8, 'n2', 'read', [1])]]],
  ['is behind in spite of a write', [[...call(3.5, 'n1', 'add', 2), ...call(8, 'n2', 'read', [])]]],
  ['never catches up', [call(8, 'n2', 'read', []), ['n2']]],
])('does not list one that %s', (_, given) => {
  expect(listed(...given)).toEqual([]);
});
