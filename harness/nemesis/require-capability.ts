import type { Node } from '../core/environment.ts';

type Part = 'power' | 'freezer' | 'cpu' | 'disk' | 'clock' | 'syscallFaults';

/**
 * Returns an optional part of a node. Throws if it is missing, which is a bug in the environment, since capabilities were
 * checked during planning.
 */
export function requireCapability<P extends Part>(node: Node, part: P): NonNullable<Node[P]> {
  const found = node[part];
  if (found === undefined) throw new Error(`this environment does not provide ${part} for ${node.name}`);
  return found;
}
