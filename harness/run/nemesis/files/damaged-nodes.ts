import { faultCalls } from '../../../../checkers/faults/fault-spans.ts';
import type { History } from '../../../../checkers/history/history.ts';

/** The nodes whose data the `corrupt` fault has damaged. */
export function damagedNodes(history: History): ReadonlySet<string> {
  return nodesHitBy(history, ['corrupt']);
}

/** The nodes whose data was damaged or whose disk failed. A panic is a correct response to both. */
export function nodesAllowedToPanic(history: History): ReadonlySet<string> {
  return nodesHitBy(history, ['corrupt', 'fill-disk', 'break-disk', 'make-read-only']);
}

function nodesHitBy(history: History, faults: readonly string[]): ReadonlySet<string> {
  const calls = faultCalls(history).filter(({ f }) => faults.includes(f));
  const nodes = calls.flatMap(({ outcome }) =>
    Object.entries(Object(outcome.evidence['nodes']) as NodesSeen),
  );
  return new Set(nodes.filter(([, { status }]) => status !== 'skipped').map(([node]) => node));
}

type NodesSeen = Readonly<Record<string, { readonly status?: string }>>;
