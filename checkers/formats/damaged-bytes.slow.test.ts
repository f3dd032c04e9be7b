// Damaged files: each is read as a history that follows all rules, or rejected in one line with its place. A failure reports
// its seed. FAULTLINE_LONG=1 tests 100,000 files for each format.

import { Buffer } from 'node:buffer';
import { describe, expect, it } from 'vitest';
import * as fc from '../fast-check.fixture.ts';
import { randomNumbers } from '../linearizability/testing/random-history.fixture.ts';
import { damaged } from './damaged-bytes.fixture.ts';
import { histories } from './random-operations.fixture.ts';
import { HistoryFileError, type LoadedHistory, parseHistory, readHistory } from './read-history-file.ts';
import { writtenFormats } from './registry.ts';
import { writeHistory } from './write-history.ts';

const firstSeed = Number(process.env['FAULTLINE_TEST_SEED'] ?? 90_000_000);
const isLong = process.env['FAULTLINE_LONG'] === '1';
/** The number of files for each format. */
const files = isLong ? 100_000 : 200;

/** Formats that Faultline does not write: lines of a logger, one map per line, and a table. */
const logs = {
  'jepsen-log': [
    'INFO  jepsen.util - 0\t:invoke\t:write\t3',
    'INFO  jepsen.util - 1\t:invoke\t:read\tnil',
    'INFO  jepsen.util - 0\t:ok\t:write\t3',
    'INFO  jepsen.util - 1\t:ok\t:read\t3',
    'INFO  jepsen.util - 1\t:invoke\t:cas\t[3 4]',
    'INFO  jepsen.util - 2\t:invoke\t:cas\t[3 4]',
    'INFO  jepsen.util - 2\t:fail\t:cas\t[3 4]',
    'INFO  jepsen.util - 1\t:info\t:cas\t:timed-out',
  ],
  'key-value log': [
    '{:process 0, :type :invoke, :f :put, :key "0", :value "x"}',
    '{:process 1, :type :invoke, :f :get, :key "0", :value nil}',
    '{:process 0, :type :ok, :f :put, :key "0", :value "x"}',
    '{:process 1, :type :ok, :f :get, :key "0", :value "x"}',
    '{:process 1, :type :invoke, :f :append, :key "1", :value "y"}',
    '{:process 0, :type :invoke, :f :get, :key "1", :value nil}',
    '{:process 1, :type :ok, :f :append, :key "1", :value "y"}',
    '{:process 0, :type :ok, :f :get, :key "1", :value "y"}',
  ],
  csv: [
    'process,f,key,value,type,start_ms,end_ms',
    '1,write,x,5,ok,0.5,1.5',
    '2,read,x,5,ok,2,3',
    '2,cas,x,"[5,6]",info,4,',
    '3,read,x,,fail,5,6',
    '1,write,"a ""b"", c",,ok,1.5,7',
  ],
} as const;
type Format = (typeof writtenFormats)[number] | keyof typeof logs;
const formats: readonly Format[] = [...writtenFormats, 'jepsen-log', 'key-value log', 'csv'];

/** Undamaged files. */
async function corpus(format: Format): Promise<readonly Buffer[]> {
  if (format === 'jepsen-log' || format === 'key-value log' || format === 'csv')
    return [Buffer.from(logs[format].join('\n'))];
  const samples = await Promise.all(
    [true, false].map((keyed) => fc.sample(histories(keyed), { seed: firstSeed, numRuns: 60 })),
  );
  return samples.flat().map((history) => Buffer.from([...writeHistory(history, format)].join('')));
}

/** Checks that the result follows the rules of a history. The check is independent of the tested code. */
function expectLegitimate({ history }: LoadedHistory): void {
  const open = new Map<unknown, { f: string; key: string | undefined }>();
  const retired = new Set<unknown>();
  let last = 0;
  for (const [at, { index, process, type, f, key, time }] of [...history].entries()) {
    const isLegal =
      index === at &&
      Number.isSafeInteger(time) &&
      time >= last &&
      (process === 'nemesis' || (Number.isInteger(process) && process >= 0)) &&
      ['invoke', 'ok', 'fail', 'info'].includes(type);
    if (!isLegal) throw new Error(`op ${at} breaks a rule`);
    last = time;
    if (process === 'nemesis') continue;
    if (retired.has(process)) throw new Error(`op ${at} is one of a retired process`);
    const call = open.get(process);
    if ((call === undefined) !== (type === 'invoke')) throw new Error(`op ${at} does not fit an open one`);
    if (call !== undefined && (call.f !== f || call.key !== key))
      throw new Error(`op ${at} ends another call`);
    if (type === 'invoke') open.set(process, { f, key });
    else open.delete(process);
    if (type === 'info') retired.add(process);
  }
}

describe.each(formats)('damaged files: as %s', (format) => {
  it(`each of ${files} files is read as a valid history or rejected with one line and its place`, {
    timeout: files * 100,
  }, async () => {
    const whole = await corpus(format);
    const seen = { refused: 0, taken: 0 };
    for (let seed = firstSeed; seed < firstSeed + files; seed++) {
      const random = randomNumbers(seed);
      const bytes = damaged(whole[seed % whole.length] as Buffer, random);
      const outcome = await readHistory([bytes], 'h').catch((error: unknown) => error);
      try {
        if (outcome instanceof HistoryFileError) {
          seen.refused++;
          expect(outcome.message).toMatch(/^h(:\d+){0,2}: [^\n\r]+$/);
        } else if (outcome instanceof Error) throw outcome;
        else {
          seen.taken++;
          expectLegitimate(outcome as LoadedHistory);
        }
      } catch (error) {
        throw new Error(
          `seed ${seed}: ${String(error)}: ${JSON.stringify(bytes.toString('latin1').slice(0, 4_000))}`,
          {
            cause: error,
          },
        );
      }
    }
    expect(seen.refused).toBeGreaterThan(files / 3);
    expect(seen.taken).toBeGreaterThan(files / 50);
  });
});

/** An op with this value in each format. */
const ops: Readonly<Record<Format, (value: string) => string>> = {
  jsonl: (value) => `{"type":"invoke","process":0,"f":"write","time":0,"value":${value}}\n`,
  edn: (value) => `[{:type :invoke, :process 0, :f :write, :value ${value}}]\n`,
  json: (value) => `[{"type":"invoke","process":0,"f":"write","value":${value}}]\n`,
  'jepsen-log': (value) => `INFO  jepsen.util - 0 :invoke :write ${value}\n`,
  csv: (value) => `f,value,start_ms,end_ms\nwrite,"${value.replaceAll('"', '""')}",0,1\n`,
  'key-value log': (value) => `{:process 0, :type :invoke, :f :put, :key "0", :value ${value}}\n`,
};

describe.each(formats)('invalid values: as %s', (format) => {
  it.each([
    [
      'a million brackets',
      '['.repeat(1_000_000),
      /nested deeper than 10\d levels|the rest of the form that starts at line 1, column 2/,
    ],
    [
      'a million brackets that are closed',
      '['.repeat(400_000) + ']'.repeat(400_000),
      /nested deeper than 10\d levels/,
    ],
    ['half a string', '"x', /^h:\d/],
  ])('%s', (_, value, message) => {
    const read = () => parseHistory(ops[format](value), 'h');
    expect(read).toThrow(HistoryFileError);
    expect(read).toThrow(message);
  });

  it.each([
    ['a gigantic number', '9'.repeat(500_000), /9{40}… is too (long|large)/],
    ['an infinite double', '1.5e999', /1\.5e999 is too large/],
  ])('%s, which a table keeps as text', (_, value, message) => {
    const read = () => parseHistory(ops[format](value), 'h');
    if (format === 'csv') expect(read().history.op(0).value).toBe(value);
    else expect(read).toThrow(message);
  });
});

it.each(['jsonl', 'json'] as const)('an integer that would lose digits: as %s', (format) => {
  const read = () => parseHistory(ops[format]('9007199254740993'), 'h');
  expect(read).toThrow(/9007199254740993 would lose precision; write integers above 2\^53 - 1/);
});

it('a name with line breaks does not break the line of the error', () => {
  const text = '[{:type :ok, :process 0, :f "two\\nlines\\u001b[2J", :value 1}]';
  expect(() => parseHistory(text, 'h', { format: 'edn' })).toThrow(
    /^h:1:\d+: process 0 completes two\\u000alines\\u001b\[2J without invoking it[^\n]*$/,
  );
});

it.each(['\ufeff', '\u00a0', '\u2028'])(
  'white space that JSON does not allow is rejected after an op: %j',
  (blank) => {
    const text = `[{"type":"invoke","process":0,"f":"write","value":1}${blank}]\n`;
    expect(() => parseHistory(text, 'h')).toThrow(/^h:1:\d+: /);
    expect(parseHistory(text.replace(blank, ' \t\r\n'), 'h').history.length).toBe(1);
  },
);
