// The rare code in which faults hit nodes, from the faults' evidence.

import type { Evidence } from './fault-record.ts';

/** For an injection, where its node was. For a heal, the last places where the fault had held threads. */
export function rarePlacesIn({ reached, nodes = {} }: Evidence = {}): readonly string[] {
  const held = Object.values(nodes).flatMap(({ heldIn = [] }) => heldIn);
  return [...new Set(reached === undefined ? held : [reached, ...held])];
}
