import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { historyOfJepsen } from './jepsen-directory.ts';

it('finds the history of a test, also by the link to the latest one', () => {
  const folder = mkdtempSync(join(tmpdir(), 'jepsen-folder-'));
  try {
    mkdirSync(join(folder, 'time'));
    expect(historyOfJepsen(folder)).toBeUndefined();
    writeFileSync(join(folder, 'time', 'jepsen.log'), '');
    writeFileSync(join(folder, 'time', 'history.edn'), '');
    symlinkSync('time', join(folder, 'latest'));
    expect(historyOfJepsen(join(folder, 'time'))).toBe(join(folder, 'time', 'history.edn'));
    expect(historyOfJepsen(folder)).toBe(join(folder, 'latest', 'history.edn'));
  } finally {
    rmSync(folder, { recursive: true });
  }
});
