import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { validRun } from '../../reports/testdata/synthetic-run.ts';
import { printVerdict } from './print-verdict.ts';

test.each([true, false])('links the report only if it exists: %s', (exists) => {
  const directory = mkdtempSync(join(tmpdir(), 'faultline-verdict-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  if (exists) writeFileSync(join(directory, 'report.html'), '');
  using write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  printVerdict(validRun(), { directory });
  const text = write.mock.calls.join('');
  expect(text.includes('report.html')).toBe(exists);
  expect(text.includes(`faultline report ${directory}`)).toBe(!exists);
});
