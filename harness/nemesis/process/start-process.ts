import type { Node } from '../../core/environment.ts';
import { elapsedMs, withTimeout } from '../../core/time/clock.ts';
import type { FaultContext } from '../fault-context.ts';
import type { Details } from '../outcomes.ts';
import { awaitReplication } from './await-replication.ts';

const readyTimeoutMs = 3_000;

/** Starts a node's process on its data, and waits until it is ready. Throws Postponed if its data is outdated and it has to wait. */
export function startProcess(node: Node, context: FaultContext, signal: AbortSignal): Promise<Details> {
  return startWithin(readyTimeoutMs, node, context, signal);
}

async function startWithin(
  timeoutMs: number,
  node: Node,
  context: FaultContext,
  signal: AbortSignal,
): Promise<Details> {
  const isBehind = context.nodeStates.has(node.name, 'behind');
  const waited = isBehind ? await awaitReplication(context, node, signal) : {};
  const startedAt = context.timer.now();
  await context.system.start(node, context.environment.nodes);
  // The next strike may be due before the node serves.
  if (context.storm.conditions !== undefined) {
    context.storm.restarted.add(node.name);
    return waited;
  }
  return { ...waited, ...(await awaitReady(node, context, signal, { startedAt, timeoutMs })) };
}

/** A node that is cut off may run without serving. This is recorded, but is not a failure of the start. */
export async function awaitReady(
  node: Node,
  { system, timer }: FaultContext,
  signal: AbortSignal,
  { startedAt = timer.now(), timeoutMs = readyTimeoutMs } = {},
): Promise<Details> {
  const ready = async (timeoutSignal: AbortSignal) => {
    await system.awaitReady(node, timeoutSignal);
    return { ready: true, readyMs: elapsedMs(timer, startedAt) };
  };
  return (await withTimeout(timer, timeoutMs, ready, signal).catch(() => undefined)) ?? { ready: false };
}

/** After a disk is healed, restarts a process that has exited, or is exiting, because of the fault. */
export async function restartIfDead(
  node: Node,
  context: FaultContext,
  signal: AbortSignal,
  timeoutMs = readyTimeoutMs,
): Promise<Details> {
  let seen: Details = {};
  if ((await node.state()) === 'running') seen = await awaitReady(node, context, signal, { timeoutMs });
  if ((await node.state()) === 'dead') seen = await startWithin(timeoutMs, node, context, signal);
  return seen;
}

export async function killIfAlive(node: Node): Promise<void> {
  try {
    if ((await node.state()) !== 'dead') await node.signal('SIGKILL');
  } catch (error) {
    // The process may exit just before the signal.
    if ((await node.state()) !== 'dead') throw error;
  }
}
