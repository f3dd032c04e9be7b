// A history that is too large for the heap is rejected, because V8 would end the process without a message. Tested in a
// separate process.

import { expect, it, vi } from 'vitest';
import { HeapFullError } from '../budget/heap-limit.ts';
import { HistoryBuilder } from '../history/history.ts';
import { inProcess, isCompiled } from '../linearizability/threads/compiled-check.fixture.ts';
import { readHistory } from './read-history-file.ts';

/** Each value is a different pair, which must be kept. */
const reading = `
  function* chunks(lines) {
    for (let i = 0; i < lines; i += 2_000) {
      const ops = Array.from({ length: 2_000 }, (_, j) => ({ time: i + j, process: i + j, type: 'invoke', f: 'cas', value: [i + j, i + j + 1] }));
      yield Buffer.from(ops.map((op) => JSON.stringify(op) + '\\n').join(''));
    }
  }
  const told = (lines) => readHistory(chunks(lines), 'h').then(({ history }) => history.length, (error) => error.name + ': ' + error.message);
  tell([await told(20_000), await told(1_000_000), await told(20_000)]);`;

it.skipIf(!isCompiled)(
  'a file that does not fit into the heap is rejected in one line, and the next one is read',
  {
    timeout: 120_000,
  },
  async () => {
    expect(await inProcess(reading, '--max-old-space-size=24')).toEqual([
      20_000,
      'HistoryFileError: h: is too large for the available memory: memory allocation failed: Node.js allows 24 MB of heap (--max-old-space-size)',
      20_000,
    ]);
  },
);

/** One op whose value takes thirty times as much memory as its text. */
const wide = `
  const value = '[' + '[],'.repeat(1_500_000) + '[]]';
  const op = '{"type":"invoke","process":0,"f":"write","time":0,"value":' + value + '}';
  const told = (text) => readHistory([Buffer.from(text)], 'h').then(({ history }) => history.length, (error) => error.name + ': ' + error.message);
  tell([await told(op + '\\n'), await told(op), await told('[' + op + ']')]);`;

it.skipIf(!isCompiled)(
  'a single op that does not fit into the heap is rejected in every format',
  { timeout: 120_000 },
  async () => {
    const refusal =
      'HistoryFileError: h: is too large for the available memory: memory allocation failed: Node.js allows 60 MB of heap (--max-old-space-size)';
    expect(await inProcess(wide, '--max-old-space-size=60')).toEqual([refusal, refusal, refusal]);
  },
);

it('a full heap is not reported as invalid JSON', () => {
  const builder = new HistoryBuilder();
  vi.spyOn(builder.dictionary, 'intern').mockImplementation(() => {
    throw new HeapFullError();
  });
  const op = { type: 'invoke', process: 0, f: 'write', time: 0, value: [1] } as const;
  expect(() => builder.append(op)).toThrow(HeapFullError);
});

it('a text that would use up the memory of the machine is rejected', async () => {
  const available = vi.spyOn(process, 'availableMemory').mockReturnValue(100 * 2 ** 20);
  // Only the length of the text counts, and long lines are read faster.
  const op = { type: 'invoke', process: 'nemesis', f: 'kill', time: 0, value: 'n'.repeat(2 ** 14) };
  const lines = Buffer.from(`${JSON.stringify(op)}\n`.repeat(64));
  function* longText() {
    for (let megabytes = 0; megabytes < 300; megabytes++) yield lines;
  }
  const reading = readHistory(longText(), 'h').finally(() => available.mockRestore());
  await expect(reading).rejects.toThrow(
    'h: is too large for the available memory: memory allocation failed: this machine has 100 MB of memory left',
  );
});
