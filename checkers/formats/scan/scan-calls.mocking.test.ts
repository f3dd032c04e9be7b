// The fast way to read rows or records and the slower one agree on every file: on its ops, its notes, and the message that refuses it.

import { Buffer } from 'node:buffer';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import type { Json } from '../../json.ts';
import { randomNumbers } from '../../linearizability/testing/random-history.fixture.ts';
import { damaged } from '../damaged-bytes.fixture.ts';
import type { readForConversion as reader } from '../read-history-file.ts';
import type { FormatName } from '../registry.ts';
import type * as scanner from './scan-calls.ts';

vi.mock(import('./scan-calls.ts'), async (original) => {
  const actual = await original();
  return { ...actual, addScannedCalls: vi.fn(actual.addScannedCalls) };
});
let addScannedCalls: ReturnType<typeof vi.mocked<typeof scanner.addScannedCalls>>;
let readForConversion: typeof reader;

// Tests of other files may have loaded the modules before, without the mock.
beforeAll(async () => {
  vi.resetModules();
  addScannedCalls = vi.mocked((await import('./scan-calls.ts')).addScannedCalls);
  ({ readForConversion } = await import('../read-history-file.ts'));
});
afterAll(() => {
  vi.doUnmock('./scan-calls.ts');
  vi.resetModules();
});

const files = process.env['FAULTLINE_LONG'] === '1' ? 50_000 : 600;

type Random = (below: number) => number;

function tableFrom(random: Random): string {
  const pick = <T>(from: readonly T[], defaults = 1): T =>
    from[random(random(12) === 0 ? from.length : defaults)]!;
  const separator = pick([',', ';', '\t', '|'], 4);
  const heads = {
    client: pick(['process', 'client', ''], 2),
    f: pick(['f', 'operation'], 2),
    key: pick(['key', ''], 2),
    value: 'value',
    type: pick(['type', 'type', 'type', 'success', '', '', '', 'ok'], 8),
    start: pick(['start_ms', 'start', 'start_ns', 'invoke_time'], 4),
    end: pick(['end_ms', 'end', 'end_ns', 'complete_time'], 4),
    more: pick(['', 'latency', 'node', 'error', 'result', 'message'], 4),
  };
  const values = pick(
    [
      ['1', '2', '3', '"[1,2]"', '', '-4', '007', '1.5', 'NULL'],
      ['a', 'b c', '1', '"x"', '', 'NULL', '"a ""b"""', 'ä', 'true', '1,5'],
    ],
    2,
  );
  const base = pick(['', '1700000000000', '1700000000000000', '2024-02-29 10:00:00.'], 4);
  let now = 0;
  const rows = Array.from({ length: 8 }, (_, at) => {
    now += random(4);
    const time = (later: number) => `${base}${String(now + later).padStart(3, '0')}`;
    const ending = pick(['', '.5', '.25', '.1234567', ',5', '.'], 3);
    const isOver = random(8) > 0;
    const cells = {
      client: pick(['0', '1', '2', 'a', '', 'nemesis', '-'], 4),
      f: pick(['read', 'write', 'Write', 'cas', 'read', 'write', 'ok', '1'], 3),
      key: pick(['x', '3', 'y z', '', '"3"', '[1]'], 3),
      value: pick(values, 4),
      type:
        heads.type === 'success' || heads.type === 'ok'
          ? pick(['true', 'true', 'true', 'true', 'TRUE', 'false', 'maybe', ''], 6)
          : pick([isOver ? 'ok' : 'info', 'fail', 'OK', 'x', 'invoke', '', '404', 'error']),
      start: time(0) + (random(4) === 0 ? ending : ''),
      end: isOver ? time(random(6)) + (random(4) === 0 ? ending : '') : pick(['', '-1', 'NaN']),
      more: pick(['', '5', 'x', 'timeout', 'not found', 'NULL', 'ok'], 4),
    };
    const used = Object.entries(cells).filter(([name]) => heads[name as keyof typeof heads] !== '');
    return (
      used.map(([, cell]) => cell).join(separator) +
      pick(['', ' ', separator, `${separator}x`, '\n', '\r']) +
      (at === 5 ? pick(['', '\n# comment', '\n(7 rows)']) : '')
    );
  });
  const head = Object.values(heads).filter((name) => name !== '');
  return `${pick(['', 'A title\n\n', '\ufeff', '#'])}${[head.join(separator), ...rows].join(pick(['\n', '\r\n'], 2))}\n`;
}

/** Each as a function of a small number, and as JSON text. */
const timeNotations: readonly ((time: number) => string)[] = [
  String,
  (time) => String(time * 40_000_000),
  (time) => String(1_700_000_000_000_000_001n + BigInt(time)),
  (time) => (1_700_000_000 + time / 4).toFixed(time % 2 === 0 ? 1 : 2),
  (time) => `"${new Date(1.7e12 + time).toISOString()}"`,
  (time) => `${time}e3`,
];
const oddValues: readonly Json[] = [0, -4, 1.5, true, 'NULL', 'not found', 'ä"', { a: 1 }, [['r', 1, null]]];
const oddCells: readonly string[] = [
  'true',
  '{"f":"read"}',
  '"\\x"',
  '01',
  '1.0',
  '9007199254740993',
  '"ok"',
];

function recordsFrom(random: Random): string {
  const pick = <T>(from: readonly T[], defaults = 1): T =>
    from[random(random(16) === 0 ? from.length : defaults)]!;
  const [start, end] = pick(['start_ns end_ns', 'call return', 'start end', 'start_s end'], 4).split(' ');
  const names = {
    client: pick(['process', 'client', ''], 3),
    f: pick(['f', 'op', 'type', 'kind'], 2),
    key: pick(['key', ''], 2),
    value: pick(['value', 'val', 'input', 'output'], 3),
    type: pick(['type', 'status', '', 'ok', 'result'], 3),
    error: pick(['error', 'err', 'client_id', 'f', 'expected'], 2),
    more: pick(['', 'latency', 'node', 'phase', 'version'], 4),
    start,
    end,
  };
  const timeOf = pick(timeNotations, 5);
  const [indent = '', between = '\n'] = pick([[], [' '], ['', ',\n'], ['\n  ', ',\n'], ['', ' ']], 4);
  let now = 0;
  const records = Array.from({ length: 8 }, () => {
    now += random(4);
    const type = pick(['ok', 'ok', 'ok', 'fail', 'info', 'error', 404, null, 'invoke', 'x', true], 7);
    const isOver = type !== 'info' || random(2) === 0;
    const fields: Readonly<Record<string, Json | undefined>> = {
      client: pick<Json>([0, 1, 2, 'a', '1', null, 'nemesis', '-'], 5),
      f: pick<Json>(['read', 'write', 'Get', 'cas', 'append', 'ok', 1, null], 5),
      key: pick<Json>(['x', 3, '3', 'y"', '', null, 'NULL', 1.5], 4),
      value: pick([1, 2, '1', '', null, undefined, [1, 2], ...oddValues], 7),
      type,
      error: type === 'ok' ? undefined : pick([undefined, 'timeout', 'key "x" not found', 5, '<nil>'], 5),
      more: pick<Json>([1, null, 'fail', 'ok'], 3),
    };
    const texts = Object.entries(fields).map(([name, value]) => [name, JSON.stringify(value)]);
    texts.push(['start', timeOf(now)], ['end', isOver ? timeOf(now + random(6)) : pick(['null', '0', '-1'])]);
    const members = texts.flatMap(([role, text]) => {
      const name = names[role as keyof typeof names];
      const cell = random(400) === 0 ? pick(oddCells, oddCells.length) : text;
      return name === '' || cell === undefined ? [] : `${indent}"${name}":${cell}`;
    });
    return `{${(random(10) === 0 ? members.toReversed() : members).join()}}`;
  });
  return between === ',\n' ? `[\n${records.join(between)}\n]` : `${records.join(between)}\n`;
}

async function outcomeOf(text: string, format?: FormatName): Promise<unknown> {
  try {
    const { history, lineOf, reread, ...rest } = await readForConversion([Buffer.from(text)], 'h', {
      ...(format && { format }),
    });
    const ops = [...history];
    return { ...rest, ops, lines: ops.map(({ index }) => lineOf?.(index)), asks: reread !== undefined };
  } catch (error) {
    return (error as Error).message;
  }
}

it.each([
  ['a table', 'csv', tableFrom],
  ['a file of JSON records', undefined, recordsFrom],
] as const)(
  '%s is read the same in both ways, damaged or not',
  { timeout: files * 100 },
  async (_, format, textFrom) => {
    let [scanned, taken] = [0, 0];
    for (let seed = 0; seed < files; seed++) {
      const next = randomNumbers(seed);
      const whole = textFrom((below) => Math.floor(next() * below));
      const text = seed % 5 === 0 ? damaged(Buffer.from(whole), next).toString() : whole;
      const fast = await outcomeOf(text, format);
      if (addScannedCalls.mock.results.at(-1)?.value === true) scanned++;
      addScannedCalls.mockReturnValue(false);
      const slow = await outcomeOf(text, format);
      addScannedCalls.mockReset();
      expect(fast, `seed ${seed}:\n${text}`).toEqual(slow);
      if (typeof slow !== 'string') taken++;
    }
    expect(Math.min(scanned, taken, files - taken)).toBeGreaterThan(files / 10);
  },
);

it('a decimal comma counts in the end of a call with an unknown outcome, too', async () => {
  const rows = ['f;value;type;start_ms;end_ms', 'write;1;info;1;2,5', 'write;2;ok;3.5;4'];
  expect(await outcomeOf(rows.join('\n'), 'csv')).toMatch(
    /^h:3: start_ms is 3.5, but other cells have a decimal comma/,
  );
});
