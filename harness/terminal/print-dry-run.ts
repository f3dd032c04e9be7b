// `--dry-run`: what a command would touch in a running cluster. Changes nothing.

import type { EnvironmentProvider, NodeName } from '../core/environment.ts';
import { UsageError } from '../core/errors.ts';
import { exitCodes } from '../core/exit-codes.ts';
import { plannedChanges } from '../environments/attach/planned-changes.ts';
import { killsProcess, processesHit } from '../nemesis/registry.ts';

export interface DryRun {
  readonly environment: EnvironmentProvider;
  readonly nodes: readonly NodeName[];
  readonly faults: readonly string[];
  /** The nodes that they hit. */
  readonly targets: readonly NodeName[];
  /** The keys that clients write, in words. */
  readonly keys: string;
}

/**
 * Throws UsageError if the environment is not an existing cluster, and EnvironmentError if the cluster cannot be tested.
 */
export async function printDryRun(planned: DryRun): Promise<number> {
  const { environment, nodes, faults, targets, keys } = planned;
  const found = await environment.attached?.look(nodes, processesHit(faults, targets));
  if (found === undefined)
    throw new UsageError(
      `--dry-run is only for running clusters, but --env ${environment.name} starts a new one; remove the flag`,
    );
  // A partition has rules on both of its sides.
  const changes = faults.flatMap((fault) => plannedChanges([fault], killsProcess(fault) ? targets : nodes));
  const lines = [
    'Nothing was changed. A real run would modify, and then restore:',
    ...[...found.lines, ...(found.beside ?? []), ...changes].map((line) => `  ${line}`),
    `  keys: ${keys}`,
  ];
  process.stdout.write(`${lines.join('\n')}\n`);
  return exitCodes.valid;
}
