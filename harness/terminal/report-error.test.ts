import { writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { expect, it, onTestFinished, vi } from 'vitest';
import { exitCodes } from '../core/exit-codes.ts';
import { needsLinux } from '../core/needs-linux.fixture.ts';
import { reportError } from './report-error.ts';

it('says which directory is full, and does not call that a bug', async (context) => {
  needsLinux(context, '/dev/full');
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  const error = await writeFile('/dev/full', 'x').catch((thrown) => thrown);
  expect(reportError(error, tmpdir())).toBe(exitCodes.harnessFailure);
  expect(write.mock.calls).toEqual([
    [
      expect.stringContaining(
        `${tmpdir()} is full (ENOSPC); free some space, or choose another directory with --out`,
      ),
    ],
  ]);
});
