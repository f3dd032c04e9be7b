// The quick suites of `npm run bench:linux`.

import { existsSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { canSimulate } from '../../simulator/native/simulator.fixture.ts';
import { compare } from './compare.ts';
import { listedTests } from './known-differences.ts';
import { runSuite } from './run-suite.ts';

const sample = ['os', 'posix', 'epoll', 'fcntl', 'time', 'asyncio.test_sock_lowlevel'].map(
  (module) => `python:test_${module}`,
);

/** Says why not, and throws in CI. */
function canRunSuites(): boolean {
  if (process.getuid?.() === 0 && existsSync('/usr/lib/python3.11/test/test_os.py')) return canSimulate();
  const problem = "CPython's tests need root and Debian's libpython3.11-testsuite";
  if (process.env['CI'] === 'true') throw new Error(problem);
  process.stderr.write(`skipped: ${problem}\n`);
  return false;
}

describe.skipIf(!canRunSuites())('the simulator differs from Linux exactly as listed', () => {
  it.each(sample)('%s', { timeout: 300_000 }, async (suite) => {
    const [linux, simulator] = await Promise.all([runSuite(suite, 'linux'), runSuite(suite, 'simulator')]);
    expect(compare(linux, simulator, listedTests(suite)).problems).toEqual([]);
  });
});
