// Runs CPython's and Go's test suites on Linux and in the simulator, and compares each test. Needs root.
//   npm run bench:linux
//   npm run bench:linux -- --suite python:test_os --suite go:net --logs /tmp/suites --jobs 2
// --logs keeps each suite's output. Where it already has the output of Linux, only the simulator runs.

import { existsSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import pMap from 'p-map';
import { UsageError } from '../../core/errors.ts';
import { parseScriptFlags, reportUsageErrors, wholeFlag } from '../../core/process/script-flags.ts';
import { type Comparison, compare } from './compare.ts';
import { listedTests } from './known-differences.ts';
import { runSuite, type Side } from './run-suite.ts';
import { suites } from './suites.ts';

const flags = {
  suite: { type: 'string', multiple: true },
  logs: { type: 'string' },
  jobs: { type: 'string', default: '2' },
} as const;

async function outputOf(suite: string, side: Side, logs: string | undefined): Promise<string> {
  if (logs === undefined) return runSuite(suite, side);
  const log = join(logs, `${suite.replaceAll(/[:/]/g, '-')}.${side}.log`);
  if (side === 'linux' && existsSync(log)) return readFile(log, 'utf8');
  const output = await runSuite(suite, side);
  await mkdir(logs, { recursive: true });
  await writeFile(log, output);
  return output;
}

async function compareSuite(suite: string, logs: string | undefined): Promise<Comparison> {
  const linux = await outputOf(suite, 'linux', logs);
  const comparison = compare(linux, await outputOf(suite, 'simulator', logs), listedTests(suite));
  const { passedOnBoth, passedOnLinux, problems } = comparison;
  process.stdout.write(`${[`${suite}: ${passedOnBoth} of ${passedOnLinux}`, ...problems].join('\n  ')}\n`);
  return comparison;
}

await reportUsageErrors(async () => {
  const values = parseScriptFlags(process.argv.slice(2), flags);
  const chosen = values.suite ?? suites;
  const unknown = chosen.find((suite) => !/^(?:python|go):[\w./]+$/.test(suite));
  if (unknown !== undefined) throw new UsageError(`--suite ${unknown}: expected python:MODULE or go:PACKAGE`);
  if (process.getuid?.() !== 0) throw new UsageError('run this as root, which creates the namespaces');
  const concurrency = wholeFlag('jobs', values.jobs);
  const comparisons = await pMap(chosen, (suite) => compareSuite(suite, values.logs), { concurrency });
  const onLinux = comparisons.reduce((sum, each) => sum + each.passedOnLinux, 0);
  const onBoth = comparisons.reduce((sum, each) => sum + each.passedOnBoth, 0);
  const share = onLinux === 0 ? '' : ` (${((100 * onBoth) / onLinux).toFixed(1)}%)`;
  process.stdout.write(
    `${onBoth} of the ${onLinux} tests that pass on Linux pass in the simulator${share}\n`,
  );
  if (comparisons.some(({ problems }) => problems.length > 0)) process.exitCode = 1;
});
