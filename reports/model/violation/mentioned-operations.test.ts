import { describe, expect, it } from 'vitest';
import type { CheckResult } from '../../../checkers/checker.ts';
import type { Counterexample } from '../../../checkers/counterexample.ts';
import { History } from '../../../checkers/history/history.ts';
import { operationText, outcomeOf } from '../../text/operation-text.ts';
import { invalidKeysWithoutCounterexample } from '../operations/key-verdicts.ts';
import { furtherViolations } from './describe-violation.ts';
import { drawnOperations, mentionedOperations } from './mentioned-operations.ts';

const write = { f: 'write', key: 'k', value: 1 };
const history = History.of([
  { time: 0, process: 0, node: 'n1', type: 'invoke', ...write },
  { time: 1e9, process: 0, node: 'n1', type: 'ok', ...write },
  { time: 2e9, process: 1, type: 'invoke', ...write, value: 2 },
  { time: 3e9, process: 1, type: 'fail', ...write, value: 2 },
  { time: 4e9, process: 2, type: 'invoke', f: 'cas', key: 'k', value: [1, 3] },
  { time: 5e9, process: 'nemesis', type: 'invoke', f: 'kill' },
  { time: 6e9, process: 3, type: 'invoke', f: 'read', key: 'k' },
  { time: 7e9, process: 3, type: 'ok', f: 'read', key: 'k', value: 3 },
]);

function found(because: readonly string[]): Counterexample {
  const read = history.operations().filter(({ id }) => id === 6);
  return {
    key: 'k',
    shape: 'other',
    sentence: 'process 3 read 3 (operation 6)',
    observed: [],
    because,
    operations: read,
    culprit: 6,
    longestOrder: [],
    deadEnds: [],
    operationsBefore: 4,
    from: 6e9,
    to: 7e9,
  };
}

describe('operations that are mentioned but not shown', () => {
  it('are described', () => {
    const because = ['operation 4 or operation 0 came before operation 6', 'operation 2 did not'];
    expect(mentionedOperations(found(because), history)).toEqual([
      'operation 0, process 0 on n1: write 1 → ok (0.000 s to 1.000 s)',
      'operation 2, process 1: write 2 → failed (2.000 s to 3.000 s)',
      'operation 4, process 2: cas 1 ⇒ 3 → unknown (4.000 s)',
    ]);
  });

  it('are drawn with a single operation, as is the writer of its value', () => {
    const alone = found(['operation 2 did not']);
    const drawn = drawnOperations(alone, alone.operations, history);
    expect(drawn.map((operation) => operationText(operation))).toEqual([
      'write 2 → failed',
      'cas 1 ⇒ 3 → unknown',
      'read → 3',
    ]);
    expect(drawn.map(outcomeOf)).toEqual(['fail', 'info', 'ok']);
    const several = history.operations();
    expect(drawnOperations(alone, several, history, [])).toBe(several);
  });

  it('do not include shown ones, faults and unknown ids', () => {
    const because = [
      'operation 6 is shown',
      'operation 1 completes',
      'operation 5 is a fault',
      'operation 99',
    ];
    expect(mentionedOperations(found(because), history)).toEqual([]);
  });
});

describe('invalid keys without a counterexample', () => {
  const perKey = ['k', 'a', 'b'].map((key) => ({ key, validity: 'invalid' as const }));
  const linearizable: CheckResult = {
    validity: 'invalid',
    summary: '',
    details: { perKey: [...perKey, { key: 'c', validity: 'valid' }] },
    counterexamples: [found([])],
  };
  const result: CheckResult = {
    ...linearizable,
    parts: { linearizable, stats: { validity: 'valid', summary: '' } },
  };

  it('are counted for all checks together', () => {
    expect(invalidKeysWithoutCounterexample(result)).toBe(2);
    expect(furtherViolations(result, 1, 'report.html')).toEqual(['2 more keys are not linearizable.']);
    expect(furtherViolations(result, 0, 'report.html')[0]).toBe('1 more violation in report.html.');
    expect(furtherViolations({ validity: 'valid', summary: '' }, 1, 'report.html')).toEqual([]);
  });
});
