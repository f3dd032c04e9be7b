import { expect, it } from 'vitest';
import { budget } from '../../checker.ts';
import { History, type NewOp } from '../../history/history.ts';
import { transactional } from '../transactional.ts';

it.each([
  [[5, 9], false],
  [[9], true],
  [[5, 7], true],
])(
  'after reading [5] and appending 9, a read of %j in another order is internal: %s',
  async (list, isInternal) => {
    const transactions = [
      ...[5, 6, 7].map((element) => [['append', 'k', element]]),
      [['r', 'k', [5, 6, 7]]],
      [
        ['r', 'k', [5]],
        ['append', 'k', 9],
        ['r', 'k', list],
      ],
    ];
    const ops = transactions.flatMap((value, process) =>
      ['invoke', 'ok'].map((type) => ({ type, process, f: 'txn', value, time: 0 }) as NewOp),
    );
    const result = JSON.stringify(await transactional().check(History.of(ops), budget({})));
    expect(result).toContain('incompatible order');
    expect(result.includes('internal')).toBe(isInternal);
  },
);
