// A kept finding as cells of a gate: its test many times with nearby seeds, since a seed means another run after each change of the
// store.

import { dirname, relative } from 'node:path';
import { planArguments } from '../../../plan/plan-arguments.ts';
import { parseTestArguments, wordsOf } from '../../fuzz/read-command.ts';
import type { Cell } from '../gate.ts';
import { testCell } from '../repeated-test.ts';
import { systemFromHere } from '../system-from-here.ts';
import type { NamedFinding } from './findings-folder.ts';

/** Without `faultline` and without a seed. */
export function wordsOfFinding({ path, finding }: NamedFinding): readonly string[] {
  const [, ...words] = wordsOf(finding.test);
  const project = dirname(dirname(path));
  const here = words.map((word, i) => (words[i - 1] === '--system' ? systemFromHere(word, project) : word));
  return [...here, '--faults', relative(process.cwd(), path)];
}

/** Throws UsageError if its test cannot run any more. */
export async function findingCells(kept: NamedFinding): Promise<readonly Cell[]> {
  const { name, finding } = kept;
  const words = wordsOfFinding(kept);
  const { plan } = await planArguments(await parseTestArguments(words), words);
  const digits = String(finding.tries).length;
  return Array.from({ length: finding.tries }, (_, i) => ({
    ...testCell(`${name}-${String(i + 1).padStart(digits, '0')}`, words, plan.summary, finding.seed + i),
    test: name,
    finding: { name, failedOn: finding.failedOn },
  }));
}
