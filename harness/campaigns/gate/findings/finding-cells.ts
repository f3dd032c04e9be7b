// A kept finding as cells of a gate: its test many times with nearby seeds, since a seed means another run after each change of the
// store.

import { dirname, relative } from 'node:path';
import { toArgv } from '../../../plan/config-command.ts';
import { configOfFinding } from '../../../plan/kept-finding.ts';
import { planConfig } from '../../../plan/plan-config.ts';
import { without } from '../../../plan/saved-config.ts';
import type { Cell } from '../gate.ts';
import { testCell } from '../repeated-test.ts';
import { configFromHere } from '../system-from-here.ts';
import type { NamedFinding } from './findings-folder.ts';

/** Throws UsageError if its test cannot run any more. */
export async function findingCells({ name, path, finding }: NamedFinding): Promise<readonly Cell[]> {
  const test = configFromHere(configOfFinding(finding), dirname(dirname(path)));
  const config = { ...without(test, 'seed'), faults: relative(process.cwd(), path) };
  const { plan } = await planConfig(config);
  const argv = toArgv(config);
  const digits = String(finding.tries).length;
  return Array.from({ length: finding.tries }, (_, i) => ({
    ...testCell(`${name}-${String(i + 1).padStart(digits, '0')}`, argv, plan.summary, finding.seed + i),
    test: name,
    finding: { name, failedOn: finding.failedOn },
  }));
}
