// Runs a classic scenario by its name on one store, in the simulator.

import { signaturesIn } from '../../campaigns/runner/main-violation.ts';
import { defined } from '../../core/defined.ts';
import { runConfig } from '../../run-config.ts';
import type { ClassicName, Subject } from './subjects.ts';

export interface ClassicResult {
  readonly conclusion: string;
  /** Whether the scenario ran to its end. */
  readonly isFinished: boolean;
  readonly signatures: readonly string[];
  readonly folder: string;
}

/** One at a time, since the Raft store takes its bug from the environment. */
export async function runClassic(
  scenario: ClassicName,
  { system, mutant, raftBug = '' }: Subject,
  { seed, out }: { readonly seed: number; readonly out: string },
): Promise<ClassicResult> {
  process.env['RAFT_BUG'] = raftBug;
  const { run: finished, folder } = await runConfig(
    {
      workload: scenario,
      system,
      environment: 'sim',
      seed,
      out,
      without: ['rerun'],
      ...defined({ mutant }),
    },
    {},
  );
  return {
    conclusion: finished.verdict.conclusion,
    isFinished: finished.verdict.checklist.some(
      ({ name, status }) => name === 'scenario' && status === 'met',
    ),
    signatures: signaturesIn(finished),
    folder,
  };
}
