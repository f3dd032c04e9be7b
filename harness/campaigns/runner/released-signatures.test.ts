import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { budget, compose } from '../../../checkers/checker.ts';
import { HistoryBuilder } from '../../../checkers/history/history.ts';
import { isQuick } from '../../../checkers/sample-size.fixture.ts';
import { crashCases } from '../../core/crash-logs/crash-cases.fixture.ts';
import { crashExcerpt } from '../../core/crash-logs/process-log.ts';
import type { UnexpectedExit } from '../../core/environment.ts';
import { crashChecker } from '../../verdict/checks/crash-checker.fixture.ts';
import { hasSignature, onePerSignature, violationsOf } from './attempt.ts';
import { acceptanceOf } from './expected-violations.ts';

const exit = (signal: string | null, lastWords: string) =>
  ({ node: 'n1', code: signal === null ? 1 : null, signal, lastWords }) as UnexpectedExit;

async function accepts(signatures: readonly string[], ...exits: UnexpectedExit[]): Promise<boolean> {
  const result = await compose({ crashes: crashChecker(exits, ['n1']) }).check(
    new HistoryBuilder().build(),
    budget({}),
  );
  const known = signatures.map((signature) => ({ signature, reason: 'known', until: '2099-01-01' }));
  return acceptanceOf({ violations: onePerSignature(violationsOf(result)) }, known, '2026-01-01').isAccepted;
}

it.each([
  ['crash: SIGABRT', 'crash: [crit] page N is torn', exit('SIGABRT', '[crit] page 7 is torn')],
  ['crash: [info] closing', 'crash: exit code 1', exit(null, '[info] closing')],
])('accepts a crash as "%s" and as "%s"', async (former, current, crash) => {
  expect(await accepts([former], crash)).toBe(true);
  expect(await accepts([current], crash)).toBe(true);
  expect(await accepts(['crash: SIGBUS'], crash)).toBe(false);
});

it('accepts only the crashes that had the former signature', async () => {
  const crashes = [exit('SIGABRT', 'Aborting'), exit('SIGSEGV', 'Aborting')];
  expect(await accepts(['crash: SIGABRT'], ...crashes)).toBe(false);
  expect(await accepts(['crash: SIGABRT', 'crash: SIGSEGV'], ...crashes)).toBe(true);
});

/** By case, the names that each release's own code gave it, with the releases that gave each. Only add to this file. */
const table = JSON.parse(
  readFileSync(new URL('../../core/crash-logs/testdata/released-names.json', import.meta.url), 'utf8'),
) as Record<string, Record<string, string>>;

it.skipIf(isQuick)('matches every signature that a release gave a crash', async () => {
  const cases = crashCases();
  const unmatched: string[] = [];
  for (const [title, names] of Object.entries(table)) {
    const { signal, log } = cases.get(title) ?? expect.unreachable(`no log for ${title}`);
    for (const name of Object.keys(names))
      if (!(await accepts([`crash: ${name}`], exit(signal, crashExcerpt(log)))))
        unmatched.push(`${title}: ${name}`);
  }
  expect(Object.keys(table).length).toBeGreaterThan(100);
  expect(unmatched).toEqual([]);
});

it('reads and writes the single former name of stored results', async () => {
  const stored = { validity: 'invalid', violations: [{ name: 'a', formerName: 'b', sentence: '' }] } as const;
  expect(violationsOf(stored, 'crashes').map((each) => hasSignature(each, 'crash: b'))).toEqual([true]);
  const checker = crashChecker([exit('SIGABRT', 'Aborting')], []);
  expect(
    violationsOf(await checker.check(new HistoryBuilder().build(), budget({})), 'crashes'),
  ).toMatchObject([{ signature: 'crash: Aborting', formerSignature: 'crash: SIGABRT' }]);
});
