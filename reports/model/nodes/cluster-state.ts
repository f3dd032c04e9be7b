// The cluster at one moment: who led, who was down, and which links were cut in which direction.

import { abandonedSpans } from '../../../checkers/faults/abandoned-kills.ts';
import { type FaultSpan, faultSpans, isStorm } from '../../../checkers/faults/fault-spans.ts';
import { nodeFaults } from '../../../checkers/faults/node-faults.ts';
import { list } from '../../../checkers/linearizability/explain/describe-operation.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import { linksIn } from '../faults/fault-words.ts';
import { findElectedLeader } from './elected-leader.ts';
import { type LeadSpan, type NodeStrip, timelinesOf } from './node-timelines.ts';

export interface NodeState {
  readonly node: string;
  readonly process: 'running' | 'down' | 'paused' | 'restarting' | 'resuming';
  readonly lead: LeadSpan | undefined;
  /** The nodes that its messages do not reach. */
  readonly cutTo: readonly string[];
  /** Its other faults, such as `clock ahead by 3 s`. */
  readonly faults: readonly string[];
}

export interface ClusterState {
  readonly nodes: readonly NodeState[];
  /** The faults that were being injected or healed. They count as active. */
  readonly changing: readonly string[];
}

/** `time` is in nanoseconds since the start of the run. */
export function clusterAt(run: TestRun, time: number): ClusterState {
  const { history, plan } = run;
  const isBefore = (index: number | undefined): boolean => index !== undefined && history.time(index) <= time;
  const spans = faultSpans(history, plan.faults).filter(
    (span) => !isStorm(span) && span.struckAt <= time && time <= span.to,
  );
  const cuts = new Map(
    spans.map((span) => [span.startIndex, cutLinks(span, plan.nodes, isBefore(span.appliedIndex))]),
  );
  const links = [...cuts.values()].flat();
  const active = nodeFaults(history, plan.faults, plan.nodes, Infinity).filter(
    ({ struckAt, to }) => struckAt <= time && time < to,
  );
  const outages = abandonedSpans(history, plan.faults, { from: time, to: time });
  const nodes = timelinesOf(run).map(({ node, leads }): NodeState => {
    const own = active.filter((fault) => fault.node === node);
    const [dead, paused] = ['dead', 'paused'].map((kind) => own.find((fault) => fault.kind === kind));
    let process: NodeState['process'] = outages.some((outage) => outage.node === node) ? 'down' : 'running';
    if (paused) process = isBefore(paused.healIndex) ? 'resuming' : 'paused';
    // A supervisor restarts a process at an unknown time.
    if (dead) process = isBefore(dead.healIndex) || !dead.isConfirmed ? 'restarting' : 'down';
    return {
      node,
      process,
      // The last claim of a killed node stays on record until the next poll.
      lead:
        findUnpolledLead(run, { node, leads }, time) ??
        leads.find(({ from, to }) => from <= time && time <= to && from >= (dead?.from ?? -Infinity)),
      cutTo: plan.nodes.filter((peer) => links.some(([from, to]) => from === node && to === peer)),
      faults: own
        .filter(
          ({ kind, startIndex }) => kind !== 'dead' && kind !== 'paused' && !cuts.get(startIndex)?.length,
        )
        .map(({ what }) => what),
    };
  });
  const changing = spans.filter(
    ({ appliedIndex, healIndex }) => !isBefore(appliedIndex) || isBefore(healIndex),
  );
  return { nodes, changing: [...new Set(changing.map(({ fault }) => fault))] };
}

/** A leadership that Raft's messages show, that no poll has seen yet, and that no kill has ended. */
function findUnpolledLead(
  { history, plan, raftEvidence }: TestRun,
  { node, leads }: Pick<NodeStrip, 'node' | 'leads'>,
  time: number,
): LeadSpan | undefined {
  const elected = findElectedLeader(raftEvidence?.findings.overview, time);
  if (elected?.node !== node) return undefined;
  const { term, wonAt } = elected;
  const isPolled = leads.some(
    (lead) => !lead.isInferred && lead.from <= time && (lead.from >= wonAt || lead.term >= term),
  );
  const wasKilled = nodeFaults(history, plan.faults, plan.nodes, Infinity).some(
    (fault) =>
      fault.node === node && fault.kind === 'dead' && wonAt <= fault.struckAt && fault.struckAt <= time,
  );
  return isPolled || wasKilled ? undefined : { term, from: wonAt, to: time };
}

/** As pairs of a sender and a receiver. */
function cutLinks(
  { outcome }: FaultSpan,
  nodes: readonly string[],
  hasReturned: boolean,
): readonly (readonly string[])[] {
  const { grudge, cut, links, rule, isolated } = outcome.evidence;
  if (grudge !== undefined)
    return Object.entries(grudge).flatMap(([to, senders]) => senders.map((from) => [from, to]));
  // A membership change reconnects the leader before its call returns.
  if (isolated !== undefined && !hasReturned)
    return nodes
      .filter((peer) => peer !== isolated)
      .flatMap((peer) => [
        [isolated, peer],
        [peer, isolated],
      ]);
  // A link with a rule is only impaired.
  return rule === undefined ? linksIn(cut ?? links) : [];
}

/** One clause for each fact. */
export function describeCluster({ nodes, changing }: ClusterState): string[] {
  const leaders = nodes.flatMap(({ node, lead }) => {
    if (lead === undefined) return [];
    return `${node} ${lead.isInferred ? 'seemed to lead' : 'was last seen as leader'}${lead.term === 0 ? '' : ` in term ${lead.term}`}`;
  });
  return [
    ...(leaders.length === 0 ? ['polling showed no leader'] : leaders),
    ...grouped(nodes, ({ process }) => (process === 'running' ? [] : [process])).map(
      ([names, state]) => `${list(names)} ${names.length === 1 ? 'was' : 'were'} ${state}`,
    ),
    ...grouped(nodes, ({ cutTo }) => cutTo).map(
      ([names, peers]) => `messages from ${list(names)} did not reach ${peers}`,
    ),
    ...grouped(nodes, ({ faults }) => faults).map(([names, faults]) => `also on ${list(names)}: ${faults}`),
    ...(changing.length === 0 ? [] : [`being injected or healed just then: ${list(changing)}`]),
  ];
}

/** The names of the nodes that have the same items, with those items as a list. */
function grouped(
  nodes: readonly NodeState[],
  itemsOf: (node: NodeState) => readonly string[],
): [string[], string][] {
  return [...Map.groupBy(nodes, (node) => list(itemsOf(node)))]
    .filter(([items]) => items !== '')
    .map(([items, members]) => [members.map(({ node }) => node), items]);
}
