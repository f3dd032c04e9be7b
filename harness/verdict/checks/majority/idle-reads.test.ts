import { expect, test } from 'vitest';
import { HistoryBuilder } from '../../../../checkers/history/history.ts';
import type { Json } from '../../../../checkers/json.ts';
import { faultBands } from '../../../nemesis/registry.ts';
import { sorted } from '../../outcomes/outcome.fixture.ts';
import { judgedRun } from '../../record/judged-run.ts';
import { isolate, nodes, partition, type Step } from '../../record/scripted-run.fixture.ts';
import { checkIdleReads } from './idle-reads.ts';

interface Scenario {
  readonly clients?: string;
  readonly asked?: readonly string[];
  readonly serves?: (second: number) => boolean;
  readonly steps?: readonly Step[];
  /** Members of each failed completion. */
  readonly failure?: object;
  readonly plan?: object;
}

/** Clients only read during a storm from 1 s to 20 s. Only n2 ever serves, by default until 4 s and after the storm. */
function outcomeOf(scenario: Scenario) {
  const { clients = 'turns', asked = nodes, serves = (at) => at < 5 || at > 20, steps = [] } = scenario;
  const storm: Step[] = [
    [1, 'start-storm', { conditions: { electionMs: 500, clients } }],
    [20, 'stop-storm', {}],
  ];
  const history = new HistoryBuilder();
  for (let second = 1; second < 25; second++) {
    const time = second * 1e9;
    for (const [process, node] of asked.entries()) {
      const call = { time, process, node, f: second > 20 ? 'write' : 'read' };
      const error = { code: 'refused', message: node === 'n2' ? 'log is empty' : 'not the leader' };
      history.append({ ...call, type: 'invoke' });
      history.append(
        node === 'n2' && serves(second)
          ? { ...call, type: 'ok' }
          : { ...call, type: 'fail', error, ...scenario.failure },
      );
    }
    for (const [, f, evidence] of [...storm, ...steps].filter(([at]) => at === second)) {
      const call = { time, process: 'nemesis', f } as const;
      history.append({ ...call, type: 'invoke' });
      history.append({ ...call, type: 'info', value: { status: 'applied', evidence: evidence as Json } });
    }
  }
  const plan = {
    nodes,
    faults: faultBands(['storm', 'partition']),
    environment: 'sim',
    progressCalls: ['write'],
    recoveryTimeoutMs: 10_000,
    declaresRaft: true,
    ...scenario.plan,
  } as const;
  return sorted(checkIdleReads(judgedRun(plan, history.build(), { exits: [] }, false)));
}

test('reads that fail until a write comes are a violation, with the error of the node that took it', () => {
  expect(outcomeOf({}).result).toMatchObject({
    validity: 'invalid',
    summary: expect.stringMatching(/all 49 reads failed for 16.0 s from 4.0 s on.*n2 then .*"log is empty"/),
    violations: [{ name: 'no read was served without a write' }],
  });
});

test('a client that follows the leader has asked every node that refused it', () => {
  const failure = { node: 'n3', ext: { refusedBy: nodes, refusals: { n2: 'no entry of this term' } } };
  expect(outcomeOf({ failure }).result?.summary).toContain('with "no entry of this term"');
});

test.each<[string, Scenario]>([
  ['reads return by themselves', { serves: (at) => at < 5 || at > 18 }],
  ['the stall is shorter than the timeout', { plan: { recoveryTimeoutMs: 17_000 } }],
  ['writes fail too', { serves: (at) => at < 5 }],
  ['a heal came before the write', { steps: [isolate(5, 'n1'), [20, 'stop-partition', {}]] }],
  ['a single link is cut', { steps: [partition(5, { n1: ['n2'], n2: ['n1'] })] }],
  ['a member was not asked', { asked: ['n1', 'n2'] }],
])('there is no such violation if %s', (_, scenario) => {
  expect(outcomeOf(scenario).result?.validity).toBe('valid');
});

test('other storms and other protocols are not checked', () => {
  expect(outcomeOf({ clients: 'reads' })).toEqual(sorted());
  expect(outcomeOf({ plan: { declaresRaft: undefined } })).toEqual(sorted());
});

test('a miss is unknown in real time, and --allow liveness accepts it', () => {
  expect(outcomeOf({ plan: { environment: 'local' } }).result?.validity).toBe('unknown');
  expect(outcomeOf({ plan: { allow: ['liveness'] } })).toEqual({
    ...sorted(),
    excused: [expect.objectContaining({ excuse: 'allowed' })],
  });
});
