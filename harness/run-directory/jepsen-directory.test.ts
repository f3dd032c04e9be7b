import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { historyOfJepsen } from './jepsen-directory.ts';

it('finds the history of a test, also by the link to the latest one', () => {
  const directory = mkdtempSync(join(tmpdir(), 'jepsen-folder-'));
  try {
    mkdirSync(join(directory, 'time'));
    expect(historyOfJepsen(directory)).toBeUndefined();
    writeFileSync(join(directory, 'time', 'jepsen.log'), '');
    writeFileSync(join(directory, 'time', 'history.edn'), '');
    symlinkSync('time', join(directory, 'latest'));
    expect(historyOfJepsen(join(directory, 'time'))).toBe(join(directory, 'time', 'history.edn'));
    expect(historyOfJepsen(directory)).toBe(join(directory, 'latest', 'history.edn'));
  } finally {
    rmSync(directory, { recursive: true });
  }
});
