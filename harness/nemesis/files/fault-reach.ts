// Finds out whether a fault on a node's disk can reach the files in which the store keeps its data.

import { posix } from 'node:path';
import type { Node } from '../../core/environment.ts';
import { isOutputFile } from '../../core/output-files.ts';
import { elapsedMs } from '../../core/time/clock.ts';
import { arrivalsFile } from '../../facts/node-logs.ts';
import type { FaultContext } from '../fault-context.ts';
import type { Details } from '../outcomes.ts';

/** Files that never hold a store's data. */
const notData = [
  /^\/var\/log\//,
  /\.(?:pid|lock|pyc)$/,
  // Java's statistics, and the logs of health checks that use the MongoDB shell.
  /\/(?:hsperfdata_|\.mongodb\/mongosh\/)/,
];
const maxNamed = 5;

/**
 * Evidence for `checkers/faults/fault-effects.ts`. Only files that the node has changed while it served count, because
 * entrypoints write configuration files anywhere.
 */
export async function checkReach(
  node: Node,
  context: FaultContext,
  fault: 'power' | 'disk',
): Promise<Details> {
  const { nodeStates } = context;
  // A node that is stopped or slowed cannot be searched in time.
  if (nodeStates.state(node.name) !== 'running' || nodeStates.has(node.name, 'slow-cpu')) return {};
  const servingMs = elapsedMs(context.timer, nodeStates.changedAt(node.name));
  // A node may look ready before its entrypoint has finished, so the first half of that time is left out.
  const changed = await node.changedFiles?.(servingMs / 2, fault);
  // A full or read-only disk tests the store even if it has other files too.
  if (changed === undefined || (fault === 'disk' && changed.reachesNone !== true)) return {};
  const logs = [...node.logFiles, arrivalsFile, ...(context.system.logs?.files?.(node) ?? [])].map((path) =>
    posix.resolve(node.dataDirectory, '..', path),
  );
  const spared = changed.spared.filter(
    (path) => !logs.includes(path) && !isOutputFile(path) && !notData.some((pattern) => pattern.test(path)),
  );
  if (spared.length === 0)
    return changed.reachesNone === true ? { unused: 'it wrote nothing to its data directory' } : {};
  const more = spared.length > maxNamed ? [`${spared.length - maxNamed} more`] : [];
  return { spared: [...spared.slice(0, maxNamed), ...more] };
}
