// Compares the verdicts on small random histories with the result of trying every execution.

import { describe, expect, it } from 'vitest';
import type { Level } from '../levels.ts';
import { tableOfHistory } from '../table-of-history.ts';
import type { DataType } from '../transaction-table.ts';
import { checkTransactions } from '../transactional.ts';
import { isSerializable, isSnapshotIsolated, type TimeRule } from './every-execution.fixture.ts';
import { randomTransactions } from './random-transactions.fixture.ts';
import { historyOf } from './scripted-transactions.fixture.ts';

const isLong = process.env.FAULTLINE_LONG === '1';
const firstSeed = Number(process.env.FAST_CHECK_SEED ?? 1);
const count = isLong ? 300_000 : 3_000;

const rules: readonly (readonly [Level, typeof isSerializable, TimeRule])[] = [
  ['serializable', isSerializable, 'none'],
  ['strong-session-serializable', isSerializable, 'sessions'],
  ['strict-serializable', isSerializable, 'real time'],
  ['snapshot-isolation', isSnapshotIsolated, 'none'],
  ['strong-session-snapshot-isolation', isSnapshotIsolated, 'sessions'],
  ['strong-snapshot-isolation', isSnapshotIsolated, 'real time'],
];

describe.each<DataType>(['lists', 'registers'])('%s', (dataType) => {
  it(`has the verdicts of every execution, for ${count} histories from seed ${firstSeed}`, () => {
    for (let seed = firstSeed; seed < firstSeed + count; seed++) {
      const transactions = randomTransactions(seed, dataType, 4);
      const { verdicts } = checkTransactions(tableOfHistory(historyOf(transactions, dataType)));
      const expected = rules.map(([level, holds, rule]) => [
        level,
        holds(transactions, rule) ? 'holds' : 'broken',
      ]);
      expect(
        rules.map(([level]) => [level, verdicts.get(level)]),
        `seed ${seed}`,
      ).toEqual(expected);
    }
  }, 600_000);
});
