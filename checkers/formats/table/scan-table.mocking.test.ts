// The fast way to read a table and the slower one agree on every file: on its ops, its notes, and the message that refuses it.

import { Buffer } from 'node:buffer';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { randomNumbers } from '../../linearizability/testing/random-history.fixture.ts';
import { damaged } from '../damaged-bytes.fixture.ts';
import type { readForConversion as reader } from '../read-history-file.ts';
import type * as scanner from './scan-table.ts';

vi.mock(import('./scan-table.ts'), async (original) => {
  const { scanTable } = await original();
  return { scanTable: vi.fn(scanTable) };
});
let scanTable: ReturnType<typeof vi.mocked<typeof scanner.scanTable>>;
let readForConversion: typeof reader;

// Tests of other files may have loaded the modules before, without the mock.
beforeAll(async () => {
  vi.resetModules();
  scanTable = vi.mocked((await import('./scan-table.ts')).scanTable);
  ({ readForConversion } = await import('../read-history-file.ts'));
});
afterAll(() => {
  vi.doUnmock('./scan-table.ts');
  vi.resetModules();
});

const files = process.env['FAULTLINE_LONG'] === '1' ? 50_000 : 1000;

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
    type: pick(['type', 'success', ''], 3),
    start: pick(['start_ms', 'start', 'start_ns', 'invoke_time'], 4),
    end: pick(['end_ms', 'end', 'end_ns', 'complete_time'], 4),
    more: pick(['', 'latency', 'node', 'error', 'result', 'message'], 3),
  };
  const values = pick(
    [
      ['1', '2', '3', '"[1,2]"', '', '-4', '007', '1.5', 'NULL'],
      ['a', 'b c', '1', '"x"', '', 'NULL', '"a ""b"""', 'ä', 'true', '1,5'],
    ],
    2,
  );
  const base = pick(['', '1700000000000', '1700000000000000'], 3);
  let now = 0;
  const rows = Array.from({ length: 8 }, (_, at) => {
    now += random(4);
    const time = (later: number) => `${base}${String(now + later).padStart(3, '0')}`;
    const ending = pick(['', '.5', '.25', '.1234567', ',5', '.'], 3);
    const isOver = random(8) > 0;
    const cells = {
      client: pick(['0', '1', '2', 'a', '', 'nemesis', '-'], 4),
      f: pick(['read', 'write', 'Write', 'cas', 'ok'], 3),
      key: pick(['x', '3', 'y z', '', '"3"', '[1]'], 3),
      value: pick(values, 4),
      type:
        heads.type === 'success'
          ? pick(['true', 'false', 'maybe'], 2)
          : pick([isOver ? 'ok' : 'info', 'fail', 'OK', 'x', 'invoke', '']),
      start: time(0) + (random(4) === 0 ? ending : ''),
      end: isOver ? time(random(6)) + (random(4) === 0 ? ending : '') : pick(['', '-1', 'NaN']),
      more: pick(['', '5', 'x'], 2),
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

async function outcomeOf(text: string): Promise<unknown> {
  try {
    const { history, notes, lineOf, areClientsUnknown } = await readForConversion([Buffer.from(text)], 'h', {
      format: 'csv',
    });
    return {
      ops: [...history],
      notes,
      lines: [...history].map(({ index }) => lineOf?.(index)),
      areClientsUnknown,
    };
  } catch (error) {
    return (error as Error).message;
  }
}

it('a table is read the same in both ways, damaged or not', { timeout: files * 100 }, async () => {
  let [defaults, taken] = [0, 0];
  for (let seed = 0; seed < files; seed++) {
    const next = randomNumbers(seed);
    const whole = tableFrom((below) => Math.floor(next() * below));
    const text = seed % 5 === 0 ? damaged(Buffer.from(whole), next).toString() : whole;
    const fast = await outcomeOf(text);
    if (scanTable.mock.results.at(-1)?.value !== undefined) defaults++;
    scanTable.mockReturnValueOnce(undefined);
    const slow = await outcomeOf(text);
    scanTable.mockReset();
    expect(fast, `seed ${seed}:\n${text}`).toEqual(slow);
    if (typeof slow !== 'string') taken++;
  }
  expect(Math.min(defaults, taken, files - taken)).toBeGreaterThan(files / 10);
});

it('a decimal comma counts in the end of a call with an unknown outcome, too', async () => {
  const rows = ['f;value;type;start_ms;end_ms', 'write;1;info;1;2,5', 'write;2;ok;3.5;4'];
  expect(await outcomeOf(rows.join('\n'))).toMatch(
    /^h:3: start_ms is 3.5, but other cells have a decimal comma/,
  );
});
