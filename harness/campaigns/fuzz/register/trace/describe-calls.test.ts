import { describe, expect, it } from 'vitest';
import type { Op } from '../../../../../checkers/history/operation.ts';
import { describeCommand, describeOperation } from './describe-calls.ts';

const op = (more: Partial<Op>): Op => ({
  index: 0,
  time: 0,
  type: 'invoke',
  process: 4,
  f: 'read',
  key: 'x',
  ...more,
});
describe('a client operation', () => {
  it.each([
    [{}, 'process 4: invokes read x'],
    [{ f: 'write', value: 3 }, 'process 4: invokes write x = 3'],
    [{ f: 'cas', value: [1, 2] }, 'process 4: invokes cas x from 1 to 2'],
    [{ type: 'ok' }, 'process 4: read ok, x is absent'],
    [{ type: 'ok', value: 3 }, 'process 4: read ok, x = 3'],
    [{ type: 'ok', f: 'write', value: 3 }, 'process 4: write ok'],
    [{ type: 'ok', f: 'cas', value: [3, 4] }, 'process 4: cas ok'],
    [
      { type: 'fail', f: 'cas', error: { code: 'cas-mismatch' }, found: { value: 7 } },
      'process 4: cas failed, x = 7',
    ],
    [
      { type: 'info', f: 'write', error: { code: 'timeout' } },
      'process 4: write has an unknown outcome (timeout)',
    ],
  ] as const)('with %j is described', (more, words) => {
    expect(describeOperation(op(more as Partial<Op>))).toBe(words);
  });
});

it('a command has the same description with and without a session', () => {
  const command = { op: 'cas', key: 'x', from: 1, to: 2 } as const;
  expect(describeCommand(command)).toBe('cas x from 1 to 2');
  expect(describeCommand({ op: 'once', atMs: 0, session: 1, sequence: 1, command })).toBe(
    'cas x from 1 to 2',
  );
});
