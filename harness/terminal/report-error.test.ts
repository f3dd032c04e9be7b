import { writeFile } from 'node:fs/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import { needsLinux } from '../core/needs-linux.fixture.ts';
import { exitCodes } from '../run/exit-codes.ts';
import { reportError } from './report-error.ts';

it('does not call a full disk a bug', async (context) => {
  needsLinux(context, '/dev/full');
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  const error = await writeFile('/dev/full', 'x').catch((thrown) => thrown);
  expect(reportError(error)).toBe(exitCodes.harnessFailure);
  expect(write.mock.calls).toEqual([
    [expect.stringMatching(/faultline: ENOSPC: no space left on device.*\n$/)],
  ]);
});
