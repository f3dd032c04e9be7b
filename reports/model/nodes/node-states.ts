// The state of the nodes that answered the operations of a counterexample: their faults and their leadership claims. A state is
// only stated for the time in which it is confirmed, from the completion of the injection to the start of the heal.

import type { Counterexample } from '../../../checkers/counterexample.ts';
import { type FaultOfNode, type NodeFaultKind, nodeFaults } from '../../../checkers/faults/node-faults.ts';
import type { History } from '../../../checkers/history/history.ts';
import type { Operation } from '../../../checkers/history/operation.ts';
import { list } from '../../../checkers/linearizability/explain/describe-operation.ts';
import { operationRef } from '../../../checkers/operation-reference.ts';
import { durationText, momentText } from '../../../checkers/time-text.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import { incidentOf } from '../violation/incident.ts';
import { type LeadSpan, type NodeStrip, timelinesOf } from './node-timelines.ts';

/** When an operation ran, relative to a fault of its node. */
export type Timing = 'before' | 'injecting' | 'during' | 'overlapping' | 'healing' | 'after';

export interface FaultAtOperation {
  readonly operation: Operation;
  readonly fault: FaultOfNode;
  readonly timing: Timing;
  /** Nanoseconds between the operation and the fault; 0 unless `timing` is `before` or `after`. */
  readonly gap: number;
}

type Leadership = LeadSpan & { readonly node: string };

export interface NodeStates {
  /** The faults at the incident come first. */
  readonly faults: readonly FaultAtOperation[];
  /** A leadership that began around the time of the culprit, preferably on the culprit's node. */
  readonly newLeadership?: Leadership;
  /** The nodes that claimed leadership when the culprit began, if there were several. */
  readonly rivals: readonly Leadership[];
}

/** Faults that are further from an operation are not mentioned. */
const maxFaultGapNanos = 5e9;
/** The faults of the node that gave the wrong answer are never left out. */
const maxFaults = 4;
/** A node counts as a new leader for this long. */
const newLeaderNanos = 1e9;
/** Leaders are polled twice a second, so a claim can be recorded this much later than it was made. */
const maxPollDelayNanos = 0.6e9;

export function nodeStates(run: TestRun, counterexample: Counterexample): NodeStates {
  const { history, plan } = run;
  const culprit = counterexample.operations.find(({ id }) => id === counterexample.culprit);
  if (culprit === undefined || culprit.completedAt === Infinity) return { faults: [], rivals: [] };
  const all = nodeFaults(history, plan.faults, plan.nodes, history.time(history.length - 1));
  const others = counterexample.operations.filter((one) => one !== culprit && one.completedAt !== Infinity);
  const incident = incidentOf(history, counterexample);
  const near = [culprit, ...others]
    .sort((a, b) => Number(b.id === incident.id) - Number(a.id === incident.id))
    .flatMap((operation) => nearestFaults(history, all, operation, culprit));
  // These states are given as facts, which an inferred leader is not.
  const strips = timelinesOf(run).map((strip) => ({
    ...strip,
    leads: strip.leads.filter(({ isInferred }) => !isInferred),
  }));
  const newLeadership = findNewLeadership(history, strips, culprit);
  return {
    faults: near
      .filter(({ fault }, i) => near.findIndex((one) => one.fault === fault) === i)
      .filter(({ operation }, i) => operation === culprit || i < maxFaults),
    ...(newLeadership && { newLeadership }),
    rivals: findRivals(strips, history.time(culprit.invokedAt)),
  };
}

/** The nearest fault of each kind on the operation's node, among those that began before the culprit completed. */
function nearestFaults(
  history: History,
  faults: readonly FaultOfNode[],
  operation: Operation,
  culprit: Operation,
): FaultAtOperation[] {
  const near = faults
    .filter(({ node, kind }) => node === operation.node && kind !== 'links')
    .filter(({ isConfirmed, startIndex }) => isConfirmed && startIndex < culprit.completedAt)
    // A call may wait for its moment until after the answer.
    .filter(({ struckAt }) => struckAt <= history.time(culprit.completedAt))
    .map((fault): FaultAtOperation => ({ operation, fault, ...relateToFault(history, operation, fault) }))
    .filter(({ timing, gap }) => gap <= maxFaultGapNanos && (timing !== 'after' || operation === culprit))
    // A stopped node cannot answer, so the client must have reached another one.
    .filter(({ fault, timing }) => timing !== 'during' || !['dead', 'paused'].includes(fault.kind))
    .sort((a, b) => a.gap - b.gap);
  return near.filter(({ fault }, i) => near.findIndex((one) => one.fault.kind === fault.kind) === i);
}

function relateToFault(
  history: History,
  { invokedAt, completedAt }: Operation,
  { struckAt, startIndex, appliedIndex, healIndex = Infinity, endIndex = Infinity }: FaultOfNode,
): Pick<FaultAtOperation, 'timing' | 'gap'> {
  // A kill that waits for a busy moment strikes long after its call began.
  const isWaiting = struckAt === history.time(appliedIndex) && history.time(completedAt) < struckAt;
  if (completedAt < startIndex || isWaiting)
    return { timing: 'before', gap: struckAt - history.time(completedAt) };
  if (invokedAt > endIndex) return { timing: 'after', gap: history.time(invokedAt) - history.time(endIndex) };
  if (completedAt < appliedIndex) return { timing: 'injecting', gap: 0 };
  if (invokedAt > healIndex) return { timing: 'healing', gap: 0 };
  return { timing: invokedAt > appliedIndex && completedAt < healIndex ? 'during' : 'overlapping', gap: 0 };
}

function findNewLeadership(
  history: History,
  strips: readonly NodeStrip[],
  { node, invokedAt, completedAt }: Operation,
): Leadership | undefined {
  const [began, completed] = [history.time(invokedAt), history.time(completedAt)];
  const recent = strips.flatMap((strip) =>
    strip.leads
      .filter(({ from, to }) => from >= began - newLeaderNanos && to >= began)
      .filter(({ from }) => from <= completed + (strip.node === node ? maxPollDelayNanos : 0))
      .filter((lead) => isTakeover(lead, strip, strips))
      .map((lead) => ({ ...lead, node: strip.node })),
  );
  const answering = recent.filter(({ from }) => from <= completed).sort((a, b) => b.from - a.from);
  // A follower may have forwarded the operation to the new leader.
  return [...answering, ...recent].find((lead) => lead.node === node) ?? answering[0];
}

/** The first claim of a run may be older than the run, and a leader that missed a poll repeats its old claim. */
function isTakeover(lead: LeadSpan, own: NodeStrip, strips: readonly NodeStrip[]): boolean {
  const previous = own.leads.findLast(({ from }) => from < lead.from);
  if (previous !== undefined && lead.term !== 0) return lead.term !== previous.term;
  const since = previous?.to ?? -Infinity;
  const hadOtherLeader = strips.some(
    (other) => other !== own && other.leads.some(({ from, to }) => from < lead.from && to > since),
  );
  const wasUnreachable = own.spans.some(
    ({ kind, from, to }) => (kind === 'paused' || kind === 'cut-off') && from <= since && to >= since,
  );
  return hadOtherLeader && !wasUnreachable;
}

function findRivals(strips: readonly NodeStrip[], time: number): NodeStates['rivals'] {
  const claims = strips
    // The last claim of a killed node stays on record until the next poll.
    .filter(({ spans }) => !spans.some(({ kind, from, to }) => kind === 'dead' && from <= time && time <= to))
    .flatMap(({ node, leads }) =>
      leads.filter(({ from, to }) => from <= time && time < to).map((lead) => ({ node, ...lead })),
    );
  return claims.length > 1 ? claims : [];
}

/** One clause for each fact. */
export function describeNodeStates(
  history: History,
  counterexample: Counterexample,
  states: NodeStates,
): string[] {
  const { faults, newLeadership, rivals } = states;
  const claims = list(rivals.map(({ node, term }) => `${node}${termText(term)}`));
  return [
    ...faults.map((each) => `${timingText(each)} (${faultText(each.fault, counterexample)})`),
    ...(newLeadership === undefined ? [] : [leadershipText(history, counterexample.culprit, newLeadership)]),
    ...(rivals.length === 0
      ? []
      : [
          `several nodes were last seen as leader when ${operationRef(counterexample.culprit)} began: ${claims}`,
        ]),
  ];
}

const stateTexts: Readonly<Record<NodeFaultKind, string>> = {
  dead: 'was down',
  paused: 'was paused',
  'cut-off': 'was cut off from the majority',
  links: 'had faulty links',
  clock: 'had a skewed clock',
  other: 'was affected by a fault',
};

/** The faults at the time of the counterexample are already listed with their periods. */
function faultText(
  { kind, fault, what, struckAt, to, endIndex }: FaultOfNode,
  shown: Counterexample,
): string {
  const cause = kind === 'clock' || kind === 'other' ? what : fault;
  if (struckAt <= shown.to && to >= shown.from) return cause;
  return `${cause}, ${momentText(struckAt, 1)} to ${endIndex === undefined ? 'the end' : momentText(to, 1)}`;
}

function timingText({ operation: { id }, fault: { node, kind }, timing, gap }: FaultAtOperation): string {
  const [operation, state] = [operationRef(id), stateTexts[kind]];
  const texts: Record<Timing, string> = {
    before: `${node} answered ${operation} ${durationText(gap)} before a fault hit it`,
    injecting: `${node} answered ${operation} while a fault was being injected`,
    during: `${node} answered ${operation} while it ${state}`,
    overlapping: `${node} ${state} during part of ${operation}`,
    healing: `the fault on ${node} was ending when ${operation} began`,
    after: `the fault on ${node} had ended ${durationText(gap)} before ${operation} began`,
  };
  return texts[timing];
}

function leadershipText(history: History, id: number, { node, term, from }: Leadership): string {
  const gap = history.time(history.partner(id)) - from;
  const claim = `it was first seen as leader${termText(term)} at ${momentText(from)}`;
  return gap >= 0
    ? `${node} had just become leader: ${claim}, ${durationText(gap)} before ${operationRef(id)} completed`
    : `${node} became leader around that time: ${claim}, ${durationText(-gap)} after ${operationRef(id)} completed`;
}

function termText(term: number): string {
  return term === 0 ? '' : ` (term ${term})`;
}
