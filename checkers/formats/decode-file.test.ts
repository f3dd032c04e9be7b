import { Buffer } from 'node:buffer';
import { setImmediate } from 'node:timers/promises';
import { constants, gunzipSync, gzipSync, zstdCompressSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { Reading } from '../readings/reading.ts';
import { isQuick } from '../sample-size.fixture.ts';
import { FileDecoder } from './decode-file.ts';
import { HistoryFileError, readForConversion, readHistory } from './read-history-file.ts';

const jsonl = Array.from(
  { length: 2_000 },
  (_, n) =>
    `{"type":"invoke","process":0,"f":"write","value":"é${n}","time":${n * 977}}\n` +
    `{"type":"ok","process":0,"f":"write","value":"é${n}","time":${n * 977 + 5}}\n`,
).join('');
const samples = {
  jsonl: jsonl.slice(0, jsonl.indexOf('é50')).replace(/[^\n]*$/, ''),
  edn: '{:type :invoke, :process 0, :f :write, :value "é"}\n{:type :ok, :process 0, :f :write, :value "é"}\n',
  json: '[{"type":"invoke","process":0,"f":"write","value":"é"}]\n',
  'jepsen-log': 'INFO  jepsen.util - 0 :invoke :write "é"\nINFO  jepsen.util - 0 :ok :write "é"\n',
  csv: 'f,value,start_ms,end_ms\nwrite,é,1,2\n',
};

/** Chunks of any size, as from a pipe. */
function pieces(bytes: Uint8Array, size: number): Uint8Array[] {
  return Array.from({ length: Math.ceil(bytes.length / size) }, (_, n) =>
    bytes.subarray(n * size, (n + 1) * size),
  );
}

function utf16be(text: string): Buffer {
  return Buffer.from(`\ufeff${text}`, 'utf16le').swap16();
}

describe.each(Object.entries(samples))('a file in the format %s', (format, text) => {
  it.each([
    ['UTF-8 with a byte order mark', Buffer.from(`\ufeff${text}`)],
    ['gzip', gzipSync(text)],
    ['gzip in two members', Buffer.concat([gzipSync(text.slice(0, 20)), gzipSync(text.slice(20))])],
    ['gzip padded with zeros', Buffer.concat([gzipSync(text), Buffer.alloc(700)])],
    ['UTF-16', Buffer.from(`\ufeff${text}`, 'utf16le')],
    ['UTF-16, the high byte first', utf16be(text)],
    ['lines that end with CR', Buffer.from(`# a comment\n${text}`.replaceAll('\n', '\r'))],
    ['lines that end with CRLF', Buffer.from(text.replaceAll('\n', '\r\n'))],
    ['UTF-16 in gzip', gzipSync(Buffer.from(`\ufeff${text}`, 'utf16le'))],
  ])('is read from %s', async (_, bytes) => {
    const plain = await readHistory([Buffer.from(text)], 'h');
    expect(plain.format).toBe(format);
    for (const size of [7, 100_000]) {
      const read = await readHistory(pieces(bytes, size), 'h');
      expect([...read.history]).toEqual([...plain.history]);
    }
  });
});

describe('a gzip file', () => {
  const packed = gzipSync(jsonl);

  it('that is cut off gives a partial history', async () => {
    const { history, truncated, notes } = await readHistory([packed.subarray(0, packed.length / 2)], 'h');
    expect(truncated).toBeDefined();
    expect(notes).toContain('the file is truncated; only the part that remains is checked');
    expect(history.length).toBeGreaterThan(1_000);
    expect(history.length).toBeLessThan(4_000);
  });

  it.each([100, 5_000, 100_000])('that is cut off loses no text, in chunks of %i bytes', async (size) => {
    for (let length = 500; length < packed.length; length += 4_999) {
      const cut = packed.subarray(0, length);
      const parts: Uint8Array[] = [];
      for await (const part of new FileDecoder('h').decode(pieces(cut, size))) {
        parts.push(part);
        await setImmediate();
      }
      expect(Buffer.concat(parts).length).toBe(
        gunzipSync(cut, { finishFlush: constants.Z_SYNC_FLUSH }).length,
      );
    }
  });

  it('that ends before its checksum gives a partial history', async () => {
    const { history, truncated } = await readHistory([packed.subarray(0, -3)], 'h');
    expect(truncated).toBeDefined();
    expect(history.length).toBe(4_000);
  });

  it('that is cut off within a UTF-16 character gives a partial history', async () => {
    const wide = Buffer.from(`\ufeff${jsonl}`, 'utf16le');
    const { history, truncated } = await readHistory([wide.subarray(0, 100_001)], 'h');
    expect(truncated).toBeDefined();
    expect(history.length).toBeGreaterThan(500);
  });

  it('with a table is rejected if it is cut off, because any row may be missing', async () => {
    const rows = Array.from({ length: 500 }, (_, n) => `write,${n * 7919},${n},${n + 1}\n`).join('');
    const table = gzipSync(`f,value,start_ms,end_ms\n${rows}`);
    await expect(readHistory([table.subarray(0, -40)], 'h')).rejects.toThrow(/^h: .*rows are missing/);
  });

  it('with whole calls in JSON is rejected for the same reason', async () => {
    const calls = gzipSync('{"f":"write","value":1,"start":0,"end":1}\n');
    await expect(readHistory([calls.subarray(0, -3)], 'h')).rejects.toThrow(/^h: .*rows are missing/);
  });

  it('that is cut off is partial in the order of its times too', async () => {
    const joined = gzipSync(samples.jsonl + samples.jsonl).subarray(0, -3);
    const { reread } = await readForConversion([joined], 'h');
    const sorted = reread?.(new Reading(['timeOrder']));
    expect(sorted?.notes).toContain('the events are sorted by their times');
    expect(sorted?.truncated).toBeDefined();
  });

  it('that is damaged is rejected', async () => {
    const damaged = Buffer.from(packed);
    damaged[packed.length - 6] = (damaged[packed.length - 6] as number) ^ 1;
    await expect(readHistory([damaged], 'h')).rejects.toThrow(
      'h: is a damaged gzip file (incorrect data check)',
    );
  });
});

it.each<readonly [string, Buffer]>([
  ['zstd', zstdCompressSync(jsonl)],
  ['a ZIP archive', Buffer.of(0x50, 0x4b, 3, 4, 20, 0)],
  ['a tar archive', Buffer.from(`history.edn${'\0'.repeat(246)}ustar\0`)],
  ['damaged UTF-16', Buffer.of(0xff, 0xfe, 0, 0xdc, 65, 0)],
  ['UTF-16 without a byte order mark', Buffer.from(jsonl, 'utf16le')],
  ['UTF-32', Buffer.of(0xff, 0xfe, 0, 0, 0x7b, 0, 0, 0)],
  ...Object.entries(samples).map(
    ([name, text]) => [`${name} in Latin-1`, Buffer.from(text, 'latin1')] as const,
  ),
])('has one message for %s', async (_, bytes) => {
  const read = readHistory([bytes], 'h');
  await expect(read).rejects.toThrow(HistoryFileError);
  await expect(read).rejects.toThrow(/^h[:\d]* cannot be read as text; save it as UTF-8/);
});

it.skipIf(isQuick).each(['[{"a":1', '{"a":1', '{\n"a":1'])(
  'stops reading an endless text that begins with %j at 512 MB',
  async (start) => {
    const spaces = Buffer.alloc(2 ** 24, ' ');
    function* endless(): Generator<Uint8Array> {
      yield Buffer.from(start);
      for (;;) yield spaces;
    }
    await expect(readHistory(endless(), 'h')).rejects.toThrow('h: larger than 512 MB');
  },
);

it('names the place of zero bytes after text', async () => {
  const text = '{"type":"invoke","process":0,"f":"read"}\n\0\0\0\0';
  await expect(readHistory([Buffer.from(text)], 'h')).rejects.toThrow('h:2: ');
});

it.skipIf(isQuick)('a gzip file is unpacked as a stream', async () => {
  // A small file can unpack to more than there is memory.
  const packed = gzipSync(Buffer.alloc(40 * 2 ** 20, 'a line of text\n'));
  let largest = 0;
  let total = 0;
  for await (const { length } of new FileDecoder('h').decode(pieces(packed, 100_000))) {
    largest = Math.max(largest, length);
    total += length;
  }
  expect(total).toBe(40 * 2 ** 20);
  expect(largest).toBeLessThan(4 * 2 ** 20);
});
