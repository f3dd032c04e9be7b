// Determines which nodes a partition separates, from the active grudge.

import type { Json } from '../json.ts';
import { isJsonObject } from '../json.ts';

interface CutNode {
  readonly node: string;
  readonly kind: 'cut-off' | 'links';
  readonly what: string;
  readonly short: string;
}

/**
 * The nodes with blocked links. A node is cut off if the nodes that it can reach in both directions, including itself, are not
 * a majority. `clients` lists nodes that are also separated from clients. In a system with roles, `minority` lists the nodes that are
 * cut off within their role.
 */
export function cutOf(
  grudge: Json | undefined,
  nodes: readonly string[],
  clients: Json | undefined,
  minority?: Json,
): CutNode[] {
  const hears = (to: string, from: string): boolean => !namesOf(grudge, to).includes(from);
  const without = Array.isArray(clients) ? (clients as readonly Json[]) : [];
  const majority = Math.floor(nodes.length / 2) + 1;
  return nodes.flatMap((node): CutNode[] => {
    const others = nodes.filter((other) => other !== node);
    const lost = others.filter((other) => !hears(node, other) || !hears(other, node));
    if (lost.length === 0) return [];
    const isOff = Array.isArray(minority) ? minority.includes(node) : nodes.length - lost.length < majority;
    const deaf = without.includes(node) ? ' and its clients' : '';
    const from = lost.length === others.length ? 'all nodes' : lost.join(', ');
    const short = lost.length === others.length ? 'isolated' : lost.join(',');
    return [{ node, kind: isOff ? 'cut-off' : 'links', what: `cut from ${from}${deaf}`, short }];
  });
}

function namesOf(grudge: Json | undefined, node: string): readonly Json[] {
  const names = isJsonObject(grudge) ? grudge[node] : undefined;
  return Array.isArray(names) ? (names as readonly Json[]) : [];
}
