// Helpers for links between nodes. Pure.

import type { Grudge, Link, NodeName } from './environment.ts';

export function linkName({ from, to }: Link): string {
  return `${from}→${to}`;
}

export function isSameLink(a: Link, b: Link): boolean {
  return a.from === b.from && a.to === b.to;
}

/** All links that start or end at one of the chosen nodes. By default, all links. */
export function linksOf(nodes: readonly NodeName[], chosen = nodes): readonly Link[] {
  return nodes.flatMap((from) =>
    nodes
      .filter((to) => to !== from && (chosen.includes(from) || chosen.includes(to)))
      .map((to) => ({ from, to })),
  );
}

export function refusedLinks(grudge: Grudge): readonly Link[] {
  return [...grudge].flatMap(([to, refused]) => [...refused].map((from) => ({ from, to })));
}
