import { expect, it } from 'vitest';
import {
  historyOf,
  type ScriptedOperation,
} from '../transactions/differential/scripted-transactions.fixture.ts';
import { registerReads } from '../transactions/registers/register-reads.ts';
import { tableOfHistory } from '../transactions/table-of-history.ts';
import { certainWrites } from './certain-writes.ts';
import { maxVersions, staleReads } from './stale-reads.ts';

type Timed = readonly [invoked: number, completed: number, ...operations: Omit<ScriptedOperation, 'key'>[]];

function staleIn(...transactions: readonly Timed[]) {
  const scripted = transactions.map(([invoked, completed, ...operations], process) => {
    return {
      operations: operations.map((one) => ({ key: 0, ...one })),
      type: 'ok',
      process,
      invoked,
      completed,
    } as const;
  });
  const history = historyOf(scripted, 'registers');
  const table = tableOfHistory(history);
  const reads = registerReads(table);
  return staleReads(history, table, reads, certainWrites(table, reads));
}

it('counts the newer writes, and the time since the first of them', () => {
  expect(
    staleIn(
      [0, 1, { write: 1 }],
      [2, 3, { write: 2 }],
      [4, 5, { write: 3 }],
      [6, 7, { result: 1 }],
      [8, 9, { result: 3 }],
    ),
  ).toEqual([{ id: 6, nanos: 3, versions: 2 }]);
});

it('takes no write for newer that overlapped the one that was read', () => {
  expect(
    staleIn([0, 2, { write: 1 }], [1, 3, { write: 2 }], [4, 5, { result: 1 }], [6, 7, { result: 2 }]),
  ).toEqual([]);
});

it('takes the write that was read for no newer one, even if it began later', () => {
  expect(staleIn([0, 1, { result: 1 }], [2, 5, { write: 1 }], [3, 4, { result: 1 }])).toEqual([]);
});

it('counts no write that its own transaction replaced', () => {
  expect(
    staleIn([0, 1, { write: 1 }, { write: 2 }], [2, 3, { result: null }], [4, 5, { result: 2 }]),
  ).toEqual([{ id: 2, nanos: 1, versions: 1 }]);
});

it(`counts up to ${maxVersions} writes`, () => {
  const writes = Array.from(
    { length: maxVersions + 5 },
    (_, i): Timed => [2 * i, 2 * i + 1, { write: i + 1 }],
  );
  const end = 2 * writes.length;
  const last = writes.length;
  expect(
    staleIn(...writes, [end, end + 1, { result: 1 }], [end + 2, end + 3, { result: last }]),
  ).toMatchObject([{ versions: maxVersions }]);
});
