// Performs one action on several nodes at the same time. A node is skipped if its state does not allow the action, and the action
// counts only if the operating system shows the requested state.

import { errorMessage } from '../../../checkers/error-message.ts';
import type { ProcessState } from '../../api/node.ts';
import type { Node } from '../../core/environment.ts';
import { hasRestartPolicy } from '../../core/system-roles.ts';
import { elapsedMs } from '../../core/time/clock.ts';
import { failingDiskFaults } from '../../facts/disk-faults.ts';
import { type FaultContext, strikesAtOnce } from '../fault-context.ts';
import type { EvidenceByNode } from '../fault-evidence.ts';
import type { FaultOutcome } from '../nemesis.ts';
import { type Details, joinOutcomes, type NodeOutcome } from '../outcomes.ts';
import { Postponed } from './await-replication.ts';
import { inDependencyOrder } from './dependency-order.ts';
import { type Condition, type NodeAction, permission } from './node-states.ts';

export interface Action {
  readonly action: NodeAction;
  /** This is the last call, so nothing can be postponed. */
  readonly isLast?: boolean;
  /** The caller has reserved the nodes, which keeps only other faults away. */
  readonly hasReserved?: boolean;
  /** Throws Postponed before anything is changed. */
  readonly require?: (node: Node) => void;
  /** The result goes into the evidence of the node. */
  readonly act: (node: Node, signal: AbortSignal) => Promise<Details | void>;
}

export interface NodesOutcome extends Omit<FaultOutcome, 'evidence'> {
  readonly seen: EvidenceByNode;
  /** The heal was skipped because another fault's heal had already restored all nodes. */
  readonly nothingLeft?: true;
}

export async function actOnNodes(
  context: FaultContext,
  nodes: readonly Node[],
  action: Action,
  signal: AbortSignal,
): Promise<NodesOutcome> {
  if (strikesAtOnce(context)) context.simulator.strikeNow?.();
  const act = async (node: Node) => [node.name, await actOnNode(context, node, action, signal)] as const;
  const isBehind = ({ name }: Node) => context.nodeStates.has(name, 'behind');
  const [behind, others] = [nodes.filter(isBehind), nodes.filter((node) => !isBehind(node))];
  const actOnAll = (some: readonly Node[]) =>
    startActions.has(action.action)
      ? inDependencyOrder(context, some, act, signal)
      : Promise.all(some.map(act));
  // Nodes that are behind wait for the others, which may have to be started first.
  const outcomes = [...(await actOnAll(others)), ...(await actOnAll(behind))];
  const seen = outcomes.map(([name, { isHealthy: _isHealthy, ...evidence }]) => [name, evidence] as const);
  const nothingLeft = outcomes.length > 0 && outcomes.every(([, { isHealthy }]) => isHealthy === true);
  return {
    ...joinOutcomes(outcomes),
    seen: Object.fromEntries(seen),
    ...(nothingLeft ? { nothingLeft } : {}),
  };
}

/** A crash without a wait takes a few milliseconds. */
const minWaitMs = 20;

async function actOnNode(
  { nodeStates: states, system, timer }: FaultContext,
  node: Node,
  { action, isLast = false, hasReserved = false, require, act }: Action,
  signal: AbortSignal,
): Promise<NodeOutcome> {
  const startedAt = timer.now();
  // Whether such an exit is a crash is decided elsewhere. Either way, it is no failure of this action.
  const mayExit = hasRestartPolicy(system, node.name) || system.mayComplete(node.name);
  let was: ProcessState | undefined;
  try {
    was = await node.state();
    const expected = states.observe(node.name, was);
    const mismatch = expected === undefined ? {} : { expected };
    if (system.hasCompleted(node.name))
      return { status: 'skipped', reason: 'it has completed', isHealthy: true };
    const holds = (condition: Condition): boolean =>
      states.has(node.name, condition) && !(hasReserved && condition === 'reserved');
    const allowed = permission(was, action, holds);
    if (!allowed.allowed) {
      const healthy = allowed.isHealthy === true ? { isHealthy: true as const } : {};
      return { status: 'skipped', reason: allowed.reason, was, ...healthy, ...mismatch };
    }
    if (signal.aborted) return { status: 'skipped', reason: 'interrupted', was, ...mismatch };
    require?.(node);
    states.begin(node.name, action);
    const before = node.pid();
    const details = await act(node, signal);
    const now = await node.state();
    states.observe(node.name, now);
    const pid = before ?? node.pid();
    const cameBack = allowed.to === 'dead' && now === 'running' && node.restartsItself === true;
    const ms = elapsedMs(timer, startedAt);
    const hasWaited = allowed.to === 'dead' && node.waitsToCrash === true && ms >= minWaitMs;
    const evidence = {
      was,
      now,
      ...(cameBack ? { cameBack } : {}),
      ...(pid === undefined ? {} : { pid }),
      ...(hasWaited && { struckAtEnd: true }),
      ms,
      ...mismatch,
      ...details,
    };
    const hasExited = now === 'dead' && mayExit;
    if (now !== allowed.to && now !== allowed.or && !cameBack && !hasExited)
      return { status: 'failed', reason: `it is ${now} after ${action}`, ...evidence };
    states.end(node.name, action);
    return { status: 'applied', ...evidence };
  } catch (error) {
    const now = await node.state().catch(() => undefined);
    if (now !== undefined) states.observe(node.name, now);
    if (
      now === 'dead' &&
      needsRunning.has(action) &&
      (mayExit || fatalConditions.some((each) => states.has(node.name, each)))
    )
      return { status: 'skipped', reason: 'it had already exited', now };
    return {
      status: error instanceof Postponed && !isLast ? 'skipped' : 'failed',
      reason: errorMessage(error),
      ...(was === undefined ? {} : { was }),
      ...(now === undefined || now === was ? {} : { now }),
      ...(error instanceof Postponed && error.details),
    };
  }
}

const startActions: ReadonlySet<NodeAction> = new Set(['start', 'power-on']);

/** Actions that fail if the process exits between the state check and the action. */
const needsRunning: ReadonlySet<NodeAction> = new Set(['kill', 'terminate', 'pause', 'freeze']);

/** Conditions that can make a process exit. */
const fatalConditions = [...failingDiskFaults, 'damaged'] as const;
