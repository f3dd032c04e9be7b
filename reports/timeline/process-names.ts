// Names the row of a client thread as the counterexample does: by its process and its node.

import type { Operations } from './operations.ts';

/**
 * `process 35 at n2`, in at most `room` characters if possible. A thread continues under another number after an unknown outcome,
 * and may change nodes. The name is that of the selected operation, one of a violation or else the first, and `+` stands for others.
 */
export function processName(
  operations: Operations,
  ops: readonly number[],
  selected: number | undefined,
  room = Infinity,
): string | undefined {
  const preferred = [selected, ...operations.data.violations.flatMap((found) => found.operations)];
  const named = preferred.find((op) => op !== undefined && ops.includes(op)) ?? ops[0];
  if (named === undefined) return undefined;
  const label = (valueOf: (op: number) => string | number | undefined): string =>
    `${valueOf(named)}${ops.every((op) => valueOf(op) === valueOf(named)) ? '' : '+'}`;
  const process = label((op) => operations.columns.process[op]);
  const name =
    operations.node(named) === undefined ? process : `${process} at ${label((op) => operations.node(op))}`;
  return `process ${name}`.length <= room ? `process ${name}` : name;
}
