// The rare code in which faults hit nodes, from the faults' evidence.

import { isJsonObject, type Json } from '../json.ts';

/** For an injection, where its node was. For a heal, the last places where the fault had held threads. */
export function rarePlacesIn(evidence: Json | undefined): readonly string[] {
  if (!isJsonObject(evidence)) return [];
  const nodes = isJsonObject(evidence['nodes']) ? Object.values(evidence['nodes']) : [];
  const held = nodes.flatMap((seen) => (isJsonObject(seen) ? seen['heldIn'] : []));
  return [...new Set([evidence['reached'], ...held].filter((place) => typeof place === 'string'))];
}
