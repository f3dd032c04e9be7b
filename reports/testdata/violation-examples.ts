// Runs with one violation for each kind of evidence.

import type { Counterexample, ViolationEvidence } from '../../checkers/counterexample.ts';
import { History, type NewOp } from '../../checkers/history/history.ts';
import type { Json } from '../../checkers/json.ts';
import type { TestRun } from '../../harness/run-directory/finished-run.ts';
import { ms } from './synthetic-ops.ts';
import { runOf } from './synthetic-run.ts';

/** An operation of a separate process, from `from` to `to` in milliseconds. */
function call(process: number, f: string, value: Json, from: number, to: number, result = value): NewOp[] {
  const op = { process, f, node: `n${process}` };
  return [
    { ...op, type: 'invoke', value, time: from * ms },
    { ...op, type: 'ok', value: result, time: to * ms },
  ];
}

interface Example {
  readonly ops: readonly NewOp[];
  readonly found: Pick<Counterexample, 'shape' | 'sentence'>;
  /** The ids are positions in the history. */
  readonly evidence: ViolationEvidence;
  readonly culprit: number;
}

const examples: Readonly<Record<ViolationEvidence['kind'], Example>> = {
  cycle: {
    ops: [
      ...call(1, 'txn', [['r', 'x', null], ['w', 'y', 1]], 10, 40, [['r', 'x', null], ['w', 'y', 1]]),
      ...call(2, 'txn', [['r', 'y', null], ['w', 'x', 2]], 20, 50, [['r', 'y', null], ['w', 'x', 2]]),
    ],
    found: {
      shape: 'cycle',
      sentence: 'write skew: operations 0 and 1 each missed the write of the other',
    },
    evidence: {
      kind: 'cycle',
      anomaly: 'G2-item',
      steps: [
        { from: 0, to: 1, because: 'operation 0 did not see the value 2 that operation 1 wrote to x' },
        { from: 1, to: 0, because: 'operation 1 did not see the value 1 that operation 0 wrote to y' },
      ],
    },
    culprit: 1,
  },
  elements: {
    ops: [...call(1, 'add', 7, 10, 20), ...call(2, 'add', 8, 15, 30), ...call(3, 'read', null, 100, 120, [8, 9])],
    found: {
      shape: 'lost-element',
      sentence: 'lost element: 7 was added and is missing from the last read',
    },
    evidence: {
      kind: 'elements',
      total: 12,
      elements: [
        { element: 7, fault: 'lost', addedBy: 0, seenBy: 4 },
        { element: 9, fault: 'unexpected', seenBy: 4 },
      ],
    },
    culprit: 4,
  },
  'stale-read': {
    ops: [
      ...call(1, 'write', 1, 10, 20),
      ...call(2, 'write', 2, 30, 40),
      ...call(3, 'read', null, 1_290, 1_300, 1),
    ],
    found: {
      shape: 'stale-read',
      sentence: 'stale read: process 3 read 1, which had been replaced 1.25 s before',
    },
    evidence: { kind: 'stale-read', read: 4, written: 0, newer: 2, staleFor: 1_250 * ms },
    culprit: 4,
  },
  range: {
    ops: [...call(1, 'add', 5, 10, 20), ...call(2, 'read', null, 30, 40, 7)],
    found: {
      shape: 'impossible-count',
      sentence: 'impossible count: n2 read 7, but the changes allow only 5',
    },
    evidence: { kind: 'range', read: 2, found: '7', least: 5, most: 5 },
    culprit: 2,
  },
};

export function runWith(kind: ViolationEvidence['kind']): TestRun {
  const { ops, found, evidence, culprit } = examples[kind];
  const history = History.of([...ops].sort((a, b) => (a.time ?? 0) - (b.time ?? 0)));
  const counterexample: Counterexample = {
    ...found,
    observed: ['operation 0 was observed'],
    because: ['the other results exclude it'],
    evidence,
    operations: history.operations(),
    culprit,
    longestOrder: [],
    deadEnds: [],
    operationsBefore: 40,
    from: history.time(0),
    to: history.time(history.length - 1),
  };
  return runOf(history, {
    conclusion: 'violation',
    sentence: `INVALID: ${found.sentence} (40 operations recorded)`,
    result: { validity: 'invalid', summary: found.sentence, counterexamples: [counterexample] },
  });
}
