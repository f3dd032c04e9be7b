// Before the first fault in a cluster that other tooling has started: says what it will touch, and asks.

import { createInterface } from 'node:readline/promises';
import type { EnvironmentProvider, NodeName } from '../core/environment.ts';
import { UsageError } from '../core/errors.ts';
import { programsHit } from '../run/nemesis/registry.ts';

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
  const found = await environment.attached?.look(nodes, programsHit(faults, targets));
  if (found === undefined) return;
  const where = targets === nodes ? '' : ` on ${targets.join(', ')}`;
  const what = faults.length === 0 ? 'no faults' : `${faults.join(', ')}${where}`;
  const lines = [
    `This cluster was started by other tooling. It will get: ${what}`,
    ...found.lines.map((line) => `  ${line}`),
    'All changes are undone at the end, after Ctrl-C and after a crash.',
  ];
  process.stderr.write(`${lines.join('\n')}\n`);
  if (isAgreed || found.areOurs || faults.length === 0) return;
  if (!process.stdin.isTTY || !process.stderr.isTTY)
    throw new UsageError('nothing was touched: there is no terminal to ask for permission; --yes gives it');
  const terminal = createInterface({ input: process.stdin, output: process.stderr });
  const answer = await terminal.question('Inject these faults? [y/N] ').finally(() => terminal.close());
  if (!/^y(es)?$/i.test(answer.trim())) throw new UsageError('nothing was touched');
}
