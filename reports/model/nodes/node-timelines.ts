// Each node's state over the run: when its process was running, which nodes it could reach, whether its clock was skewed,
// and whether it claimed leadership. Derived from the nemesis's evidence, and from the leaders polled during the run.

import { faultCalls } from '../../../checkers/faults/fault-spans.ts';
import { type NodeSpan, nodeFaults } from '../../../checkers/faults/node-faults.ts';
import type { History } from '../../../checkers/history/history.ts';
import { defined } from '../../../harness/core/defined.ts';
import type { Role } from '../../../harness/core/roles.ts';
import type { LeaderLine } from '../../../harness/facts/leader-claims.ts';
import type { FaultBand } from '../../../harness/nemesis/nemesis.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';

export interface LeadSpan {
  /** 0 if the system has no terms. */
  readonly term: number;
  /** Inferred from the traffic, and so a guess. */
  readonly isInferred?: true;
  readonly from: number;
  readonly to: number;
}

export interface VersionSpan {
  readonly version: string;
  readonly from: number;
  readonly to: number;
}

export interface NodeStrip {
  readonly node: string;
  /** Set on the first node of each role, if there are several roles. */
  readonly heading?: string;
  /** By start. */
  readonly spans: readonly NodeSpan[];
  readonly leads: readonly LeadSpan[];
  /** Empty if the node's version never changed. */
  readonly versions: readonly VersionSpan[];
}

export interface StripOptions {
  readonly nodes: readonly string[];
  readonly bands: readonly FaultBand[];
  readonly leaders: readonly LeaderLine[];
  /** The end of the run, in nanoseconds. */
  readonly end: number;
}

export function nodeTimelines(history: History, { nodes, bands, leaders, end }: StripOptions): NodeStrip[] {
  const spans = nodeFaults(history, bands, nodes, end);
  return nodes.map((node) => ({
    node,
    spans: spans
      .filter((span) => span.node === node)
      .map(({ kind, fault, what, short, struckAt, to }) => ({
        kind,
        fault,
        what,
        ...defined({ short }),
        from: struckAt,
        to,
      }))
      .sort((a, b) => a.from - b.from),
    leads: leadsOf(node, leaders, end),
    versions: versionsOf(node, history, end),
  }));
}

export function timelinesOf({ history, plan, watched }: TestRun): NodeStrip[] {
  const end = history.length === 0 ? 0 : history.time(history.length - 1);
  const { nodes, faults: bands } = plan;
  const roles = (plan.roles?.length ?? 0) > 1 ? plan.roles : [];
  return nodeTimelines(history, { nodes, bands, leaders: watched?.leaders ?? [], end }).map((strip) => {
    const role = roles?.find((each) => each.nodes[0] === strip.node);
    return role === undefined ? strip : { ...strip, heading: headingOf(role) };
  });
}

function headingOf({ name, clientNodes, isOneShot }: Role): string {
  return `role ${name}${clientNodes.length > 0 ? ', serves clients' : ''}${isOneShot ? ', runs once' : ''}`;
}

/** From the evidence of the fault `upgrade`. */
function versionsOf(node: string, history: History, end: number): VersionSpan[] {
  const changes = faultCalls(history).flatMap(({ completion, outcome }) => {
    const { before, version } = outcome.evidence.nodes?.[node] ?? {};
    return before === undefined || version === undefined
      ? []
      : { at: history.time(completion), before, version };
  });
  const [first] = changes;
  if (first === undefined) return [];
  return [{ at: 0, version: first.before }, ...changes].map(({ at, version }, i) => ({
    version,
    from: at,
    to: changes[i]?.at ?? end,
  }));
}

function leadsOf(node: string, lines: readonly LeaderLine[], end: number): LeadSpan[] {
  const own = lines.filter((line) => line.node === node);
  return own.flatMap(({ time, term, isInferred }, i) =>
    term === undefined
      ? []
      : [{ term, from: time, to: Math.min(end, own[i + 1]?.time ?? end), ...(isInferred && { isInferred }) }],
  );
}
