import { Buffer } from 'node:buffer';
import { describe, expect, it } from 'vitest';
import { parseHistory } from '../../formats/read-history-file.ts';
import { writeHistory } from '../../formats/write-history.ts';
import type { History } from '../../history/history.ts';
import { randomTransactions } from '../differential/random-transactions.fixture.ts';
import { historyOf } from '../differential/scripted-transactions.fixture.ts';
import { tableOfHistory } from '../table-of-history.ts';
import type { DataType, TransactionTable } from '../transaction-table.ts';
import { historyOfEvents } from './event-columns.ts';
import { TransactionLineReader, type TransactionLines } from './transaction-line-reader.ts';

/** In chunks, so that lines are split. */
function read(text: string, chunkBytes = 1 << 16): TransactionLines | undefined {
  const reader = new TransactionLineReader();
  const bytes = Buffer.from(text);
  for (let at = 0; at < bytes.length; at += chunkBytes) {
    if (!reader.push(bytes.subarray(at, at + chunkBytes))) return undefined;
  }
  return reader.end();
}

/** As Jepsen writes it. */
function ednOf(history: History): string {
  const value = (json: unknown): string =>
    Array.isArray(json)
      ? `[${json.map(value).join(' ')}]`
      : typeof json === 'string'
        ? `:${json}`
        : json === null
          ? 'nil'
          : JSON.stringify(json);
  return [...history]
    .map(
      (op) =>
        `{:index ${op.index}, :type :${op.type}, :process ${op.process}, :f :txn, :time ${op.time}, :value ${value(op.value)}}\n`,
    )
    .join('');
}

function rowsOf(table: TransactionTable): unknown[] {
  return Array.from({ length: table.size }, (_, t) => [
    table.status[t],
    table.process[t],
    table.invoked[t],
    table.completed[t],
    Array.from({ length: table.firstOp[t + 1]! - table.firstOp[t]! }, (_, i) => {
      const op = table.firstOp[t]! + i;
      const isList = table.isWrite[op] === 0 && table.dataType === 'lists';
      return [
        table.isWrite[op],
        table.keyName(table.opKey[op]!),
        isList ? table.listRead(op) : table.opValue[op],
      ];
    }),
  ]);
}

describe.each<DataType>(['lists', 'registers'])('%s', (dataType) => {
  it('reads the same transactions as the general readers, in EDN and JSON', () => {
    for (let seed = 1; seed <= 300; seed++) {
      const history = historyOf(randomTransactions(seed, dataType), dataType);
      const writes = [...history].some(({ value }) =>
        JSON.stringify(value).includes(dataType === 'lists' ? 'append' : '"w"'),
      );
      for (const text of [[...writeHistory(history, 'jsonl')].join(''), ednOf(history)]) {
        const lines = read(text);
        if (!writes) {
          expect(lines).toBeUndefined();
          continue;
        }
        expect(rowsOf(lines!.table), `seed ${seed}`).toEqual(rowsOf(tableOfHistory(history)));
        const shown = historyOfEvents(
          lines!.events,
          lines!.table,
          new Set(Array.from({ length: lines!.table.size }, (_, t) => t)),
        );
        expect([...shown].map(({ type, process, time }) => [type, process, time])).toEqual(
          [...history].map(({ type, process, time }) => [type, process, time]),
        );
      }
    }
  });
});

const first = '{:type :invoke, :process 0, :f :txn, :time 1, :value [[:append 1 1]]}\n';

it('keeps the value of a transaction that completes in a later chunk, or never', () => {
  const text = `${first}{:type :invoke, :process 1, :f :txn, :time 2, :value [[:append 1 2]]}\n`;
  const lines = read(`${text}{:type :ok, :process 1, :f :txn, :time 3, :value [[:append 1 2]]}\n`, 80);
  expect(rowsOf(lines!.table).map((row) => (row as unknown[])[4])).toEqual([[[1, 1, 2]], [[1, 1, 1]]]);
});

it('leaves out a last line that is cut off', () => {
  const lines = read(`${first}{:type :ok, :process 0, :f :t`);
  expect(lines).toMatchObject({ cutLine: 2, table: { size: 1 } });
});

it.each([
  ['an unknown operation', '{:type :ok, :process 0, :f :txn, :time 2, :value [[:cas 1 1]]}'],
  ['a time that goes back', '{:type :ok, :process 0, :f :txn, :time 0, :value [[:append 1 1]]}'],
  ['another function', '{:type :ok, :process 0, :f :read, :time 2, :value [[:append 1 1]]}'],
  ['a completion without an invocation', '{:type :ok, :process 7, :f :txn, :time 2, :value [[:append 1 1]]}'],
  ['text after the event', '{:type :ok, :process 0, :f :txn, :time 2, :value [[:append 1 1]]} x'],
  ['a broken value', '{:type :ok, :process 0, :f :txn, :time 2, :value [[:append 1 1]}'],
])('leaves %s to the general readers', (_, line) => {
  expect(read(`${first}${line}\n`)).toBeUndefined();
});

it('leaves histories without real time to the general reader', () => {
  const line = (type: string, rest = ''): string =>
    `{"type":"${type}","process":0,"f":"txn","value":[["w",1,5]],"time":0${rest}}\n`;
  expect(read(line('invoke') + line('ok'))?.table.size).toBe(1);
  expect(read(line('invoke', ',"faultline/order":"sessions"') + line('ok'))).toBeUndefined();
});

describe('a completion that differs from its invocation', () => {
  const textOf = (reply: string): string =>
    `{:type :invoke, :process 0, :f :txn, :value [[:append 3 1] [:r 4 nil]]}\n{:type :ok, :process 0, :f :txn, :value ${reply}}\n`;

  it('is accepted if only the results of reads differ, also across chunks', () => {
    for (const chunkBytes of [80, 1000])
      expect(read(textOf('[[:append 3 1] [:r 4 [2]]]'), chunkBytes)?.table.size).toBe(1);
  });

  it.each([
    '[]',
    '[[:append 3 1]]',
    '[[:append 3 1] [:r 4 nil] [:r 4 nil]]',
    '[[:r 4 nil] [:append 3 1]]',
    '[[:append 3 2] [:r 4 nil]]',
    '[[:append 3 1] [:r 3 [1]]]',
    '[[:append 3 1] [:append 4 1]]',
  ])('is refused by both readers: %s', (reply) => {
    for (const chunkBytes of [80, 1000]) expect(read(textOf(reply), chunkBytes)).toBeUndefined();
    expect(() => tableOfHistory(parseHistory(textOf(reply), 'h').history)).toThrow(
      /^the reply has .* the request has/,
    );
  });
});
