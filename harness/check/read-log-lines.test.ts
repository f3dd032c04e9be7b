import { appendFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { watchLogs } from '../controller/observers/logs/watch-logs.ts';
import { type ArrivedLine, readLogLines } from './read-log-lines.ts';

test('each line of a log has the time of its arrival', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'faultline-logs-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const log = join(directory, 'log.txt');
  const linesOfLog = async () => {
    const lines: ArrivedLine[] = [];
    for await (const line of readLogLines(log)) lines.push(line);
    return lines;
  };
  appendFileSync(log, 'not watched\n');
  expect(await linesOfLog()).toEqual([{ text: 'not watched' }]);
  const begun = Date.now();
  using watch = watchLogs([log]);
  await expect.poll(async () => (await linesOfLog())[0]?.arrivedMs).toBeGreaterThanOrEqual(begun);
  const later = Date.now();
  appendFileSync(log, 'naïve\r\nno end');
  watch[Symbol.dispose]();
  const [first, ...rest] = await linesOfLog();
  expect(first?.arrivedMs).toBeLessThanOrEqual(later);
  expect(rest.map(({ text }) => text)).toEqual(['naïve', 'no end']);
  for (const { arrivedMs } of rest) expect(arrivedMs).toBeGreaterThanOrEqual(later);
});
