import { expect, test } from 'vitest';
import { HistoryBuilder, type NewOp } from '../../../../../checkers/history/history.ts';
import { livenessFailures } from './liveness.ts';
import { forgottenCode } from './repeating-clients.ts';

/** Two clients in the last phase; the second one ends its only call with `last`. */
function failures(last: Partial<NewOp>): readonly string[] {
  const history = new HistoryBuilder();
  const phase = { process: 'nemesis', f: 'phase' } as const;
  history.append({ time: 0, type: 'invoke', ...phase, value: 'final' });
  history.append({ time: 0, type: 'info', ...phase, value: {} });
  for (const [process, end] of [{ type: 'ok' } as const, last].entries()) {
    const call = { process, f: 'write', key: 'k', value: process, node: `n${process + 1}` };
    history.append({ time: 1, type: 'invoke', ...call });
    history.append({ time: 1, type: 'info', ...call, ...end });
  }
  return livenessFailures(history.build(), 2, new Set());
}

test('a client without an answer at the end is a failure of its node', () => {
  const error = { code: 'gave-up', message: 'the client stopped waiting' };
  expect(failures({ type: 'info', error })).toEqual(['no replies from n2 after all faults were healed']);
  expect(failures({ type: 'fail', error: { code: 'no-leader' } })).toHaveLength(1);
  expect(failures({ type: 'ok' })).toEqual([]);
});

test('an expired session is an answer', () => {
  const error = { code: forgottenCode };
  expect(failures({ type: 'info', error })).toEqual([]);
});
