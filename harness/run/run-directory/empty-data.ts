// Finds the nodes that have no file in their data directory.

import { readdir } from 'node:fs/promises';
import type { Node, NodeName } from '../../core/environment.ts';

/** Leaves out a node that cannot be asked, and one with an image of its own, whose data may be anywhere in its container. */
export async function findNodesWithoutFiles(
  nodes: readonly Node[],
  isSimulated: boolean,
): Promise<readonly NodeName[]> {
  const hasFile = isSimulated ? hasFileHere : hasFileThere;
  const empty: NodeName[] = [];
  for (const node of nodes)
    if (node.image === undefined && !(await hasFile(node).catch(() => true))) empty.push(node.name);
  return empty;
}

async function hasFileHere({ dataDirectory }: Node): Promise<boolean> {
  const entries = await readdir(dataDirectory, { recursive: true, withFileTypes: true });
  return entries.some((entry) => !entry.isDirectory());
}

async function hasFileThere(node: Node): Promise<boolean> {
  const argv = ['find', `${node.dataDirectory}/`, '!', '-type', 'd', '-print', '-quit'];
  return (await node.run?.({ argv })) !== '';
}
