// All that a fault may know of its run, and touch in it.

import { errorMessage } from '../../checkers/error-message.ts';
import type { Json } from '../../checkers/json.ts';
import type { Environment, NodeName } from '../core/environment.ts';
import { Stream } from '../core/random.ts';
import type { System } from '../core/system.ts';
import type { Timer } from '../core/time/clock.ts';
import type { Conditions } from '../facts/storm-conditions.ts';
import type { LeaderEvidence } from './leaders/find-leaders.ts';
import type { Fault, FaultDescription, FaultOutcome } from './nemesis.ts';
import type { FailoverTimes } from './network/failover.ts';
import { type LinkRules, linkRules } from './network/link-rules.ts';
import { failed } from './outcomes.ts';
import { type NodeStates, nodeStates } from './process/node-states.ts';
import { Triggers } from './triggers/triggers.ts';

export interface FaultType {
  readonly description: FaultDescription;
  readonly make: (context: FaultContext) => Fault;
}

export interface FaultContext {
  /** A fault that is confined to a role sees only that role's nodes and system. */
  readonly environment: Pick<Environment, 'nodes' | 'net' | 'likelyLeaders'>;
  readonly system: System;
  /** The call values that the user has named. Without any, targets are weighted by how often they find bugs. */
  readonly targets?: readonly Json[];
  readonly pace: Pace;
  readonly settings: FaultSettings;

  readonly timer: Timer;
  /** The controller's wall clock, in milliseconds since 1970. */
  readonly hostClockMs: () => number;
  /** Each fault forks its own stream from this, by name. */
  readonly stream: Stream;

  readonly run: RunView;
  readonly leaderEvidence: LeaderEvidence;
  readonly triggers: Triggers;
  readonly canAimBetweenMessages: () => boolean;
  /** Only a simulator can see what a node is about to do. */
  readonly simulator: Pick<Environment, 'rareCode' | 'strikeNow'>;

  // The faults of a run share and change the remaining members.
  readonly nodeStates: NodeStates;
  readonly linkRules: LinkRules;
  /** During a storm, faults act at once, and only its end waits for the restarted nodes. */
  readonly storm: { conditions: Conditions | undefined; readonly restarted: Set<NodeName> };
  /** The calls that are running in the background. */
  readonly underway: Set<string>;
  /** The default interval depends on these times. */
  readonly firstFailover: FailoverTimes;
}

/** How often a fault is injected and healed. */
export interface Pace {
  /** The mean time between two calls of one fault. */
  readonly intervalMs: number;
  /** The user did not choose the interval. */
  readonly isIntervalDefault: boolean;
  /** The interval starts at `intervalMs`, and grows with the length of the run so far. */
  readonly intervalGrows: boolean;
  /** If set, waits are drawn between this and the interval, so that some faults come in quick succession. */
  readonly shortestWaitMs: number | undefined;
  /** How many faults the run has. */
  readonly faultCount: number;
}

/** The parts of the plan that single faults depend on. */
export interface FaultSettings {
  /** Includes the nodes outside of the fault's role. */
  readonly allNodes: readonly NodeName[];
  /** The faults of the run for which the user has named no target. */
  readonly untargetedFaults: readonly string[];
  /** A partition also cuts off the clients of the nodes without a majority. */
  readonly cutClients: boolean;
  /** How long the cluster may take to recover once no fault is active. Undefined if the run does not wait for that. */
  readonly recoveryTimeoutMs: number | undefined;
  /** The run continues after a healthy majority that serves nothing, so it need not prove that again. */
  readonly isMajorityStallKnown: boolean;
  /** A campaign's trial skips its remaining storms if the healed store acknowledges no write for this long. Undefined in a test. */
  readonly trialStallMs: number | undefined;
}

/** What a fault may ask of the running test. */
export interface RunView {
  /** Records a fault before it is injected, so that a half-done one can be undone after a crash. */
  readonly intend: (intent: Intent) => Promise<void>;
  /** The names of the faults that were applied and not yet healed. */
  readonly activeFaults: () => readonly string[];
  /** The nodes of the roles that the workload has reached so far. Undefined if all count as reached. */
  readonly reachedNodes: () => readonly NodeName[] | undefined;
  /** The millisecond in which the current call was invoked. Undefined unless that repeats exactly. */
  readonly callTimeMs: () => number | undefined;
  /** Whether the moment of the current call has been chosen. */
  readonly isTimed: () => boolean;
  /** Whether a violation has ended the run, so that its cluster will not be used again. */
  readonly isDiscarded: () => boolean;
}

export interface Intent {
  readonly f: string;
  /** Node names, or the grudge of a partition. */
  readonly targets: Json;
}

/** The context of faults that are called by hand, with no clients and no history. A test adds what it knows. */
export function basicContext(
  environment: FaultContext['environment'],
  system: System,
  timer: Timer,
): FaultContext {
  const allNodes = nodeNames(environment);
  return {
    environment,
    system,
    pace: {
      intervalMs: 1,
      isIntervalDefault: false,
      intervalGrows: false,
      shortestWaitMs: undefined,
      faultCount: 1,
    },
    settings: {
      allNodes,
      untargetedFaults: [],
      cutClients: false,
      recoveryTimeoutMs: undefined,
      isMajorityStallKnown: false,
      trialStallMs: undefined,
    },
    timer,
    hostClockMs: Date.now,
    stream: Stream.of(0),
    run: {
      intend: async () => {},
      activeFaults: () => [],
      reachedNodes: () => undefined,
      callTimeMs: () => undefined,
      isTimed: () => false,
      isDiscarded: () => false,
    },
    leaderEvidence: {},
    triggers: new Triggers({
      moments: undefined,
      raft: { findSource: () => undefined, takeSent: () => [] },
      timer,
    }),
    canAimBetweenMessages: () => false,
    simulator: {},
    nodeStates: nodeStates(allNodes, () => timer.now()),
    linkRules: linkRules(),
    storm: { conditions: undefined, restarted: new Set() },
    underway: new Set(),
    firstFailover: { tookMs: 0 },
  };
}

export function nodeNames(environment: Pick<Environment, 'nodes'>): string[] {
  return environment.nodes.map((node) => node.name);
}

/** Otherwise a fault may first wait for a moment at which it does more harm. */
export function strikesAtOnce({ storm, run }: FaultContext): boolean {
  return storm.conditions !== undefined || run.isTimed();
}

/**
 * Names the random stream of a fault's current call, which follows `count` earlier ones. A call that is named by its time
 * makes the same choices when earlier calls are dropped.
 */
export function callKey({ run }: FaultContext, count: number): number {
  return run.callTimeMs() ?? count;
}

/** Records what is about to be done. Returns a failure if that is not possible; the fault must not be injected then. */
export async function recordIntent(context: FaultContext, intent: Intent): Promise<FaultOutcome | undefined> {
  try {
    await context.run.intend(intent);
    return undefined;
  } catch (error) {
    return failed(`not started: ${errorMessage(error)}`, { intended: intent.targets });
  }
}
