// Finds the nodes that have no file in their data directory, apart from their configuration.

import { join } from 'node:path';
import { entriesBelow } from '../core/entries-below.ts';
import type { Node, NodeName } from '../core/environment.ts';

/** Leaves out a node that cannot be asked, and one with an image of its own, whose data may be anywhere in its container. */
export async function findNodesWithoutFiles(
  nodes: readonly Node[],
  isSimulated: boolean,
  configurationFiles: readonly string[],
): Promise<readonly NodeName[]> {
  const hasFile = isSimulated ? hasFileHere : hasFileThere;
  const empty: NodeName[] = [];
  for (const node of nodes) {
    const ignored = configurationFiles.map((file) => join(node.dataDirectory, file));
    if (node.image === undefined && !(await hasFile(node, ignored).catch(() => true))) empty.push(node.name);
  }
  return empty;
}

async function hasFileHere({ dataDirectory }: Node, ignored: readonly string[]): Promise<boolean> {
  const entries = await entriesBelow(dataDirectory);
  return entries.some(
    (entry) => !entry.isDirectory() && !ignored.includes(join(entry.parentPath, entry.name)),
  );
}

async function hasFileThere(node: Node, ignored: readonly string[]): Promise<boolean> {
  const others = ignored.flatMap((path) => ['!', '-path', path]);
  const argv = ['find', `${node.dataDirectory}/`, '!', '-type', 'd', ...others, '-print', '-quit'];
  return (await node.run?.({ argv })) !== '';
}
