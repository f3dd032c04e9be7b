// Histories whose records are whole operations, or transactions without a function.

import { describe, expect, it } from 'vitest';
import { tableOfHistory } from '../../transactions/table-of-history.ts';
import { checkTransactions } from '../../transactions/transactional.ts';
import { type LoadedHistory, parseHistory } from '../read-history-file.ts';
import { nameTransactions } from './name-transactions.ts';

function ops({ history }: LoadedHistory): unknown[] {
  return [...history].map(({ process, type, f, value, time }) => [process, type, f, value, time]);
}

describe('an object for each operation', () => {
  const names: readonly (readonly [client: string, start: string, end: string, unit: number])[] = [
    ['process', 'start_ms', 'end_ms', 1],
    ['client', 'start', 'end', 1],
    ['thread_id', 'call', 'return', 1],
    ['clientId', 'invoke_time', 'complete_time', 1],
    ['worker', 'startNs', 'endNs', 1e6],
  ];
  const due = [
    [0, 'invoke', 'write', 1, 0],
    [1, 'invoke', 'read', undefined, 1e6],
    [0, 'ok', 'write', 1, 2e6],
    [1, 'ok', 'read', 1, 4e6],
  ];
  const records = ([client, start, end, unit]: (typeof names)[number]) => [
    { [client]: 1, f: 'read', value: 1, [start]: 1 * unit, [end]: 4 * unit },
    { [client]: 0, f: 'write', value: 1, [start]: 0, [end]: 2 * unit },
  ];

  it.each(names)('is read with the fields %s, %s and %s', (...fields) => {
    const lines = records(fields).map((record) => `${JSON.stringify(record)}\n`);
    expect(ops(parseHistory(lines.join(''), 'h'))).toEqual(due);
    expect(ops(parseHistory(JSON.stringify(records(fields), undefined, 1), 'h'))).toEqual(due);
  });

  it('may have dates, and nanoseconds since 1970, which a number would round', () => {
    const text = (start: string, end: string): string =>
      `{"process":0,"op":"write","value":1,"start":${start},"end":${end}}`;
    for (const line of [
      text('"2024-02-01T10:00:00.000Z"', '"2024-02-01T10:00:00.005Z"'),
      text('1700000000000000001', '1700000000005000001'),
    ])
      expect(ops(parseHistory(line, 'h')).map((op) => (op as unknown[])[4])).toEqual([0, 5e6]);
  });

  it('has an unknown outcome without an end, and keeps the form of its value', () => {
    const text = [
      { process: 0, f: 'write', value: '1', start: 0, end: null },
      { process: 1, f: 'read', value: '1', type: 'ok', start: 2, end: 3 },
      { process: 1, f: 'read', value: 'timed out', type: 'fail', start: 4, end: 5 },
    ].map((record) => `${JSON.stringify(record)}\n`);
    const { history } = parseHistory(text.join(''), 'h');
    expect([...history].map(({ type, value }) => [type, value])).toEqual([
      ['invoke', '1'],
      ['invoke', undefined],
      ['ok', '1'],
      ['invoke', undefined],
      ['fail', undefined],
    ]);
  });

  it.each([{ type: 'info' }, {}])('may begin with calls that have no end, and %j', (outcome) => {
    const open = [2, 3].map((process) => ({ process, f: 'write', value: 7, start_ms: process, ...outcome }));
    const ended = records(names[0]!).map((record) => ({ ...record, ...(outcome.type && { type: 'ok' }) }));
    const expected = ops(parseHistory(JSON.stringify([...ended, ...open]), 'h'));
    expect(expected).toContainEqual([2, 'invoke', 'write', 7, 2e6]);
    const lines = [...open, ...ended].map((record) => JSON.stringify(record));
    const edn = lines.join('\n').replaceAll(/"(\w+)":/g, ':$1 ');
    for (const text of [lines.join('\n'), `[${lines.join(',')}]`, edn])
      expect(ops(parseHistory(text, 'h'))).toEqual(expected);
  });

  it('is not assumed for events whose first has a start', () => {
    const lines = [
      { process: 'nemesis', type: 'info', f: 'kill', start: 1 },
      { process: 0, type: 'invoke', f: 'write', value: 1 },
      { process: 0, type: 'ok', f: 'write', value: 1 },
    ].map((record) => `${JSON.stringify(record)}\n`);
    const { history } = parseHistory(lines.join(''), 'h');
    expect([...history].map(({ type }) => type)).toEqual(['info', 'invoke', 'ok']);
  });

  it('is refused among events, unless no client calls its function', () => {
    const text = (f: string) =>
      JSON.stringify([
        { process: 'a', type: 'invoke', f: 'read' },
        { process: 'a', type: 'ok', f: 'read' },
        { process: 'b', type: 'ok', f, value: 9, start_ms: 1, end_ms: 2 },
      ]);
    expect(() => parseHistory(text('read'), 'h')).toThrow('process "b" completes read without invoking it');
    expect(parseHistory(text('deploy'), 'h').history.length).toBe(3);
  });

  it('is refused if the end of the file is missing, because calls may be in any order', () => {
    const [first, second] = records(names[0]!).map((record) => JSON.stringify(record));
    expect(() => parseHistory(`${first}\n${second?.slice(0, 20)}`, 'h')).toThrow(
      /^h:2:.*unterminated string/,
    );
  });
});

describe('transactions', () => {
  const levels = (text: string) => {
    const { history } = parseHistory(text, 'h');
    return checkTransactions(tableOfHistory(nameTransactions(history))).verdicts;
  };

  it('may have no function', () => {
    const text = `{:type :invoke, :process 0, :value [[:append 1 5]]}
      {:type :info, :process 0, :value nil}
      {:type :invoke, :process 1, :value [[:r 1 nil]]}
      {:type :ok, :process 1, :value [[:r 1 [5]]]}`;
    expect(ops(parseHistory(text, 'h')).map((op) => (op as unknown[])[2])).toEqual([
      'txn',
      'txn',
      'txn',
      'txn',
    ]);
    expect(levels(text).get('strict-serializable')).toBe('holds');
  });

  it('may have no invocations; then nothing is known of real time', () => {
    const text = `[{:type :ok, :value [[:append :x 1]]} {:type :ok, :value [[:r :x nil]]}]`;
    expect(levels(text).strongest).toEqual(['strong-session-serializable']);
    expect(levels(text).get('strict-serializable')).toBe('unknown');
    const inSession = text.replaceAll(':type', ':process 3, :type');
    expect(levels(inSession).strongest).toEqual(['serializable']);
  });

  it('may have the names of what they do', () => {
    const text = `{:type :invoke, :process 0, :f :write, :value [[:w 8 1]]}
      {:type :ok, :process 0, :f :write, :value [[:w 8 1]]}`;
    const { history } = parseHistory(text, 'h');
    expect([...nameTransactions(history)].map(({ f }) => f)).toEqual(['txn', 'txn']);
    const { history: writes } = parseHistory(text.replaceAll('[[:w 8 1]]', '[[8 1]]'), 'h');
    expect(nameTransactions(writes)).toBe(writes);
  });
});

it.each([
  ["Jepsen's checker results", '{:perf {:valid? true}, :valid? false}', 'pass the history.edn'],
  ['results in JSON', '{"valid?":true}', 'pass the history.edn'],
  [
    'other objects',
    '{"user":"a","amount":3}',
    'found the fields user, amount; expected type (invoke, ok, fail or info) for an event, or start and end',
  ],
])('%s are refused with what is needed', (_, text, due) => {
  expect(() => parseHistory(text, 'h')).toThrow(due);
});
