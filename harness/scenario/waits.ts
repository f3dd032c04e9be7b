// The verbs that wait for something, or look at a node.

import type { NodeName } from '../core/environment.ts';
import type { NodeStatus } from '../core/system.ts';
import { withTimeout } from '../core/time/clock.ts';
import { shown } from '../generator/validate.ts';
import { runningMembers } from '../nemesis/choose-nodes.ts';
import { findLeaders } from '../nemesis/leaders/find-leaders.ts';
import { ImpossibleStep } from './impossible-step.ts';
import type { Stage } from './script.ts';

const pollMs = 10;
const statusTimeoutMs = 2_000;

export async function sleep(stage: Stage, ms: unknown): Promise<void> {
  await stage.sleep(parseMs(ms));
}

/** Resolves to undefined after the timeout. */
export async function until<Result>(
  stage: Stage,
  condition: () => Result | Promise<Result>,
  timeoutMs: unknown = Infinity,
): Promise<Result | undefined> {
  if (typeof condition !== 'function') throw new ImpossibleStep('expected a function, as in until(() => …)');
  const deadlineMs = stage.nowMs() + parseMs(timeoutMs);
  for (;;) {
    const result = await condition();
    if (result) return result;
    if (stage.nowMs() >= deadlineMs) return undefined;
    await stage.sleep(pollMs);
  }
}

export function parseMs(ms: unknown): number {
  if (typeof ms === 'number' && ms >= 0) return ms;
  throw new ImpossibleStep(`expected a number of milliseconds, but got ${shown(ms)}`);
}

/** Of several that claim to lead, only one with a higher term than the others counts. */
export function awaitLeader(
  stage: Stage,
  isCandidate: (node: NodeName) => boolean,
): Promise<NodeName | undefined> {
  const { context, signal } = stage;
  if (context.system.leaderless) throw new ImpossibleStep(`${context.system.name} has no leader`);
  return until(stage, async () => {
    const candidates = runningMembers(context).filter(({ name }) => isCandidate(name));
    const [first, second] = (await findLeaders(context, candidates, signal)).claims;
    return first?.term === second?.term ? undefined : first?.node;
  });
}

export async function statusOf({ context, signal }: Stage, name: NodeName): Promise<NodeStatus | undefined> {
  const { system, environment, timer, nodeStates } = context;
  const { status } = system;
  if (status === undefined) throw new ImpossibleStep('the adapter has no `status`');
  const node = environment.nodes.find((each) => each.name === name);
  if (node === undefined || nodeStates.state(name) !== 'running') return undefined;
  return withTimeout(timer, statusTimeoutMs, (late) => status(node, late), signal).catch(() => undefined);
}
