import { assert, expect, it } from 'vitest';
import type { Counterexample } from '../../../../checkers/counterexample.ts';
import { History, type NewOp } from '../../../../checkers/history/history.ts';
import { runOf } from '../../../../reports/testdata/synthetic-run.ts';
import { faultBands } from '../../../nemesis/registry.ts';
import { writeLooseScript } from './loose-script.ts';

const ms = 1_000_000;
const evidence = { targets: ['n1'] };

/** n1 missed the write, because its restart had only begun. */
const ops: readonly NewOp[] = [
  { process: 'nemesis', time: 1000 * ms, type: 'invoke', f: 'kill' },
  { process: 'nemesis', time: 1100 * ms, type: 'info', f: 'kill', value: { status: 'applied', evidence } },
  { process: 'nemesis', time: 2000 * ms, type: 'invoke', f: 'start' },
  { process: 1, time: 2100 * ms, type: 'invoke', f: 'write', key: 'k', value: 2 },
  { process: 1, time: 2200 * ms, type: 'ok', f: 'write', key: 'k', value: 2 },
  { process: 'nemesis', time: 3000 * ms, type: 'info', f: 'start', value: { status: 'applied', evidence } },
  { process: 0, time: 3500 * ms, type: 'invoke', f: 'read', key: 'k' },
  { process: 0, time: 3510 * ms, type: 'ok', f: 'read', key: 'k', value: 1 },
];

function script(isRepeated: boolean) {
  const history = History.of(ops);
  const operations = history.operations();
  const checker = { checker: 'linearizable', model: 'cas-register' } as const;
  const run = runOf(history, { plan: { faults: faultBands(['kill']), checker } });
  const found = { key: 'k', operations, culprit: operations[1]?.id, from: 0, to: 3510 * ms };
  const recording = writeLooseScript(run, found as unknown as Counterexample, isRepeated);
  assert(recording);
  return recording;
}

it('heals a fault only after the operations that completed before the original heal', () => {
  const { calls, operations = [] } = script(false);
  expect(calls.map(({ f, atMs }) => [f, atMs])).toEqual([
    ['kill', 500],
    ['start', 1850],
    ['start', 3260],
  ]);
  // At the end, each node shows whether the newer value is still there.
  expect(new Set(operations.slice(2).map(({ f, thread }) => `${f} ${thread}`)).size).toBe(5);
  expect(operations.slice(0, 2).map(({ f, atMs }) => [f, atMs])).toEqual([
    ['write', 1600],
    ['read', 3100],
  ]);
});

it('repeats the last read from the heal onward, since recovery time varies', () => {
  const times = script(true).operations?.flatMap(({ f, atMs }) => (f === 'read' ? [atMs] : [])) ?? [];
  expect(times.slice(0, 2)).toEqual([1850, 1900]);
  expect(times).toContain(4900);
});
