// The node names that a crash or a forbidden line may mention, and that its signature must leave out.

import type { History } from '../../../checkers/history/history.ts';

type OfNodes = readonly { readonly node: string }[];

export function nodesOf(
  history: History,
  seen: { exits: OfNodes; forbiddenLines?: OfNodes },
): readonly string[] {
  const nodes = new Set([...seen.exits, ...(seen.forbiddenLines ?? [])].map(({ node }) => node));
  if (nodes.size > 0)
    for (let index = 0; index < history.length; index++) nodes.add(history.node(index) ?? '');
  return [...nodes];
}
