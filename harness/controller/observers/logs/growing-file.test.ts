import { appendFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { GrowingFile } from './growing-file.ts';

function followLog(file: string): () => readonly string[] {
  const log = new GrowingFile(file);
  return () => [...log.newLines(4 * 1024 * 1024)];
}

function newLog(): string {
  const directory = mkdtempSync(join(tmpdir(), 'follow-log-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  return join(directory, 'node.log');
}

it('returns each line once, when it is complete', () => {
  const file = newLog();
  const read = followLog(file);
  expect(read()).toEqual([]);
  appendFileSync(file, 'one\ntw');
  expect(read()).toEqual(['one']);
  appendFileSync(file, 'o\n');
  expect([read(), read()]).toEqual([['two'], []]);
});

it('continues after a line that is longer than one read', () => {
  const file = newLog();
  const read = followLog(file);
  appendFileSync(file, `${'x'.repeat(5 * 1024 * 1024)}\npanic\n`);
  read();
  expect(read().at(-1)).toBe('panic');
});
