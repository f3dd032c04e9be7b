import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { locationOf } from './result-location.ts';

it('names a report only if it exists', () => {
  const directory = mkdtempSync(join(tmpdir(), 'faultline-location-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  expect(locationOf(directory)).toEqual({ directory });
  const report = join(directory, 'report.html');
  writeFileSync(report, '');
  expect(locationOf(directory)).toEqual({ directory, report });
});
