// History files with deletes, as recorders write them.

import { describe, expect, it } from 'vitest';
import { checkText, jsonLines, type Line } from './recorded-file.fixture.ts';

const _ = undefined;
const read = (value: unknown): Line => ['read', _, value];
const cameBack =
  /^INVALID: stale read.*: the deleted key came back when process \d read 1, despite the (?:delete|cas)/;

function table(...rows: string[]): string {
  const timed = rows.map((row, at) => `0,k,${row},${2 * at},${2 * at + 1}`);
  return ['process,key,f,value,type,error,start_ms,end_ms', ...timed].join('\n');
}

describe('beside a failed write', () => {
  const start = ['write,1,ok,', 'write,2,fail,dropped'];

  it.each(['delete,,ok,', 'write,,ok,', 'cas,"[1,null]",ok,'])('%s is a delete', async (deletion) => {
    const text = table(...start, deletion, 'read,1,ok,');
    expect(await checkText(text)).toMatch(cameBack);
    expect(await checkText(text, '--assume indefinite:dropped')).toMatch(cameBack);
  });

  it('a process continues after an outcome that is assumed to be unknown', async () => {
    const lines: Line[] = [
      ['write', 1],
      ['write', 2, _, { type: 'fail', error: 'dropped' }],
      ['cas', [7, 8], false],
      read(2),
    ];
    const text = jsonLines(...lines).replaceAll(/"process":\d/g, '"process":0');
    expect(await checkText(text)).toMatch(/^INVALID.*process 0 read 2.*--assume indefinite:dropped/s);
    expect(await checkText(text, '--assume indefinite:dropped')).toMatch(/^VALID/);
  });
});

describe.each(['', '--initial null', '--model strict-cas-register', '--consistency read-after-write'])(
  'a key that a cas creates, with "%s",',
  (flags) => {
    const lives: Line[] = [1, 2, 3].flatMap((value): Line[] => [
      ['cas', [null, value]],
      read(value),
      value === 2 ? ['cas', [2, null]] : ['delete'],
      read(null),
    ]);

    it('may be deleted and created again', async () => {
      expect(await checkText(jsonLines(...lives), flags)).toMatch(/^VALID/);
    });

    it('is said to come back', async () => {
      const text = await checkText(jsonLines(...lives, read(1)), flags);
      expect(text).toMatch(/^INVALID.*the deleted key came back/);
      expect(text).not.toMatch(/write of null|null was written/);
    });
  },
);

it('weaker guarantees hold for a key with many deletes', async () => {
  const lines = [1, 2, 3].flatMap((value): Line[] => [['cas', [null, value]], ['delete'], read(null)]);
  const text = jsonLines(...lines).replaceAll(/"process":\d/g, '"process":0');
  const stale = jsonLines(read(1), read(null), read(2)).replaceAll(/"process":\d/g, '"process":1');
  expect(await checkText(text + stale, '--consistency causal')).toMatch(/^VALID/);
});

it('a cas cannot create a key that exists, or fail to create one that does not', async () => {
  const failed: Line = ['cas', [null, 2], _, { type: 'fail', found: {} }];
  expect(await checkText(jsonLines(['write', 1], ['cas', [null, 2]], read(2)))).toMatch(/^INVALID/);
  expect(await checkText(jsonLines(['write', 1], read(1), ['delete'], failed))).toMatch(
    /^INVALID: impossible/,
  );
});

it('a write of null is a delete, unless reads tell null from absent', async () => {
  const lines: Line[] = [['cas', [null, 1]], read(1), ['write', null], read(null)];
  expect(await checkText(jsonLines(...lines))).toMatch(/^VALID/);
  expect(await checkText(jsonLines(...lines, read(1)))).toMatch(cameBack);
  expect(await checkText(jsonLines(['write', null], ['delete'], read(_), read(null)))).toMatch(/^INVALID/);
});

describe('the results of deletes', () => {
  const deletes = (...results: unknown[]): Line[] => results.map((result) => ['delete', _, result]);
  const after = (...lines: Line[]): string => jsonLines(['write', 1], read(1), ...lines);
  const unchecked = /^VALID.*not checked: result of delete.*--model kv/s;
  const absentKey = /^INVALID: impossible delete(?!.*Still holds)/s;
  const checked = /^VALID(?!.*not checked)/s;

  it.each<[unknown[], string, RegExp]>([
    [[true, true], '', unchecked],
    [[true, false], '', checked],
    [[1, 0], '', checked],
    [[true, true, false], '', absentKey],
    [[1, 0, 1], '', absentKey],
    [[true, true, false], '--initial unknown', absentKey],
    [[true, true, false], '--assume zero-count-failed', unchecked],
    // The first delete met the key, so false does not mean that it was absent.
    [[false, true, true], '', unchecked],
  ])('%j with "%s" give %s', async (results, flags, verdict) => {
    expect(await checkText(after(...deletes(...results), read(null)), flags)).toMatch(verdict);
  });

  it('hide no key that came back', async () => {
    expect(await checkText(after(...deletes(true, false), read(1)))).toMatch(cameBack);
  });

  it('may be due to an initial value, or to a write that timed out', async () => {
    const preloaded = jsonLines(...deletes(true, false), ['write', 1], read(1));
    expect(await checkText(preloaded)).toMatch(/^UNKNOWN: did the store start empty/);
    const timedOut: Line = ['write', 2, _, { type: 'fail', error: 'timeout' }];
    expect(await checkText(after(timedOut, ...deletes(true, true, false)))).toMatch(
      /^UNKNOWN.*timeouts-are-indefinite/,
    );
  });
});

it('a delete that returned false may have been declined', async () => {
  const text = jsonLines(['write', 1], ['delete', _, false], read(1));
  expect(await checkText(text)).toMatch(/^UNKNOWN.*zero-count-failed/s);
  expect(await checkText(text, '--assume zero-count-failed')).toMatch(/^VALID/);
});

it.each(['', '--model kv'])('a delete may have an empty string for a value, with "%s"', async (flags) => {
  const records = (last: string): string =>
    [
      ['put', 'v', ''],
      ['get', '', 'v'],
      ['delete', '', ''],
      ['get', '', last],
    ]
      .map(([op, value, output], at) => ({
        client: 0,
        op,
        key: 'k',
        value,
        output,
        call: 2 * at,
        return: 2 * at + 1,
      }))
      .map((record) => JSON.stringify(record))
      .join('\n');
  expect(await checkText(records(''), flags)).toMatch(/^VALID/);
  expect(await checkText(records('v'), flags)).toMatch(/^INVALID/);
});

it.each([7, 'alice'])('records of process %j with unknown time fields are rejected', async (process) => {
  const record = { process, type: 'ok', f: 'write', value: 1, t0: 1, t1: 2 };
  expect(await checkText(`${JSON.stringify(record)}\n`)).toMatch(
    /^refused: h:1: .*time fields start and end/,
  );
});

describe('a lost delete', () => {
  const rowsOf = (key: string, ...calls: string[]): string[] => calls.map((call) => `0,${key},${call},ok`);
  const lostDelete = (key: string) =>
    rowsOf(key, 'write,1', 'delete,', 'read,1', 'read,1', 'cas,"[1,2]"', 'read,2');
  const check = (rows: string[]) =>
    checkText(
      [
        'process,key,f,value,type,start_ms,end_ms',
        ...rows.map((row, at) => `${row},${200 * at},${200 * at + 1}`),
      ].join('\n'),
    );

  it('is called a delete', async () => {
    expect(await check(lostDelete('a'))).toMatch(/^INVALID: lost delete on key a: the deleted key came back/);
  });

  it.each([1, 8])('on %i keys is not the headline if a plain write is lost later', async (count) => {
    const deletes = Array.from({ length: count }, (_, key) => lostDelete(`d${key}`)).flat();
    const reads = Array.from({ length: 6 }, () => 'read,1');
    const lostWrite = rowsOf(
      'w',
      'write,1',
      'write,2',
      ...reads.slice(4),
      'cas,"[1,3]"',
      ...reads.map(() => 'read,3'),
    );
    expect(await check([...deletes, ...lostWrite])).toMatch(/^INVALID: lost write on key w:/);
  });
});
