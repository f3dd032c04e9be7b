// The context shared by all faults in a run.

import type { Json } from '../../checkers/json.ts';
import type { Environment, Node, NodeName } from '../core/environment.ts';
import type { Random, Stream } from '../core/random.ts';
import { type RareCode, rareCodeTarget } from '../core/rare-code.ts';
import type { StepWatch } from '../core/step-watch.ts';
import type { System } from '../core/system.ts';
import type { Timer } from '../core/time/clock.ts';
import type { Conditions } from '../facts/storm-conditions.ts';
import { awaitRareCode } from './await-rare-code.ts';
import type { FaultEvidence } from './fault-evidence.ts';
import { findLeaders } from './leaders/find-leaders.ts';
import type { WriteEvidence } from './leaders/write-evidence.ts';
import type { Fault, FaultDescription, FaultOutcome } from './nemesis.ts';
import type { LinkRules } from './network/link-rules.ts';
import type { NodeStates } from './process/node-states.ts';
import type { RaftMessages } from './raft-messages.ts';
import { withinRole } from './roles/role-context.ts';
import { chooseTargets, type TargetSpec, type Targets } from './targets.ts';

export interface FaultContext {
  readonly environment: Pick<Environment, 'nodes' | 'net' | 'likelyLeaders'>;
  readonly system: System;
  /** Shared by all faults of a run. */
  readonly nodeStates: NodeStates;
  readonly linkRules: LinkRules;
  /** The stream of the run; each fault forks its own by name. */
  readonly stream: Stream;
  /** Mean time between two calls of one fault. */
  readonly intervalMs: number;
  /** The interval starts at `intervalMs`, and grows with the length of the run so far. */
  readonly intervalGrows?: boolean;
  /** How long the first failover took, which is no part of that length. Shared by all faults of a run. */
  readonly firstFailover?: { tookMs: number };
  /** The user did not choose the interval. */
  readonly isIntervalDefault?: boolean;
  /** The nodes of the roles that the workload has reached so far. Absent if all count as reached. */
  readonly reachedNodes?: (() => readonly NodeName[]) | undefined;
  /** The millisecond in which the current call was invoked, in environments where that repeats exactly; see `callKey`. */
  readonly callTimeMs?: () => number;
  /**
   * Restricts the fault to these targets, given as call values. By default, targets are weighted by how often they find
   * bugs.
   */
  readonly targets?: readonly Json[];
  readonly timer: Timer;
  /**
   * If set, waits are drawn between this and `intervalMs`, so that some faults come in quick succession. By default they
   * vary around the mean.
   */
  readonly shortestWaitMs?: number;
  /** How many faults the run has. */
  readonly faultCount?: number;
  /** Each fault lasts at least this long, so that it outlasts elections and client timeouts; default two seconds. */
  readonly minimumFaultMs?: number;
  /** How long the nemesis waits for a started node to serve. */
  readonly readyTimeoutMs?: number;
  /** How long the cluster may take to recover once no fault is active. */
  readonly recoveryTimeoutMs?: number;
  /** Whether the `membership` fault asks all nodes for their members; default true. */
  readonly comparesMembers?: boolean;
  /** Whether a violation has ended the run, so its cluster will not be used again. */
  readonly isDiscarded?: () => boolean;
  /** The names of the faults that were applied and not yet healed. */
  readonly activeFaults?: () => readonly string[];
  /** Which nodes send Raft's appends. */
  readonly appends?: Pick<RaftMessages, 'leadersAmong'>;
  /** Which nodes acknowledge writes, and which refuse them. */
  readonly writes?: WriteEvidence;
  /** Absent if the environment cannot see which code runs. */
  readonly rareCode?: RareCode;
  /** Runs that earlier versions stored must repeat event by event, so no fault may add evidence or wait longer. */
  readonly replaysStoredRuns?: true;
  /** Absent if no fault can wait for a message here. */
  readonly raft?: Pick<RaftMessages, 'isLive' | 'follow'>;
  readonly strikeNow?: Environment['strikeNow'];
  readonly steps?: StepWatch | undefined;
  /** The run continues after a healthy majority that serves nothing, so it need not prove that again. */
  readonly isMajorityStallKnown?: boolean;
  /** A campaign's trial skips its remaining storms if the healed store acknowledges no write for this long. A test has all of them. */
  readonly trialStallMs?: number;
  /** Shared by all faults of a run. During a storm, they act at once, and only its end waits for restarted nodes. */
  readonly storm?: { conditions?: Conditions | undefined; readonly restarted: Set<NodeName> };
  /** Also those outside the role that the fault sees. */
  readonly allNodes?: readonly NodeName[];
  /** The faults of the run for which the user has named no target. */
  readonly untargetedFaults?: readonly string[];
  /** Whether a partition also cuts off the clients of nodes without a majority. */
  readonly cutClients?: boolean;
  /** The controller's wall clock, in milliseconds since 1970; default `Date.now`. */
  readonly hostClockMs?: () => number;
  /** Records a fault before it is injected, so that a half-done one can be undone after a crash. */
  readonly intend?: (intent: Intent) => Promise<void>;
}

export interface Intent {
  readonly f: string;
  /** Node names, or the grudge of a partition. */
  readonly targets: Json;
}

export interface FaultType {
  readonly description: FaultDescription;
  readonly make: (context: FaultContext) => Fault;
}

/** Named observations for a fault's evidence. */
export type Details = { readonly [what: string]: Json };

/**
 * Names the random stream of a fault's current call, which follows `count` earlier ones. A call that is named by its time
 * makes the same choices when earlier calls are dropped.
 */
export function callKey({ callTimeMs }: FaultContext, count: number): number {
  return callTimeMs?.() ?? count;
}

export function nodeNames(environment: Pick<Environment, 'nodes'>): string[] {
  return environment.nodes.map((node) => node.name);
}

/** Records what is about to be done. Returns a failure if that is not possible; the fault must not be injected then. */
export async function recordIntent(context: FaultContext, intent: Intent): Promise<FaultOutcome | undefined> {
  try {
    await context.intend?.(intent);
    return undefined;
  } catch (error) {
    return failed(`not started: ${reasonOf(error)}`, { intended: intent.targets });
  }
}

export function runningNodes({ environment, nodeStates }: FaultContext): readonly Node[] {
  return environment.nodes.filter(({ name }) => nodeStates.state(name) === 'running');
}

/** The running nodes that the `membership` fault has not removed. */
export function runningMembers(context: FaultContext): readonly Node[] {
  return runningNodes(context).filter(({ name }) => !context.nodeStates.has(name, 'removed'));
}

/** The nodes that lead, highest term first. Paused nodes are not queried, since they would time out. */
export async function runningLeaders(
  context: FaultContext,
  signal: AbortSignal,
): Promise<readonly NodeName[]> {
  return (await leaderTargets(context, signal)).nodes;
}

/** The same nodes, with the evidence for them unless the system has reported them. */
export async function leaderTargets(context: FaultContext, signal: AbortSignal): Promise<Targets> {
  const { claims, basis = 'none' } = await findLeaders(context, runningNodes(context), signal);
  const isSure = basis === 'claim' || context.environment.nodes.length === 1;
  return { nodes: claims.map(({ node }) => node), ...(!isSure && { leaderBasis: basis }) };
}

/** The node that acknowledged the last write; none before the first one. */
export function lastWriters({ writes }: FaultContext): readonly NodeName[] {
  return writes?.lastWriter === undefined ? [] : [writes.lastWriter];
}

/** Chooses among the nodes that the fault can affect, by default the running ones. Asks for the leaders only if `spec` needs them. */
export async function chooseNodes(
  context: FaultContext,
  spec: TargetSpec,
  random: Random,
  signal: AbortSignal,
  isEligible: (node: NodeName) => boolean = (node) => context.nodeStates.state(node) === 'running',
): Promise<Targets> {
  if (typeof spec === 'object' && 'role' in spec)
    return chooseNodes(withinRole(context, spec.role), spec.target, random, signal, isEligible);
  const nodes = nodeNames(context.environment);
  // A user who asks for `minority` expects a majority to stay up, whatever else is down.
  if (spec === 'minority' && context.targets !== undefined) return runningMinority(context, random);
  if (spec === 'last-writer') return chooseTargets(spec, nodes, lastWriters(context), random, isEligible);
  if (spec === rareCodeTarget) return awaitRareCode(context, nodes, random, isEligible);
  if (spec !== 'primaries' && spec !== 'follower') return chooseTargets(spec, nodes, [], random, isEligible);
  const leaders = await leaderTargets(context, signal);
  return { ...leaders, ...chooseTargets(spec, nodes, leaders.nodes, random, isEligible) };
}

/** Chooses targets that are still a minority when added to the nodes that other faults have stopped. */
function runningMinority(context: FaultContext, random: Random): Targets {
  const all = nodeNames(context.environment);
  const running = runningNodes(context).map(({ name }) => name);
  const max = Math.max(1, Math.ceil(all.length / 2) - 1) - (all.length - running.length);
  if (max <= 0) return { nodes: [], note: 'a minority is already down' };
  const chosen = random.shuffle(running).slice(0, max);
  return { nodes: running.filter((name) => chosen.includes(name)) };
}

export function failed(reason: string, evidence: FaultEvidence = {}): FaultOutcome {
  return { status: 'failed', reason, evidence };
}

export function skipped(reason: string, evidence: FaultEvidence = {}): FaultOutcome {
  return { status: 'skipped', reason, evidence };
}

export interface NodeOutcome {
  readonly status: FaultOutcome['status'];
  readonly reason?: string;
  readonly [what: string]: Json | undefined;
}

/** Failed if it failed on any node, otherwise applied if it was applied on any, otherwise skipped. */
export function joinOutcomes(
  outcomes: readonly (readonly [NodeName, NodeOutcome])[],
): Pick<FaultOutcome, 'status' | 'reason'> {
  const isSeen = (wanted: FaultOutcome['status']) => outcomes.some(([, { status }]) => status === wanted);
  const status = isSeen('failed') ? 'failed' : isSeen('applied') ? 'applied' : 'skipped';
  return status === 'applied' ? { status } : { status, reason: reasonsOf(outcomes, status) };
}

export function reasonsOf(
  outcomes: readonly (readonly [NodeName, NodeOutcome])[],
  wanted: FaultOutcome['status'],
): string {
  const some = outcomes.filter(([, { status }]) => status === wanted);
  return some.map(([name, { reason }]) => `${name}: ${reason ?? wanted}`).join('; ') || 'no node was chosen';
}

export function reasonOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
