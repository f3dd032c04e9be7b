import { faultCalls } from '../../../../checkers/faults/fault-spans.ts';
import type { History } from '../../../../checkers/history/history.ts';

/** The nodes whose data the `corrupt` fault has damaged. They are allowed to panic. */
export function damagedNodes(history: History): ReadonlySet<string> {
  const calls = faultCalls(history).filter(({ f }) => f === 'corrupt');
  const nodes = calls.flatMap(({ outcome }) =>
    Object.entries(Object(outcome.evidence['nodes']) as NodesSeen),
  );
  return new Set(nodes.filter(([, { status }]) => status !== 'skipped').map(([node]) => node));
}

type NodesSeen = Readonly<Record<string, { readonly status?: string }>>;
