// Decides from a fault's evidence on each node whether it reached the store. A disk that fails while the store does not use
// it tests nothing.

import type { NodeEvidence } from './fault-record.ts';
import { type FaultBandLike, type FaultCall } from './fault-spans.ts';

type Band = Pick<FaultBandLike, 'from' | 'to'>;

export interface FaultOnNode {
  readonly call: FaultCall;
  readonly node: string;
  readonly injection: NodeEvidence;
  /** Absent if the fault was never healed there. */
  readonly heal: NodeEvidence | undefined;
}

/** Each node on which one of the band's injections was not skipped. `calls` are sorted by completion. */
export function faultsOnNodes(calls: readonly FaultCall[], band: Band): readonly FaultOnNode[] {
  const heals = calls.filter(({ f }) => band.to.includes(f));
  return calls
    .filter(({ f }) => band.from.includes(f))
    .flatMap((call) =>
      [...evidenceByNode(call)].map(([node, injection]) => {
        const heal = heals.find((each) => each.index > call.index && evidenceByNode(each).has(node));
        return { call, node, injection, heal: heal && evidenceByNode(heal).get(node) };
      }),
    );
}

/** The nodes on which one of the band's injections had an effect, or may have had one. */
export function affectedNodes(calls: readonly FaultCall[], band: Band): readonly string[] {
  return faultsOnNodes(calls, band).flatMap((fault) =>
    whyUnaffected(fault) === undefined ? fault.node : [],
  );
}

/** For each applied injection that had no effect on any node, the reason. */
export function ineffectiveCalls(calls: readonly FaultCall[], band: Band): ReadonlyMap<FaultCall, string> {
  const faults = faultsOnNodes(calls, band);
  const effective = new Set(
    faults.filter((fault) => whyUnaffected(fault) === undefined).map(({ call }) => call),
  );
  const others = faults.filter(({ call }) => call.outcome.status === 'applied' && !effective.has(call));
  return new Map(others.map((fault) => [fault.call, `on ${fault.node}, ${whyUnaffected(fault)}`]));
}

function whyUnaffected({ injection: { unused }, heal }: FaultOnNode): string | undefined {
  if (heal?.affectedCalls === 0) return 'the store made no system call that it affects';
  return unused;
}

/** The first node on which the fault could not reach files that the store was writing. */
export function sparedFiles(
  calls: readonly FaultCall[],
  band: Band,
): { readonly node: string; readonly files: readonly string[] } | undefined {
  for (const { node, injection } of faultsOnNodes(calls, band)) {
    const { spared } = injection;
    if (spared !== undefined) return { node, files: spared };
  }
  return undefined;
}

/** Whether the fault only stopped processes, in an environment that cannot discard unsynced data. */
export function keptUnsyncedData(calls: readonly FaultCall[], band: Band): boolean {
  return faultsOnNodes(calls, band).some(({ injection }) => injection.keepsUnsyncedData === true);
}

function evidenceByNode({ outcome: { evidence } }: FaultCall): ReadonlyMap<string, NodeEvidence> {
  return new Map(Object.entries(evidence.nodes ?? {}).filter(([, { status }]) => status !== 'skipped'));
}
