// The fast way to read lines and the slower one agree on every file: on its ops, its notes, and the message that refuses it.

import { Buffer } from 'node:buffer';
import { afterEach, expect, it, vi } from 'vitest';
import type { Json } from '../../json.ts';
import { randomNumbers } from '../../linearizability/testing/random-history.fixture.ts';
import { damaged } from '../damaged-bytes.fixture.ts';
import { ednText } from '../edn/write-edn.ts';
import { readForConversion } from '../read-history-file.ts';
import type { FormatName } from '../registry.ts';
import { FALLBACK } from './form-reader.ts';
import { LineReader } from './line-reader.ts';

const files = process.env['FAULTLINE_LONG'] === '1' ? 50_000 : 200;
const ops = 16;

afterEach(() => vi.restoreAllMocks());

type Random = (below: number) => number;
type Fields = Readonly<Record<string, Json>>;

/** Most are ordinary; the rest has another form in some notation, or another meaning. */
const commonValues: readonly Json[] = [1, 2, 7, 'a', 'b c', [1, 2], [2, 1], null];
const pairs: readonly Json[] = [
  [3, null],
  [3, 1],
  [3, [1, 2]],
  [3, [null, 1]],
  ['k', 'a'],
  [null, 7],
  [null, null],
];
const lists: readonly Json[] = [[], [1], [1, 2, 3], [[1, 2], 3], [[[1, 2], 3], 4]];
const values: readonly Json[] = commonValues.concat(pairs, lists, [
  -5,
  1.5,
  1e21,
  true,
  '',
  ':a',
  'ä"\\',
  { a: 1 },
  { b: [{ d: 1.5, c: 'e"' }], a: { 'x:y': 2 ** 53 } },
  { ':faultline/null': true },
]);
const oddErrors: readonly Json[] = ['timeout', ['timeout', 'a b'], { code: 'a' }, [1], null];

function randomOps(random: Random): Fields[] {
  const pick = <T>(from: readonly T[], defaults = from.length): T =>
    from[random(random(8) === 0 ? from.length : defaults)]!;
  const open = new Map<Json, Fields>();
  const isKeyed = random(2) === 0;
  const [hasIndex, hasTime] = [random(2) === 0, random(2) === 0];
  let time = random(5);
  return Array.from({ length: ops }, (_, at) => {
    const process = pick<Json>([0, 1, 2, 3, 'nemesis', 'client-a', 2 ** 33], 4);
    time += random(20) === 0 ? -3 : random(9);
    const begun = random(30) === 0 ? undefined : open.get(process);
    const value = isKeyed && random(20) > 0 ? [random(3), pick(values, 8)] : pick(values, 8);
    const call = begun ?? {
      f: pick(['read', 'write', 'cas', 'txn', 'a b', 'read/x'], 3),
      ...(random(6) === 0 && { key: pick<Json>(['k', 3, '3', null], 1) }),
    };
    const type = begun === undefined ? 'invoke' : pick(['ok', 'fail', 'info', 'OK'], 3);
    if (begun === undefined) open.set(process, call);
    else open.delete(process);
    return {
      ...(hasIndex && random(30) > 0 && { index: at + (random(30) === 0 ? 1 : 0) }),
      type,
      process,
      ...call,
      ...(random(12) > 0 && { value: random(3) === 0 ? null : value }),
      ...(hasTime && random(30) > 0 && { time }),
      ...(type !== 'invoke' && random(4) === 0 && { error: pick(oddErrors, 1) }),
      ...(random(40) === 0 && { node: pick<Json>(['n1', ':n', 4]) }),
      ...(random(40) === 0 && { more: 1 }),
      ...(random(40) === 0 && { found: { value: 1 } }),
    };
  });
}

const named = (text: Json): string =>
  typeof text === 'string' && !text.includes(' ') ? `:${text}` : ednText(text);

function ednLine(fields: Fields, comma: string): string {
  const names = new Set(['type', 'process', 'f']);
  const entries = Object.entries(fields).map(
    ([name, value]) => `:${name} ${names.has(name) ? named(value) : ednText(value)}`,
  );
  return `{${entries.join(comma)}}`;
}

function message({ process, type, f, value, error }: Fields): string {
  const rest = error === undefined ? '' : `\t${ednText(error)}`;
  const words = [process, type, f].map((word) => named(word ?? null)).join('\t');
  return `${words}\t${ednText(value ?? null)}${rest}`;
}

const written: readonly (readonly [string, FormatName, (op: Fields, at: number) => string])[] = [
  ['JSON', 'jsonl', (op) => JSON.stringify(op)],
  ['JSON with spaces', 'jsonl', (op) => JSON.stringify(op).replaceAll(/("[a-z]+"):/g, '$1: ')],
  ['EDN', 'edn', (op) => ednLine(op, ', ')],
  ['records in EDN without commas', 'edn', (op) => `#jepsen.history.Op${ednLine(op, ' ')}`],
  ['history.txt', 'jepsen-log', message],
  [
    'a log',
    'jepsen-log',
    (op, at) =>
      `2026-03-02 09:15:${10 + (at >> 2)},${100 + at}{GMT}\tINFO\t[jepsen worker ${at}] jepsen.util: ${message(op)}`,
  ],
];

async function read(bytes: Buffer, format: FormatName) {
  const middle = bytes.length >> 1;
  return readForConversion([bytes.subarray(0, middle), bytes.subarray(middle)], 'h', { format }).then(
    ({ history, truncated, notes, ambiguity }) => ({ ops: [...history], truncated, notes, ambiguity }),
    (error: Error) => error.message,
  );
}

const opening = ':nemesis\t:info\t:start\tnil\n1\t:invoke\t:read\tnil\n1\t:ok\t:read\t1\n';

it('takes a cut line for a truncation if the first op is from the nemesis', async () => {
  expect(await read(Buffer.from(`${opening}1\t:inv`), 'jepsen-log')).toMatchObject({
    truncated: { line: 4 },
  });
});

it('rejects an overlong function in any line', async () => {
  const text = `${opening}1\t:invoke\t:${'x'.repeat(201)}\tnil\n2\t:invoke\t:read\tnil\n${'\n'.repeat(2000)}`;
  expect(await read(Buffer.from(text), 'jepsen-log')).toMatch(/^h:4: found /);
});

it.each(written)(
  '%s is read the same in both ways, damaged or not',
  { timeout: files * 100 },
  async (_, format, lineOf) => {
    const counts = { fast: 0, refused: 0, taken: 0 };
    for (let seed = 0; seed < files; seed++) {
      const next = randomNumbers(seed);
      const random = (below: number) => Math.floor(next() * below);
      const whole = Buffer.from(
        randomOps(random)
          .map((op, at) => `${lineOf(op, at)}\n`)
          .join(''),
      );
      const bytes = seed % 4 === 0 ? damaged(whole, next) : whole;
      const ways = [vi.spyOn(LineReader.prototype, 'read'), vi.spyOn(LineReader.prototype, 'readMessage')];
      const fast = await read(bytes, format);
      counts.fast += ways
        .flatMap(({ mock }) => mock.results)
        .filter(({ value }) => value !== FALLBACK).length;
      for (const way of ways) way.mockReturnValue(FALLBACK);
      const slow = await read(bytes, format);
      for (const way of ways) way.mockRestore();
      expect(fast, `seed ${seed}: ${bytes.toString()}`).toEqual(slow);
      counts[typeof fast === 'string' ? 'refused' : 'taken']++;
    }
    expect(Math.min(counts.refused, counts.taken)).toBeGreaterThan(files / 20);
    expect(counts.fast).toBeGreaterThan(files * 3);
  },
);
