// Decides whether a run has been through a failover: another node acknowledged a write while the leader was cut off.

import { type CountedItem, met, notShown } from '../../../../checkers/checklist.ts';
import { cutOffNodes } from '../../../../checkers/faults/connectivity.ts';
import { type FaultSpan, faultSpans, whyWithoutEffect } from '../../../../checkers/faults/fault-spans.ts';
import { liveness } from '../../../../checkers/faults/liveness.ts';
import { addedMarkOf } from '../../../../checkers/history/added-calls.ts';
import { list } from '../../../../checkers/linearizability/explain/describe-operation.ts';
import { unchecked } from '../../../../checkers/unchecked-item.ts';
import type { NodeName } from '../../../core/environment.ts';
import { nanosPerMs, nanosPerSecond } from '../../../core/time/clock.ts';
import { isInferredBasis, type LeaderLine, liveClaims } from '../../../facts/leader-claims.ts';
import { failoverGoal } from '../../names/goals.ts';
import type { CheckedRun } from '../../outcomes/check.ts';
import { nothingToSay, type Outcome } from '../../outcomes/outcome.ts';
import type { JudgedRun } from '../../record/judged-run.ts';

/** Nodes are asked twice a second whether they lead. */
const claimDelayNanos = nanosPerSecond;
/** Some stores take up to 15 seconds to notice that their leader is gone. */
const slowFailoverSeconds = 20;

interface Isolation {
  readonly nodes: readonly NodeName[];
  readonly hasLeader: boolean;
  /** It cut off a node that seemed to lead while another fault was active. */
  readonly isDoubtful: boolean;
  readonly seconds: number;
  /** A node that acknowledged a write meanwhile, and was not cut off. */
  readonly writer: NodeName | undefined;
  /** From the cut until that write was acknowledged; 0 without one. */
  readonly failoverMs: number;
  /** All nodes that acknowledged a write meanwhile. */
  readonly servers: readonly NodeName[];
  /** One of those writes came in its second half. */
  readonly hasServedLate: boolean;
  readonly hasServedOnBothSides: boolean;
  readonly isFirstFailover: boolean;
  /** No other fault was active meanwhile. */
  readonly isAlone: boolean;
}

export function checkFailover(run: JudgedRun & Pick<CheckedRun, 'leaderLines'>): Outcome {
  const { plan, timeline, isPartial, leaderLines: leaders = [] } = run;
  if (plan.failoverTimeoutMs === undefined || expectsNoFailover(plan)) return nothingToSay;
  const spans = faultSpans(timeline.history, plan.faults);
  const isolations = spans
    .filter(({ fault, outcome }) => fault === 'partition' && whyWithoutEffect(outcome) === undefined)
    .map((span) => isolationOf(span, spans, run, leaders));
  const isLeaderKnown = liveClaims(leaders).isWatched || isolations.some(({ hasLeader }) => hasLeader);
  const shown = isLeaderKnown ? leaderReplaced(isolations) : eachNodeSpared(isolations, plan.nodes);
  if (shown !== undefined) return { items: [shown] };
  // A run that was stopped has not tried all that it would have.
  if (isPartial) return nothingToSay;
  const failed = isolations.find((each) => hasFailedToFailOver(each, plan));
  if (failed !== undefined) return { items: [failedFailover(failed, plan)] };
  const hasClaims = leaders.some(({ term, isInferred }) => term !== undefined && !isInferred);
  const why = whyNot(isolations, { isLeaderKnown, hasClaims }, plan);
  return { items: [unchecked({ level: 'warning', name: 'failover', why, closedBy: failoverGoal })] };
}

function isolationOf(
  span: FaultSpan,
  allSpans: readonly FaultSpan[],
  { plan, timeline }: JudgedRun,
  leaders: readonly LeaderLine[],
): Isolation {
  const { from, struckAt, to, appliedIndex, healIndex = timeline.history.length, outcome } = span;
  const nodes = cutOffNodes(outcome.evidence, plan.nodes);
  const { shape, leaderBasis = 'none' } = outcome.evidence;
  const isAimed = shape === 'leader' && leaderBasis !== 'none';
  const peers =
    plan.roles?.find((role) => role.nodes.some((node) => nodes.includes(node)))?.nodes ?? plan.nodes;
  const earlier = leaders.filter(({ time }) => time <= from);
  const claims = liveClaims(earlier).now.filter(({ node }) => peers.includes(node));
  // If a connected node claims leadership too, the isolated one may have been deposed already.
  const isClaimed = claims.length > 0 && claims.every(({ node }) => nodes.includes(node));
  const isInferred =
    isInferredBasis(leaderBasis) ||
    claims.some(({ node }) => earlier.findLast((line) => line.node === node)?.isInferred);
  // Another fault changes the traffic, so that a follower can look like the leader.
  const isDisturbed = allSpans.some(
    (other) => other.fault !== span.fault && other.from <= from && from <= other.to,
  );
  const acknowledged = timeline.writesBetween(appliedIndex, healIndex).filter(({ type }) => type === 'ok');
  const writers = acknowledged.map(({ node = '' }) => node);
  // Clients may have reached the old leader in place of their own nodes. So a new one must be reported, or else the old one must be silent.
  const isReplaced =
    claims.length === 0 || isInferred
      ? !writers.some((node) => nodes.includes(node))
      : leaders.some(
          ({ node = '', term, time }) =>
            term !== undefined && !nodes.includes(node) && from < time && time <= to + claimDelayNanos,
        );
  const takeover = acknowledged.find(({ node = '' }) => isReplaced && !nodes.includes(node));
  return {
    nodes,
    hasLeader: (isAimed || isClaimed) && !(isInferred && isDisturbed),
    isDoubtful: (isAimed || isClaimed) && isInferred && isDisturbed,
    seconds: (to - from) / nanosPerSecond,
    writer: takeover && (takeover.node ?? ''),
    failoverMs: takeover === undefined ? 0 : Math.ceil((takeover.time - struckAt) / nanosPerMs),
    servers: [...new Set(writers)],
    hasServedLate: acknowledged.some(({ time }) => time > (from + to) / 2),
    isFirstFailover: addedMarkOf(timeline.history, span.startIndex) === 'failover',
    isAlone: allSpans.every((other) => other === span || other.to <= from || other.from >= to),
    hasServedOnBothSides: new Set(writers.map((node) => nodes.includes(node))).size > 1,
  };
}

function leaderReplaced(isolations: readonly Isolation[]): CountedItem | undefined {
  const failovers = isolations.filter(({ hasLeader, writer }) => hasLeader && writer !== undefined);
  const [first] = failovers;
  if (first === undefined) return undefined;
  const detail = `${first.writer} acknowledged a write while a partition of ${list(first.nodes)} cut off the leader`;
  return met(failoverGoal, detail, {
    count: failovers.length,
    unit: 'failovers',
    longestMs: longestOf(failovers),
  });
}

/** Whichever node leads, if any does, it has been cut off. */
function eachNodeSpared(
  isolations: readonly Isolation[],
  nodes: readonly NodeName[],
): CountedItem | undefined {
  const spared = isolations.flatMap((each) => (each.writer === undefined ? [] : each.nodes));
  if (!nodes.every((node) => spared.includes(node))) return undefined;
  const detail = 'no leader was known, and each node was cut off in turn while another acknowledged a write';
  return met(failoverGoal, detail, { count: 1, unit: 'failovers', longestMs: longestOf(isolations) });
}

function longestOf(isolations: readonly Isolation[]): number {
  return Math.max(...isolations.map(({ failoverMs }) => failoverMs));
}

/** A leader that keeps serving needs no successor, unless the store claims that a majority serves. */
function hasFailedToFailOver(isolation: Isolation, plan: JudgedRun['plan']): boolean {
  const { nodes, seconds, servers, hasLeader, isAlone, isFirstFailover, hasServedLate } = isolation;
  const {
    failoverTimeoutMs = 0,
    allow = [],
    indispensableNodes = [],
    nodesAvailableWithMajority = [],
  } = plan;
  const isWaived = allow.includes(liveness) || nodes.some((node) => indispensableNodes.includes(node));
  const hasWaited = isFirstFailover
    ? seconds >= failoverTimeoutMs / 1000
    : hasLeader && isAlone && seconds >= slowFailoverSeconds;
  const isOwed = nodes.every((node) => nodesAvailableWithMajority.includes(node));
  return (
    hasWaited && !isWaived && servers.every((node) => nodes.includes(node)) && (isOwed || !hasServedLate)
  );
}

/** Only the first failover waits for as long as one may take. After any other cut, a failover in another trial shows that the store has them. */
function failedFailover(
  { nodes, seconds, isFirstFailover }: Isolation,
  plan: JudgedRun['plan'],
): CountedItem {
  const fact = `no other node acknowledged a write while ${nodesText(nodes)} cut off for ${seconds.toFixed(1)} s`;
  return notShown(failoverGoal, `${fact}; ${failoverAdvice(plan)}`, isFirstFailover ? 'stall' : undefined);
}

/** `--failover-timeout` overrides the adapter's `fixedPrimary`. */
function expectsNoFailover({ hasFixedPrimary, failoverTimeoutMs }: JudgedRun['plan']): boolean {
  return hasFixedPrimary === true && failoverTimeoutMs === 0;
}

function whyNot(
  isolations: readonly Isolation[],
  { isLeaderKnown, hasClaims }: { readonly isLeaderKnown: boolean; readonly hasClaims: boolean },
  plan: JudgedRun['plan'],
): string {
  const [longest] = isolations
    .filter(({ nodes, hasLeader, writer }) => (isLeaderKnown ? hasLeader : nodes.length === 1 && !writer))
    .toSorted((a, b) => b.seconds - a.seconds);
  if (longest?.hasServedOnBothSides && !hasClaims)
    return 'both sides of a partition acknowledged writes, so they may have reached one node; add `leads` to the adapter, or set `leaderless: true`';
  if (longest !== undefined)
    return `no new leader acknowledged a write while ${nodesText(longest.nodes)} cut off for ${longest.seconds.toFixed(1)} s; ${failoverAdvice(plan)}`;
  if (isolations.some(({ isDoubtful }) => isDoubtful))
    return `the leader was only inferred, and was cut off only during other faults${hasClaims ? '' : '; add `leads` to the adapter'}`;
  if (!isLeaderKnown)
    return 'nothing showed which node leads; add `leads` to the adapter, or set `leaderless: true`';
  return `no partition cut off the leader${remedyFor(plan)}`;
}

/** No trial of a campaign has a first failover, and `fuzz` lacks its flag. */
function failoverAdvice({ failoverTimeoutMs, nodesAvailableWithMajority }: JudgedRun['plan']): string {
  const longerWait =
    failoverTimeoutMs === 0 ? 'run `faultline test` with --failover-timeout' : 'raise --failover-timeout';
  const declaration = 'if no node ever takes over, set `fixedPrimary: true` in the adapter; ';
  return `${nodesAvailableWithMajority ? '' : declaration}if a failover takes longer, ${longerWait}`;
}

function remedyFor({ failoverTimeoutMs, turnedOff, targets = [] }: JudgedRun['plan']): string {
  if (failoverTimeoutMs !== 0 || turnedOff?.includes('failover')) return '';
  const shapes = targets.filter(({ fault }) => fault === 'partition');
  const sparesLeader = shapes.length > 0 && !shapes.some(({ name }) => name.endsWith(':leader'));
  return `; use --failover-timeout 20s in a test${sparesLeader ? ' with partition:leader' : ''}`;
}

function nodesText(nodes: readonly NodeName[]): string {
  return `${list(nodes)} ${nodes.length === 1 ? 'was' : 'were'}`;
}
