// Histories of other tools: unusual but unambiguous data are read with a note, and mean the same in every format.

import { describe, expect, it } from 'vitest';
import { budget } from '../checker.ts';
import { check } from '../linearizability/check.ts';
import { register } from '../objects/register/register-model.ts';
import { HistoryFileError, type LoadedHistory, parseHistory } from './read-history-file.ts';

/** Process, type, function and optionally a value. */
type Row = readonly [process: number | undefined, type: string, f: string, value?: number];

const formats: Readonly<Record<string, (rows: readonly Row[]) => string>> = {
  'JSON lines': (rows) => rows.map((row) => `${object(row)}\n`).join(''),
  'a JSON array': (rows) => `[${rows.map(object).join(',\n')}]`,
  EDN: (rows) => rows.map((row) => `${map(row)}\n`).join(''),
  'a log': (rows) =>
    rows
      .map(([process, type, f, value]) => `jepsen.util - ${process}\t:${type}\t:${f}\t${value ?? 'nil'}\n`)
      .join(''),
};

function object([process, type, f, value]: Row): string {
  return JSON.stringify({ process, type, f, value });
}

function map([process, type, f, value]: Row): string {
  return `{:process ${process ?? 'nil'}, :type :${type}, :f :${f}, :value ${value ?? 'nil'}}`;
}

function ops({ history }: LoadedHistory): unknown[] {
  return [...history].map(({ process, type, f, value }) => [process, type, f, value]);
}

async function validity({ history }: LoadedHistory): Promise<string> {
  return (await check(history, register(), budget({ timeMs: 10_000 }))).validity;
}

describe.each(Object.entries(formats))('%s', (title, write) => {
  it('may have a process that continues after an unknown outcome', async () => {
    const loaded = parseHistory(
      write([
        [0, 'invoke', 'write', 1],
        [0, 'info', 'write', 1],
        [0, 'invoke', 'write', 2],
        [0, 'ok', 'write', 2],
        [1, 'invoke', 'read'],
        [1, 'ok', 'read', 1],
      ]),
      'h',
    );
    expect(ops(loaded).map((op) => (op as unknown[])[0])).toEqual([0, 0, 1, 1, 2, 2]);
    expect(loaded.notes).toContain(
      'a process is reused after an info (line 3), although that operation may still take effect; it is treated as a new process',
    );
    expect(await validity(loaded)).toBe('valid');
  });

  it('may have a call without a completion', async () => {
    const loaded = parseHistory(
      write([
        [0, 'invoke', 'write', 1],
        [0, 'invoke', 'write', 2],
        [0, 'ok', 'write', 2],
        [0, 'invoke', 'read'],
        [0, 'ok', 'read', 1],
      ]),
      'h',
    );
    expect(loaded.history.partner(0)).toBe(-1);
    expect(loaded.notes.join()).toContain('a process is reused before its operation has completed (line 2)');
    expect(await validity(loaded)).toBe('valid');
  });

  it('may have concurrent calls of one process if their values differ', () => {
    const rows: Row[] = [
      [0, 'invoke', 'write', 1],
      [0, 'invoke', 'write', 2],
      [0, 'ok', 'write', 1],
      [0, 'ok', 'write', 2],
    ];
    const { history } = parseHistory(write(rows), 'h');
    expect([history.partner(0), history.partner(1)]).toEqual([2, 3]);
    const reads = rows.map(([process, type]): Row => [process, type, 'read']);
    expect(() => parseHistory(write(reads), 'h')).toThrow(
      /^h:4.* process 0 completes read without invoking it/,
    );
  });

  it('may have types in capitals', () => {
    const loaded = parseHistory(
      write([
        [0, 'INVOKE', 'read'],
        [0, 'Ok', 'read', 3],
      ]),
      'h',
    );
    expect(ops(loaded)).toEqual([
      [0, 'invoke', 'read', undefined],
      [0, 'ok', 'read', 3],
    ]);
  });

  it('may be cut off anywhere in its last op', () => {
    const rows: Row[] = [
      [0, 'invoke', 'write', 1],
      [0, 'ok', 'write', 1],
      [0, 'invoke', 'write', 2],
    ];
    const whole = write(rows).trimEnd().replace(/]$/, '');
    const before = write(rows.slice(0, 2)).trimEnd().replace(/]$/, '').length;
    // In a log, a number that is cut off is still a number.
    for (let end = before + 3; end < whole.length - (title === 'a log' ? 1 : 0); end++) {
      const { history, truncated } = parseHistory(whole.slice(0, end), 'h');
      expect([end, history.length, truncated?.line]).toEqual([end, 2, 3]);
    }
  });

  it('is rejected if it is damaged before its end', () => {
    const text = write([
      [0, 'invoke', 'write', 1],
      [0, 'ok', 'write', 1],
      [0, 'invoke', 'write', 2],
      [0, 'ok', 'write', 2],
      [0, 'invoke', 'write', 3],
      [0, 'ok', 'write', 3],
    ]);
    const lines = text.split('\n');
    lines[2] = lines[2]?.slice(0, 24) ?? '';
    expect(() => parseHistory(lines.join('\n'), 'h')).toThrow(HistoryFileError);
  });
});

describe('times', () => {
  const at = (...times: string[]) =>
    parseHistory(
      times.map((time, n) => `{"process":${n},"type":"invoke","f":"read","time":${time}}\n`).join(''),
      'h',
    );
  it.each([
    [
      'that go back, with indices',
      ['5,"index":0', '3,"index":1', '9,"index":2'],
      [5, 5, 9],
      '1 timestamp goes backward',
    ],
    ['as dates', ['"2024-02-01T10:00:00Z"', '"2024-02-01T11:00:00.5+01:00"'], [0, 5e8], undefined],
    ['since 1970', ['1700000000000000001', '1700000000000000005'], [0, 4], undefined],
    ['in seconds', ['1.5', '2.5'], [0, 0], 'the times are not whole nanoseconds'],
    ['that are missing in some ops', ['7', 'null', '9'], [7, 7, 9], '1 op has no time'],
  ])('%s are never a reason to reject a file', (_, times, due, note) => {
    const { history, notes } = at(...times);
    expect([...history].map(({ time }) => time)).toEqual(due);
    expect(notes[0]?.slice(0, note?.length)).toBe(note);
  });
});

describe('processes', () => {
  it('may have names, or be missing if there is one client', () => {
    const named = parseHistory(
      '{"process":"a","type":"invoke","f":"read"}\n{"process":"b","type":"invoke","f":"read"}\n{"process":"a","type":"ok","f":"read"}\n{"process":"watch","type":"info","f":"look"}',
      'h',
    );
    expect(ops(named).map((op) => (op as unknown[])[0])).toEqual([0, 1, 0, 'nemesis']);
    const { history, notes } = parseHistory('{"type":"invoke","f":"read"}\n{"type":"ok","f":"read"}', 'h');
    expect(history.partner(0)).toBe(1);
    expect(notes).toContain('ops without a process are treated as coming from one client');
  });

  it.each(['client', 'thread', 'workerId', 'client-id'])('may be in the field %s', (field) => {
    const rows = ['a', 'b', 'a', 'b'].map((name, at) => ({
      type: at < 2 ? 'invoke' : 'ok',
      f: 'read',
      value: at < 2 ? null : at,
      [field]: name,
    }));
    const { history } = parseHistory(JSON.stringify(rows), 'h');
    expect([history.partner(0), history.partner(1)]).toEqual([2, 3]);
  });

  it('must not be missing if calls overlap', () => {
    const text =
      '{"type":"invoke","f":"read"}\n{"type":"invoke","f":"read"}\n{"type":"ok","f":"read","value":1}';
    expect(() => parseHistory(text, 'h')).toThrow(
      /^h:2.* process is missing while two operations are in flight/,
    );
  });
});

describe('JSON', () => {
  const one = { process: 0, type: 'invoke', f: 'read', key: 'x' };
  const two = { process: 0, type: 'ok', f: 'read', value: 3 };
  it.each([
    ['blank lines', `\n${JSON.stringify(one)}\n\n \n${JSON.stringify(two)}\n\n`],
    [
      'objects over several lines',
      `${JSON.stringify(one, undefined, 2)}\n${JSON.stringify(two, undefined, 2)}\n`,
    ],
    ['objects one after the other', JSON.stringify(one) + JSON.stringify(two)],
    ['an array over several lines', JSON.stringify([one, two], undefined, 2)],
    ['a comma behind each object', `${JSON.stringify(one)},\n${JSON.stringify(two)},\n`],
    ['an array with a comma too many', `[${JSON.stringify(one)}, ${JSON.stringify(two)},]`],
  ])('is read from %s, and a completion may omit its key', (_, text) => {
    const { history, truncated } = parseHistory(text, 'h');
    expect([history.length, history.partner(0), history.key(1), history.value(1)]).toEqual([2, 1, 'x', 3]);
    expect(truncated).toBeUndefined();
  });
});

it.each([
  ['a dict of Python', "{'process': 0, 'type': 'invoke', 'f': 'read'}", 'use json.dumps(op) instead'],
  [
    'a table of spaces',
    'process f start_ms end_ms\n0 read 1 2',
    'found process f start_ms end_ms; expected ops in JSON',
  ],
  [
    'a log of another program',
    '2026-03-29 10:00:00 INFO read 3',
    'found 2026-03-29 10:00:00 INFO read 3; expected ops',
  ],
])('%s is rejected with what to write instead', (_, text, due) => {
  expect(() => parseHistory(`${text}\n${text}\n`, 'h')).toThrow(due);
});

it.each([
  ['an absent key where no call is given null', 3, undefined],
  ['null where a call is given null', null, null],
])('a read of null in JSON lines is %s', (_, written, due) => {
  const text = [
    { process: 0, type: 'invoke', f: 'read', value: null },
    { process: 0, type: 'ok', f: 'read', value: null },
    { process: 0, type: 'invoke', f: 'write', value: written },
  ].map((op) => `${JSON.stringify(op)}\n`);
  expect(parseHistory(text.join(''), 'h').history.value(1)).toBe(due);
  expect(parseHistory(text.join(''), 'h', { nullIsValue: true }).history.value(1)).toBeNull();
});

describe('what Jepsen prints', () => {
  const rows = ['0\t:invoke\t:write\t1', '0\t:ok\t:write\t1'];
  it.each([
    ['', ''],
    ['INFO  jepsen.util - ', 'INFO  jepsen.core - Worker 0 starting'],
    [
      'INFO [2019-04-17 17:38:16,855] jepsen worker 0 - jepsen.util ',
      'java.lang.RuntimeException: timed out',
    ],
    [
      '2021-02-26 11:42:48,806{GMT}\tINFO\t[jepsen worker 0] jepsen.util: ',
      '\tat user$eval.invoke(core.clj:1)',
    ],
    ['[jepsen worker 0] jepsen.util: ', 'Everything looks good!'],
    [
      '2022-07-28 07:53:02,859{GMT}\tINFO\t[jepsen worker 2] jepsen.util: [ 1350999542 ] ',
      'Worker 2 starting',
    ],
  ])('is read after the prefix %j, with other lines in between', (prefix, other) => {
    const text = `${other}\n${rows.map((row) => `${prefix}${row}\n${other}\n\n`).join('')}`;
    const loaded = parseHistory(text, 'h');
    expect([loaded.format, ...ops(loaded)]).toEqual([
      'jepsen-log',
      [0, 'invoke', 'write', 1],
      [0, 'ok', 'write', 1],
    ]);
  });

  it('is recognized by its first line if the operations come late', () => {
    const first = '2024-12-18 01:01:02,049{GMT}\tINFO\t[jepsen test runner] jepsen.core: Running test:';
    const text = `${first}\n${'{:name "test"}\n'.repeat(10_000)}${rows.join('\n')}\n`;
    expect(parseHistory(text, 'h').history.length).toBe(2);
  });

  it.each([
    [':timeout', { code: 'timeout' }],
    ['[:net "down"]', { code: 'net', message: 'down' }],
    ['indeterminate: connection refused', { code: 'indeterminate: connection refused' }],
    ['unbalanced ) "text\twith a tab', { code: 'unbalanced ) "text\twith a tab' }],
  ])('may have any text as an error: %s', (text, error) => {
    const { history } = parseHistory(`${rows[0]}\n0\t:info\t:write\t1\t${text}\n`, 'h');
    expect([history.value(1), history.error(1)]).toEqual([1, error]);
  });
});
