// Before the first fault in an existing cluster, lists what will be affected and asks for confirmation.

import type { EnvironmentProvider, NodeName } from '../core/environment.ts';
import { UsageError } from '../core/errors.ts';
import { processesHit } from '../nemesis/registry.ts';
import { canPrompt, confirm } from './prompt.ts';

export interface IntendedFaults {
  readonly environment: EnvironmentProvider;
  readonly nodes: readonly NodeName[];
  readonly faults: readonly string[];
  /** The nodes that they hit; default all. */
  readonly targets?: readonly NodeName[];
  /** The user passed --yes. */
  readonly isAgreed: boolean;
}

/** Throws UsageError if the user does not agree, and EnvironmentError if these nodes cannot be tested. */
export async function confirmFaults(intended: IntendedFaults): Promise<void> {
  const { environment, nodes, faults, targets = nodes, isAgreed } = intended;
  const found = await environment.attached?.look(nodes, processesHit(faults, targets));
  if (found === undefined) return;
  const where = targets === nodes ? '' : ` on ${targets.join(', ')}`;
  const what = faults.length === 0 ? 'no faults' : `${faults.join(', ')}${where}`;
  const lines = [
    `Faultline did not start this cluster. About to inject: ${what}`,
    ...found.lines.map((line) => `  ${line}`),
    'All changes are undone at the end, even after Ctrl-C or a crash.',
  ];
  process.stderr.write(`${lines.join('\n')}\n`);
  if (isAgreed || found.areOurs || faults.length === 0) return;
  if (!canPrompt())
    throw new UsageError(
      'nothing was changed: there is no terminal to confirm the faults on; add --yes to inject them',
    );
  if (!(await confirm('Inject these faults?'))) throw new UsageError('canceled; nothing was changed');
}
