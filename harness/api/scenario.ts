// What a scenario is given: the verbs with which it orders faults and calls. docs/reference/scenarios.md describes each.

import type { MessageEvent, Trigger, TriggerEvent } from '../../checkers/faults/trigger.ts';
import type { Json } from '../../checkers/json.ts';
import type { NodeStatus } from './system.ts';

/** The name of a node, or several. */
export type Nodes = string | readonly string[];

/** What became of a call. A correct store may refuse any call during a fault. */
export interface CallOutcome {
  readonly ok: boolean;
  /** `fail`: it had no effect. `info`: it may have taken effect, or may still do so. */
  readonly type: 'ok' | 'fail' | 'info';
  /** The result of a successful call, as the history records it. Otherwise, and for an absent key, null. */
  readonly value: Json;
  readonly node: string;
  readonly error?: { readonly code: string; readonly message?: string };
}

/** With a list of nodes, the call goes to each in turn until one answers. */
export interface CallVerb {
  (nodes: Nodes, key: string, ...value: readonly Json[]): Promise<CallOutcome>;
  /** For a call without a key, such as a transaction. */
  (nodes: Nodes, value?: Exclude<Json, string>): Promise<CallOutcome>;
}

/**
 * Resolves once the fault is verified, to the nodes that it hit. `target` may also be a word of `--nemesis`, such as `minority`. A heal
 * without a target applies to all nodes.
 */
export type FaultVerb<Options = { readonly [name: string]: Json }> = (
  target?: Json,
  options?: Options,
) => Promise<readonly string[]>;

type LinkFault = 'Loss' | 'Slow' | 'Delay' | 'LongDelay' | 'Reset' | 'Duplicate' | 'Reorder';

/** The calls of the built-in faults, in camel case. */
export type FaultVerbName =
  | `${'start' | 'stop'}${'Partition' | LinkFault}`
  | ('kill' | 'start' | 'pause' | 'resume' | 'freeze' | 'thaw' | 'powerOff' | 'powerOn')
  | ('terminate' | 'startTerminated' | 'crashLoop' | 'endCrashLoop' | 'crashVoter' | 'endCrashVoter')
  | ('isolate' | `isolateThen${'KillReceiver' | 'KillSender' | 'CutAgain'}` | 'catchUp')
  | ('limitCpu' | 'unlimitCpu' | `${'slowDown' | 'speedUp'}${'Thread' | 'Disk'}`)
  | ('fillDisk' | 'freeDisk' | 'breakDisk' | 'fixDisk' | 'makeReadOnly' | 'makeWritable' | 'corrupt' | 'mend')
  | ('upgrade' | 'downgrade' | 'settleUpgrade' | 'installSnapshot' | 'takeSnapshot' | 'settleSnapshots')
  | ('transferLeader' | 'settleLeader' | 'shrink' | 'shrinkTwice' | 'shrinkCutOff' | 'grow')
  | ('stopGroup' | 'startGroup' | 'moveShard' | 'returnShard' | 'leaveGroup' | 'joinGroup')
  | 'releaseHeld'
  | ('strobeClock' | 'resetClock' | 'resetMonotonic');

/** The calls of the built-in workloads that a scenario can make. */
export type CallVerbName =
  | ('read' | 'write' | 'cas' | 'add' | 'acquire' | 'release' | 'generate' | 'transfer' | 'txn' | 'echo')
  | ('get' | 'put' | 'create' | 'update' | 'delete' | 'batch' | 'list');

/** Waits for the next such event of one of these nodes, and takes the action at that point. After a timeout, the action gets no trigger. */
export interface TriggerVerb {
  (nodes: Nodes, event: TriggerEvent, options?: { readonly to?: Nodes }): Promise<Trigger>;
  (
    nodes: Nodes,
    event: TriggerEvent,
    options: { readonly to?: Nodes; readonly timeoutMs: number },
  ): Promise<Trigger | undefined>;
  <Result>(
    nodes: Nodes,
    event: TriggerEvent,
    action: (trigger: Trigger) => Result,
    options?: { readonly to?: Nodes },
  ): Promise<Awaited<Result>>;
  <Result>(
    nodes: Nodes,
    event: TriggerEvent,
    action: (trigger: Trigger | undefined) => Result,
    options: { readonly to?: Nodes; readonly timeoutMs: number },
  ): Promise<Awaited<Result>>;
}

export interface HeldMessage {
  /** Delivers it, and all that has followed it on its connection. */
  release(): Promise<void>;
}

type Truthy<Value> = Exclude<Value, false | null | undefined>;

export interface BuiltInVerbs
  extends Readonly<Record<FaultVerbName, FaultVerb>>,
    Readonly<Record<CallVerbName, CallVerb>> {
  readonly nodes: readonly string[];
  /** Blocks the links between these nodes and `from`, by default all others. Earlier cuts stay. */
  readonly cut: (nodes: Nodes, from?: Nodes) => Promise<void>;
  /** Restores the links between these nodes and `to`, by default all that are not isolated themselves. Without nodes, it restores all links. */
  readonly heal: (nodes?: Nodes, to?: Nodes) => Promise<void>;
  readonly bumpClock: FaultVerb<{ readonly byMs?: number }>;
  readonly rateClock: FaultVerb<{ readonly rate?: number }>;
  readonly rateMonotonic: FaultVerb<{ readonly rate?: number }>;
  /** Waits until one of these nodes is the leader. Default: the nodes that can reach a majority. */
  readonly leader: (among?: Nodes) => Promise<string>;
  /** What the adapter's `status` returns; undefined if the node does not respond. */
  readonly status: (node: string) => Promise<NodeStatus | undefined>;
  /** Calls the function until its result is truthy, and resolves to that, or to undefined after the timeout. */
  readonly until: {
    <Result>(condition: () => Result | Promise<Result>): Promise<Truthy<Result>>;
    <Result>(
      condition: () => Result | Promise<Result>,
      timeoutMs: number,
    ): Promise<Truthy<Result> | undefined>;
  };
  /** A crash or a cut in the action stops the message, and a power loss undoes the sync. */
  readonly before: TriggerVerb;
  /** The message arrives, and the sync is complete, whatever the action does. */
  readonly after: TriggerVerb;
  /** Waits for the next such message, by default any, and holds it back. After a timeout, nothing is held. */
  readonly hold: (
    from: Nodes,
    to: Nodes,
    event?: MessageEvent,
    options?: { readonly timeoutMs?: number },
  ) => Promise<HeldMessage>;
  /** Waits in the run's time, which may be simulated. */
  readonly sleep: (ms: number) => Promise<void>;
  /** Lets the workload's clients run beside the scenario. */
  readonly startWorkload: () => Promise<void>;
  readonly stopWorkload: () => Promise<void>;
  /** A falsy condition is a violation. */
  readonly assert: (condition: unknown, message?: string) => void;
}

/** `Own` names the verbs of an adapter's own faults, and of a custom workload's calls. */
export type Verbs<Own = unknown> = BuiltInVerbs & Own;

/** It must destructure its verbs, since they tell Faultline which faults to prepare. */
export type Scenario<Own = unknown> = (verbs: Verbs<Own>) => Promise<void>;

/** What a scenario's file may export as `options`. Flags override them. */
export interface ScenarioOptions {
  /** It runs before and after the scenario, and its checker gets all calls. A path is relative to the file. Default: `register`. */
  readonly workload?: string;
  readonly nodes?: number | readonly string[];
  readonly concurrency?: number | string;
  readonly rate?: number;
  readonly opTimeoutMs?: number;
  /** How long the scenario may take. Default: two minutes. */
  readonly timeLimitMs?: number;
  readonly cutClients?: boolean;
}
