import { expect, test } from 'vitest';
import { HistoryBuilder } from '../../../../checkers/history/history.ts';
import type { Json } from '../../../../checkers/json.ts';
import { kill } from '../../../nemesis/process/process-faults.ts';
import { faultBands } from '../../../nemesis/registry.ts';
import { whyNoLeaderChange } from './leader-change.ts';

const second = 1e9;
const plan = { nodes: ['n1', 'n2', 'n3'], faults: [kill.description.band] };
const claim = (seconds: number, node: string, term: number) => ({
  time: seconds * second,
  wallMs: seconds * 1000,
  node,
  term,
});

/** A kill of these nodes for three seconds. */
function killed(...targets: string[]) {
  const history = new HistoryBuilder();
  const add = (seconds: number, f: string, type: 'invoke' | 'info', value: Json) =>
    history.append({ time: seconds * second, process: 'nemesis', f, type, value });
  for (const [f, at] of [
    ['kill', 5],
    ['start', 8],
  ] as const) {
    add(at, f, 'invoke', 'all');
    add(at, f, 'info', { status: 'applied', evidence: { targets } });
  }
  return history.build();
}

test('notes leader faults that caused no failover, with the flag that makes them longer', () => {
  expect(whyNoLeaderChange(plan, killed('n2'), [claim(0, 'n2', 1)])).toMatch(
    /^the leader never changed, although faults hit n2 for up to 3\.0 s; .*--nemesis-interval/,
  );
});

test('a leader that was only inferred may be a fixed primary, and gets no note', () => {
  expect(whyNoLeaderChange(plan, killed('n2'), [{ ...claim(0, 'n2', 0), isInferred: true }])).toBeUndefined();
});

test('there is no note if a leader changed, none was seen, none was hit, or no other node could lead', () => {
  const one = [claim(0, 'n2', 1)];
  expect(whyNoLeaderChange(plan, killed('n2'), [...one, claim(6, 'n3', 2)])).toBeUndefined();
  expect(whyNoLeaderChange(plan, killed('n2'), [])).toBeUndefined();
  expect(whyNoLeaderChange(plan, killed('n1', 'n3'), one)).toBeUndefined();
  expect(whyNoLeaderChange({ ...plan, nodes: ['n2'] }, killed('n2'), one)).toBeUndefined();
  expect(whyNoLeaderChange({ ...plan, faults: [] }, killed('n2'), one)).toBeUndefined();
});

test('a test with partitions gets no note, since it lists a missing failover', () => {
  const faults = faultBands(['partition', 'kill']);
  expect(whyNoLeaderChange({ ...plan, faults }, killed('n2'), [claim(0, 'n2', 1)])).toBeUndefined();
});
