import { expect, it } from 'vitest';
import { faultSpans } from '../faults/fault-spans.ts';
import {
  done,
  fail,
  fault,
  invoke,
  ok,
  phase,
  type ScriptedOp,
  scripted,
} from '../history/scripted-history.fixture.ts';
import { longestWaits } from './longest-waits.ts';

const at = (seconds: number, ops: readonly ScriptedOp[]) => ops.map((op) => ({ ...op, time: seconds * 1e9 }));
const served = (seconds: number) => at(seconds, done(0, 'read'));
const refused = (...times: readonly number[]) =>
  times.flatMap((seconds) => at(seconds, [invoke(0, 'read'), fail(0, 'read')]));
const cut = (seconds: number) => at(seconds, fault('cut', 'applied'));
const heal = (seconds: number) => at(seconds, fault('heal', 'applied'));
const written = (seconds: number) => at(seconds, done(2, 'write'));
const unwritten = (seconds: number) => at(seconds, [invoke(2, 'write'), fail(2, 'write')]);
const slowCall = (from: number, to: number) =>
  [at(from, [invoke(1, 'read')]), at(to, [ok(1, 'read')])].flat();
const on = (node: string, ops: readonly ScriptedOp[]) => ops.map((op) => ({ ...op, node }));
const finalReads = [
  cut(0),
  heal(0),
  at(0, phase('final')),
  ...['n1', 'n2', 'n3'].map((node) => on(node, served(0))),
];

it.each<[string, readonly (readonly ScriptedOp[])[], recovery: number, outage: number]>([
  [
    'an outage continues after the heal',
    [served(0), cut(1), refused(1, 2), heal(2), refused(3), served(4)],
    2,
    4,
  ],
  [
    'reads succeed while writes are refused',
    [
      written(0),
      cut(0),
      heal(1),
      ...[1, 2, 3].flatMap((time) => [served(time), unwritten(time)]),
      written(4),
    ],
    3,
    4,
  ],
  [
    'a heal takes time',
    [
      served(0),
      cut(0),
      at(1, fault('heal', 'applied').slice(0, 1)),
      refused(1, 2, 3),
      at(3, fault('heal', 'applied').slice(1)),
      served(4),
    ],
    3,
    4,
  ],
  ['a call hangs for the whole recovery', [served(0), cut(1), heal(2), slowCall(2, 32)], 30, 30],
  [
    'the next fault begins before the first success',
    [served(0), cut(1), refused(1), heal(2), refused(2), cut(3), refused(3, 5, 8), heal(9), served(9)],
    1,
    9,
  ],
  [
    'one of two faults is healed',
    [
      served(0),
      cut(1),
      at(1, fault('kill', 'applied')),
      heal(1),
      refused(1, 2, 3),
      at(3, fault('start', 'applied')),
      served(4),
    ],
    1,
    4,
  ],
  ['the store fails again after a success', [cut(0), heal(1), served(1), refused(2, 3, 4), served(5)], 4, 4],
  ['nothing succeeds until the end', [served(0), cut(0), heal(1), refused(1, 2, 3)], 2, 3],
  [
    'clients slow down during an outage',
    [served(0), cut(0), refused(1, 2, 4, 8), heal(8), served(16)],
    8,
    16,
  ],
  ['clients pause between two refusals', [cut(0), heal(1), served(1), refused(1, 31), served(32)], 1, 1],
  ['one node of three leaves a final read unanswered', [...finalReads, on('n3', refused(1, 2, 3))], 0, 0],
  [
    'all final reads go to the leader, which leaves them unanswered',
    [
      ...['n1', 'n2', 'n3'].map((node) => on(node, served(0))),
      cut(0),
      heal(0),
      at(0, phase('final')),
      on('n1', [...served(0), ...refused(1, 2, 3)]),
    ],
    3,
    3,
  ],
  [
    'most nodes leave a final read unanswered',
    [...finalReads, on('n3', refused(1, 2)), on('n2', refused(3))],
    3,
    3,
  ],
  [
    'the cluster is slow to start',
    [slowCall(0, 20), at(20, phase('warm-up')), served(20), cut(20), heal(20), served(21)],
    1,
    1,
  ],
])('%s', (_, ops, recovery, outage) => {
  const history = scripted(...ops.flat());
  const spans = faultSpans(history, [
    { name: 'cut', from: ['cut'], to: ['heal'], colour: '' },
    { name: 'kill', from: ['kill'], to: ['start'], colour: '' },
  ]);
  expect(longestWaits(history, spans, ['write'])).toEqual({
    longestMs: recovery * 1_000,
    longestOutageMs: outage * 1_000,
  });
});
