import { expect, it } from 'vitest';
import { type ScriptedOp, scripted } from '../../../checkers/history/scripted-history.fixture.ts';
import type { Json } from '../../../checkers/json.ts';
import { recovery } from './guarantees/recovery.ts';
import { measureRounds } from './measure-rounds.ts';

const seconds = (count: number) => Math.round(count * 1e9);
const nemesis = (type: 'invoke' | 'info', f: string, time: number, value?: Json): ScriptedOp => ({
  type,
  process: 'nemesis',
  f,
  time: seconds(time),
  ...(value === undefined ? {} : { value }),
});
const write = (from: number): ScriptedOp[] => [
  { type: 'invoke', process: 0, f: 'write', value: from, node: 'n3', time: seconds(from) },
  { type: 'ok', process: 0, f: 'write', value: from, node: 'n3', time: seconds(from + 0.1) },
];
const dead = { now: 'dead', was: 'running', status: 'applied' };

it('counts successes without a majority only after the fault has taken effect', () => {
  const history = scripted(
    ...write(1),
    nemesis('invoke', 'kill', 2, 'majority'),
    ...write(4),
    nemesis('info', 'kill', 5, { status: 'applied', evidence: { nodes: { n1: dead, n2: dead } } }),
    ...write(7),
    nemesis('invoke', 'start', 9),
    nemesis('info', 'start', 10, { status: 'applied', evidence: {} }),
    ...write(11),
  );
  const bands = [{ name: 'kill', from: ['kill'], to: ['start'], colour: '' }];
  const [round] = measureRounds(history, { nodes: ['n1', 'n2', 'n3'], bands, leaders: [] });
  expect(round).toMatchObject({ hasMajority: false, withoutMajority: 1 });
});

it('a store that serves again only after a second restart has not recovered from the first one', () => {
  const restart = (time: number): ScriptedOp[] => [
    nemesis('invoke', 'kill', time, 'all'),
    nemesis('info', 'kill', time + 0.1, { status: 'applied', evidence: { nodes: { n3: dead } } }),
    nemesis('invoke', 'start', time + 1),
    nemesis('info', 'start', time + 1.1, { status: 'applied', evidence: {} }),
  ];
  const history = scripted(...write(1), ...restart(2), ...restart(6), ...write(8));
  const bands = [{ name: 'kill', from: ['kill'], to: ['start'], colour: '' }];
  const rounds = measureRounds(history, { nodes: ['n3'], bands, leaders: [] });
  expect(rounds.map(({ repair: heal }) => heal.allServedMs)).toEqual([undefined, 1_100]);
  const result = { name: 'recovery-kill', conclusion: 'valid', sentence: '', reason: '', rounds } as const;
  const { standing, plot } = recovery.assess([result]);
  expect(standing).toBe('broken');
  // The worst value, not a missing one.
  expect(plot?.groups).toMatchObject([{ values: [7_000, 1_100] }]);
});

it('measures throughput by the assigned node of each client, also if the primary answers for all', () => {
  const history = scripted(
    ...write(1),
    nemesis('invoke', 'kill', 2, 'one'),
    nemesis('info', 'kill', 2.1, { status: 'applied', evidence: { nodes: { n3: dead } } }),
    ...write(3).map((op) => ({ ...op, node: 'n2' })),
    nemesis('invoke', 'start', 4),
    nemesis('info', 'start', 4.1, { status: 'applied', evidence: {} }),
  );
  const bands = [{ name: 'kill', from: ['kill'], to: ['start'], colour: '' }];
  const [round] = measureRounds(history, { nodes: ['n1', 'n2', 'n3'], bands, leaders: [], concurrency: 3 });
  expect(round?.healthy).toEqual(round?.faulty);
});
