import { Buffer } from 'node:buffer';
import { describe, expect, it } from 'vitest';
import * as fc from '../fast-check.fixture.ts';
import type { History } from '../history/history.ts';
import { keyOf, keyText } from '../history/key-text.ts';
import { canonicalJson } from '../json.ts';
import { readEdn } from './edn/read-edn.ts';
import { ednText } from './edn/write-edn.ts';
import { histories, json } from './random-operations.fixture.ts';
import { parseHistory, readForConversion } from './read-history-file.ts';
import { writtenFormats } from './registry.ts';
import { writeHistory } from './write-history.ts';

async function there(history: History, format: (typeof writtenFormats)[number]): Promise<History> {
  const text = [...writeHistory(history, format)].join('');
  const loaded = await readForConversion([Buffer.from(text)], 'h');
  expect(loaded.format).toBe(format);
  return loaded.history;
}

describe.each(writtenFormats)('a history written as %s', (format) => {
  it('means the same: reads of null found an absent key if no call stores null', () => {
    const read = { process: 0, f: 'read', key: 'k' };
    const lines = [
      { ...read, index: 0, time: 1, type: 'invoke' },
      { ...read, index: 1, time: 2, type: 'ok', value: null },
    ].map((op) => `${JSON.stringify(op)}\n`);
    const written = [
      ...writeHistory(parseHistory(lines.join(''), 'h', { nullIsValue: true }).history, format),
    ];
    for (const text of [lines, written]) {
      const { history, notes } = parseHistory(text.join(''), 'h');
      expect(history.op(1)).not.toHaveProperty('value');
      expect(notes.join()).toContain('reads of null');
    }
  });

  it.each([true, false])('reads back equal without options (every op has a key: %s)', async (keyed) => {
    await fc.assert(
      fc.property(histories(keyed), async (history) => {
        const back = await there(history, format);
        expect([...back]).toEqual([...history]);
      }),
      { numRuns: 150 },
    );
  });
});

it('any JSON value survives as a key', async () => {
  await fc.assert(
    fc.property(json, (value) => {
      if (value !== null) expect(canonicalJson(keyOf(keyText(value)))).toBe(canonicalJson(value));
    }),
    { numRuns: 1000 },
  );
});

it.each(['1e999', '-0', '[1e999]', '['.repeat(5000) + ']'.repeat(5000), 'null'])(
  'the text %.20s is its own key',
  (text) => {
    expect(keyOf(text)).toBe(text);
    expect(keyText(text)).toBe(text);
  },
);

it('any text stands for exactly one key', async () => {
  await fc.assert(
    fc.property(fc.oneof(fc.string(), json.map(canonicalJson)), (text) => keyText(keyOf(text)) === text),
    {
      numRuns: 1000,
    },
  );
});

it.each([
  '3.0',
  '#{3 1 2}',
  '{0 100, 1 0}',
  '{:a 1, "b" #{:x}}',
  '[:isolated {"n1" #{"n2" "n3"}}]',
  '1/2',
  '1.50M',
  String.raw`\a`,
  '##Inf',
  'sym',
  '#inst "2020-01-01"',
  '#error {:cause "x", :via [{:type a.B}]}',
  '":looks-like-a-keyword"',
  '{"edn/set" [1]}',
  '{:faultline/json "not ours"}',
  '(1 (2 nil))',
])('the EDN form %s survives the conversion to JSON', (text) => {
  const [form] = readEdn(text);
  expect(readEdn(ednText(form ?? null))).toEqual([form]);
});

it('a history of Jepsen survives the conversion with every field', () => {
  const text = [
    '{:index 0, :time 5, :type :invoke, :process 0, :f :write, :value [7 3]}',
    '{:index 1, :time 6, :type :info, :process :nemesis, :f :start-partition, :value :majority}',
    '{:index 2, :time 7, :type :info, :process :clock-watch, :f :check, :value nil, :clock-offsets {"n1" 0.5}}',
    '{:index 3, :time 8, :type :info, :process 0, :f :write, :value [7 3], :error [:no-client "x"], :exception {:via [{:type a.B}]}}',
    '{:index 4, :time 9, :type :invoke, :process 1, :f :read, :value [7 nil], "odd" 1}',
    '{:index 5, :time 9, :type :fail, :process 1, :f :read, :value [7 nil], :error {:a 1}}',
  ];
  const { history } = parseHistory(text.join('\n'), 'h.edn');
  const back = [
    ...writeHistory(parseHistory([...writeHistory(history, 'jsonl')].join(''), 'h').history, 'edn'),
  ];
  for (const [at, line] of text.entries()) {
    const added = at === 0 ? line.replace(/}$/, ', :faultline/keyed true}') : line;
    expect(readEdn(back[at] ?? '')).toEqual(readEdn(added));
  }
});
