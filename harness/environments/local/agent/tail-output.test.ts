import { appendFileSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { tailOutput } from './tail-output.ts';

it.each(['b\n', 'same\n', 'a longer line\n'])('logs %j after a truncation', (line) => {
  using directory = mkdtempDisposableSync(join(tmpdir(), 'faultline-output-'));
  const logFile = join(directory.path, 'log.txt');
  const { path, drain, close } = tailOutput(logFile);
  for (const [write, text] of [
    [appendFileSync, 'once\n'],
    [writeFileSync, line],
    [appendFileSync, 'last'],
  ] as const) {
    write(path, text);
    drain();
  }
  close();
  expect(readFileSync(logFile, 'utf8')).toBe(`once\n${line}last`);
});
