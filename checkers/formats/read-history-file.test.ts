import { Buffer } from 'node:buffer';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { formatOp } from '../history/json-lines/operation-json.ts';
import { done, fault, invoke, scripted } from '../history/scripted-history.fixture.ts';
import { HistoryFileError, parseHistory, readHistory, readHistoryFile } from './read-history-file.ts';

const invocation = '{"index":0,"type":"invoke","process":0,"f":"write","key":"k","value":1,"time":10}';
const completion = '{"index":1,"type":"ok","process":0,"f":"write","key":"k","time":20}';

/** A line like `invocation` with other fields. A field that is undefined is removed. */
function line(fields: Readonly<Record<string, unknown>>): string {
  return JSON.stringify({ ...(JSON.parse(invocation) as object), ...fields });
}

/** The error message for the history of a run directory. */
function complaint(text: string): string {
  try {
    parseHistory(text, 'h.jsonl', { strict: true });
  } catch (error) {
    expect(error).toBeInstanceOf(HistoryFileError);
    return (error as Error).message.replace(' (read as JSON)', '');
  }
  throw new Error('it was not refused');
}

let directory: string;
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), 'history-file-'));
});
afterAll(() => {
  rmSync(directory, { recursive: true });
});

function file(name: string, content: string | Uint8Array): string {
  const path = join(directory, name);
  writeFileSync(path, content);
  return path;
}

describe('reading a history', () => {
  it('returns the same ops from text and from a file', async () => {
    const text = `${invocation}\n${completion}\n`;
    const { history, truncated } = parseHistory(text, 'h.jsonl');
    expect([...history].map(formatOp)).toEqual([invocation, completion]);
    expect(truncated).toBeUndefined();
    expect([...(await readHistoryFile(file('good.jsonl', text))).history]).toEqual([...history]);
  });

  it.each([
    ['a last line without newline', `${invocation}\n${completion}`],
    ['carriage returns', `${invocation}\r\n${completion}\r\n`],
    ['a byte order mark', `\ufeff${invocation}\n${completion}\n`],
    ['empty lines at the end', `${invocation}\n${completion}\n\n  \r\n\n`],
    ['no indices', `${line({ index: undefined })}\n${completion}\n`],
  ])('accepts %s', async (name, text) => {
    expect(parseHistory(text, 'h.jsonl').history.length).toBe(2);
    const loaded = await readHistoryFile(file(`${name}.jsonl`, text));
    expect(loaded.history.partner(0)).toBe(1);
    expect(loaded.truncated).toBeUndefined();
  });

  it('accepts a history without times, and notes that the order of lines counts', async () => {
    const text = [invocation, completion].map((op) => `${op.replace(/,"time":\d+/, '')}\n`).join('');
    const { history, notes } = await readHistoryFile(file('no-times.jsonl', text));
    expect([...history].map(({ time }) => time)).toEqual([0, 0]);
    expect(notes).toEqual(['no op has a time, so line order is used']);
  });

  it('keeps unknown fields, including __proto__, and writes them in the same order', () => {
    const foreign =
      '{"index":0,"type":"invoke","process":0,"f":"read","time":1,"ext":[1],"__proto__":{"key":"x"},"note":null}';
    const op = parseHistory(foreign, 'h.jsonl').history.op(0);
    expect(Object.keys(op.ext ?? {})).toEqual(['ext', '__proto__', 'note']);
    expect(op.key).toBeUndefined();
    expect(formatOp(op)).toBe(foreign);
  });

  it('keeps values with members of any name', () => {
    const hostile =
      '{"index":0,"type":"invoke","process":0,"f":"write","value":{"__proto__":{"a":1},"constructor":2},"time":1}';
    expect(formatOp(parseHistory(hostile, 'h.jsonl').history.op(0))).toBe(hostile);
    expect(({} as { a?: number }).a).toBeUndefined();
  });

  it('reads an error that is a string as its code', () => {
    const text = `${invocation}\n{"type":"info","process":0,"f":"write","key":"k","time":20,"error":"timeout"}\n`;
    expect(parseHistory(text, 'h.jsonl').history.error(1)).toEqual({ code: 'timeout' });
  });

  it('reads chunks that end at any byte', async () => {
    const bytes = Buffer.from(`${line({ key: '€😀', value: 'é' })}\n`);
    const chunks = Array.from(bytes, (byte) => Uint8Array.of(byte));
    const { history } = await readHistory(chunks, 'h.jsonl');
    expect([history.key(0), history.value(0)]).toEqual(['€😀', 'é']);
  });
});

describe('a last line that is cut off', () => {
  it.each([true, false])('is dropped and reported, whatever its length (strict: %s)', async (strict) => {
    const whole = `${line({ value: 'é😀' })}\n`;
    const last = Buffer.from(
      '{"index":1,"type":"ok","process":0,"f":"write","key":"k","time":20,"note":"é😀"}',
    );
    for (let kept = 1; kept < last.length; kept++) {
      const bytes = Buffer.concat([Buffer.from(whole), last.subarray(0, kept)]);
      const { history, truncated } = await readHistory([bytes], 'h.jsonl', { strict });
      expect(history.length).toBe(1);
      expect(truncated?.line).toBe(2);
    }
    expect((await readHistory([Buffer.from(whole), last], 'h.jsonl', { strict })).history.length).toBe(2);
  });

  it('is an error if a newline follows, or if there is no other line', () => {
    expect(complaint(`${invocation}\n{"index":1,\n${completion}\n`)).toMatch(
      /^h\.jsonl:2: unexpected end of input/,
    );
    expect(complaint('{"index":0,"ty')).toMatch(/^h\.jsonl:1:?\d*: invalid JSON op/);
  });

  it('does not hide an error in a complete line', () => {
    expect(complaint(`${invocation}\n{"index":1}`)).toBe(
      'h.jsonl:2: type is missing; expected invoke, ok, fail or info',
    );
  });
});

describe('a damaged history of a run is rejected with the file, the line, what was found and what is allowed', () => {
  it.each<[string, string, string]>([
    [
      'text that is not JSON',
      '{"index":1 "type":2}',
      '2:12: invalid JSON op: found "\\"type\\":2}"; expected "," or "}"',
    ],
    ['no type', line({ type: undefined, index: 1 }), '2: type is missing; expected invoke, ok, fail or info'],
    [
      'a field twice',
      `${completion.slice(0, -1)},"f":"read"}`,
      '2:68: invalid JSON op: the name "f" appears twice; duplicates are not allowed',
    ],
    [
      'a completion of another f',
      completion.replace('write', 'read'),
      '2: process 0 completes read of k, but its pending operation 0 is write of k; an invocation and its completion must have the same f and key',
    ],
    [
      'a value nested too deep',
      line({ index: 1, value: JSON.parse('['.repeat(101) + ']'.repeat(101)) }),
      '2: value is a value nested deeper than 100 levels; expected JSON',
    ],
    [
      'a missing line',
      completion.replace('"index":1', '"index":3'),
      ' is corrupt or was modified: indices are renumbered from 0; to check it anyway, pass the file itself with --model',
    ],
    [
      'a time that goes back',
      completion.replace('20', '9'),
      ' is corrupt or was modified: 1 timestamp goes backward, so line order is used; to check it anyway, pass the file itself with --model',
    ],
  ])('%s', (_, second, message) => {
    expect(complaint(`${invocation}\n${second}\n`)).toBe(`h.jsonl:${message}`);
  });

  it('nothing but empty lines', () => {
    expect(complaint('\n\n')).toBe('h.jsonl: contains no operations');
  });

  it('binary data', async () => {
    const garbage = Buffer.from(Array.from({ length: 4096 }, (_, n) => (n * 167 + (n >> 3)) % 256));
    await expect(readHistoryFile(file('garbage', garbage), { strict: true })).rejects.toThrow(
      HistoryFileError,
    );
  });

  it('a missing file, a directory, and an invalid name', async () => {
    const missing = join(directory, 'missing');
    await expect(readHistoryFile(missing)).rejects.toThrow(
      `${missing}: no such file; expected a history in JSON Lines or one of Jepsen's formats`,
    );
    await expect(readHistoryFile(directory)).rejects.toThrow(
      `${directory}: is a directory; expected a history in JSON Lines or one of Jepsen's formats`,
    );
    await expect(readHistoryFile('a\0b')).rejects.toThrow(HistoryFileError);
  });

  it('the error has the file and the line', () => {
    expect(() => parseHistory('7\n', 'x')).toThrow(expect.objectContaining({ file: 'x', line: 1 }));
  });
});

describe('formatOp', () => {
  it('writes the fields in a fixed order, without absent ones', () => {
    const lines = [
      ...scripted(...done(0, 'read', null), invoke(1, 'write', { b: 1, a: 2 }), ...fault('kill', 'applied')),
    ];
    expect(lines.map(formatOp)).toEqual([
      '{"index":0,"type":"invoke","process":0,"f":"read","value":null,"time":0}',
      '{"index":1,"type":"ok","process":0,"f":"read","value":null,"time":1000000}',
      '{"index":2,"type":"invoke","process":1,"f":"write","value":{"a":2,"b":1},"time":2000000}',
      '{"index":3,"type":"invoke","process":"nemesis","f":"kill","time":3000000}',
      '{"index":4,"type":"info","process":"nemesis","f":"kill","value":{"evidence":{"n1":"seen"},"status":"applied"},"time":4000000}',
    ]);
  });

  it('rejects ops that would read back as something else', () => {
    const op = { index: 0, type: 'invoke', process: 0, f: 'write', time: 0 } as const;
    expect(() => formatOp({ ...op, value: Number.NaN })).toThrow(TypeError);
    expect(() => formatOp({ ...op, time: Number.NaN })).toThrow(TypeError);
    expect(() => formatOp({ ...op, ext: { value: 1 } })).toThrow('ext must not have the field value');
  });
});
