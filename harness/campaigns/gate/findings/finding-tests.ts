// Expands a saved finding into gate tests. It runs with many consecutive seeds, because any change to the store changes the
// run that a seed produces.

import { dirname, relative } from 'node:path';
import { defined } from '../../../core/defined.ts';
import { type SavedConfig, without } from '../../../plan/config/saved-config.ts';
import { configOfFinding } from '../../../plan/faults/saved-finding.ts';
import { toArgv } from '../../../plan/flags/config-command.ts';
import { planConfig } from '../../../plan/plan-config.ts';
import type { SavedTrial } from '../../fuzz/corpus.ts';
import { settingsOf, today } from '../../runner/expected-violations.ts';
import type { TestCase } from '../gate.ts';
import { testCaseWithSeed } from '../repeated-test.ts';
import { configFromHere, systemFromHere } from '../system-from-here.ts';
import type { NamedFinding } from './findings-directory.ts';

/** `overrides` replace the finding's own settings, whose paths are relative to `project`. Throws UsageError if the finding's test can no longer run. */
export async function testsOfFinding(
  { name, path, finding }: NamedFinding,
  overrides: Pick<SavedConfig, 'environment' | 'image'> = {},
  project = dirname(dirname(path)),
): Promise<readonly TestCase[]> {
  if ('trial' in finding) return [testOfTrial(name, path, finding)];
  const test = configFromHere(configOfFinding(finding), project);
  const config = {
    ...without(test, 'seed'),
    ...overrides,
    // A scenario's command names its file, which may have been renamed.
    ...('calls' in finding
      ? { faults: relative(process.cwd(), path) }
      : { workload: systemFromHere(path, '.') }),
  };
  const { plan } = await planConfig(config);
  const argv = toArgv(config);
  const digits = String(finding.tries).length;
  return Array.from({ length: finding.tries }, (_, i) => ({
    ...testCaseWithSeed(
      `${name}-${String(i + 1).padStart(digits, '0')}`,
      argv,
      plan.summary,
      finding.seed + i,
    ),
    ...settingsOf(plan),
    test: name,
    finding: { name, failedOn: finding.failedOn, ...defined({ reproduced: finding.reproduced }) },
  }));
}

function testOfTrial(name: string, path: string, { trial, failedOn = today() }: SavedTrial): TestCase {
  const { seed, timeLimitMs, workload = 'register', nemesis, events = [] } = trial;
  return {
    name: `${name}-1`,
    test: name,
    workload,
    system: 'register',
    environment: 'sim',
    faults: [...nemesis, ...events],
    seed,
    timeLimitMs,
    finding: { name, failedOn },
    words: ['replay', relative(process.cwd(), path)],
  };
}
