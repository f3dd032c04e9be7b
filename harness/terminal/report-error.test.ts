import { writeFile } from 'node:fs/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import { exitCodes } from '../run/exit-codes.ts';
import { reportError } from './report-error.ts';

it.runIf(process.platform === 'linux')('does not call a full disk a bug', async () => {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  const error = await writeFile('/dev/full', 'x').catch((thrown) => thrown);
  expect(reportError(error)).toBe(exitCodes.harnessFailure);
  expect(write.mock.calls).toEqual([
    [expect.stringMatching(/faultline: ENOSPC: no space left on device.*\n$/)],
  ]);
});
