import { fault, type ScriptedOp } from '../history/scripted-history.fixture.ts';
import type { Json } from '../json.ts';

/** An applied nemesis call with this evidence for each node. */
export function onNodes(
  f: string,
  nodes: Readonly<Record<string, Readonly<Record<string, Json>>>>,
): ScriptedOp[] {
  const seen = Object.entries(nodes).map(
    ([node, evidence]) => [node, { status: 'applied', ...evidence }] as const,
  );
  return fault(f, 'applied', undefined, { nodes: Object.fromEntries(seen) });
}
