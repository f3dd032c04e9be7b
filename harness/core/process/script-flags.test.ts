import { afterEach, expect, test, vi } from 'vitest';
import { UsageError } from '../errors.ts';
import { parseScriptFlags, reportUsageErrors, wholeFlag } from './script-flags.ts';

afterEach(() => {
  vi.restoreAllMocks();
  process.exitCode = undefined;
});

const flags = { runs: { type: 'string', default: '3' }, short: { type: 'boolean' } } as const;

test('unknown flags are refused, with a list of the allowed ones', () => {
  expect(parseScriptFlags(['--short'], flags)).toEqual({ runs: '3', short: true });
  expect(() => parseScriptFlags(['--help'], flags)).toThrow(
    "Unknown option '--help'; allowed: --runs, --short",
  );
  expect(() => parseScriptFlags(['more'], flags)).toThrow(
    /^Unexpected argument 'more'[^\n]*; allowed: --runs/,
  );
});

test('wholeFlag accepts integers at or above the minimum', () => {
  expect(wholeFlag('runs', '12')).toBe(12);
  expect(wholeFlag('runs', '0', 0)).toBe(0);
  for (const text of ['', '0', '-1', '1.5', '1e3', 'ten', '99999999999999999999']) {
    expect(() => wholeFlag('runs', text)).toThrow(UsageError);
  }
});

test('a UsageError becomes one line and exit code 254, other errors are thrown', async () => {
  const said: unknown[] = [];
  vi.spyOn(process.stderr, 'write').mockImplementation((text) => said.push(text) > 0);
  await reportUsageErrors(() => Promise.reject(new UsageError('--runs: x')));
  expect([said, process.exitCode]).toEqual([['--runs: x\n'], 254]);
  await expect(reportUsageErrors(() => Promise.reject(new Error('ours')))).rejects.toThrow('ours');
});
