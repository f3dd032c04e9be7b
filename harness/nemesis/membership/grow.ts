// Adds the removed nodes back. Each rejoins empty, as a new member, because the cluster no longer relies on its earlier votes or log.
//
// If a removal's outcome is unknown, the node is removed again before it rejoins. The voter list cannot settle the
// question, since a pending removal may still take effect. After an abandoned join it is removed again too, before it is
// wiped, or it would become two members.
//
// Of the nodes that an isolated leader was asked to remove, one is replaced in this way. Once that change has been
// committed, the earlier requests can no longer take effect, so the nodes that are still voters stay as they are.

import { errorMessage } from '../../../checkers/error-message.ts';
import type { Node } from '../../core/environment.ts';
import { elapsedMs } from '../../core/time/clock.ts';
import { noneRemoved } from '../../facts/membership-calls.ts';
import { runningLeaders } from '../choose-nodes.ts';
import type { FaultOutcome } from '../nemesis.ts';
import { failed, skipped } from '../outcomes.ts';
import { actOnNodes } from '../process/act-on-nodes.ts';
import { startProcess } from '../process/start-process.ts';
import { allFinished, awaitsCalm, type Roster } from './roster.ts';

export async function grow(roster: Roster, timeoutMs: number, signal: AbortSignal): Promise<FaultOutcome> {
  if (roster.removed.size === 0) return skipped(noneRemoved);
  const { timer, nodeStates } = roster.context;
  const startedAt = timer.now();
  const held = [...roster.removed];
  await startUnconfirmed(roster, signal);
  for (const name of held) nodeStates.set(name, 'reserved', true);
  try {
    const targets: string[] = [];
    let voters: readonly string[] = [];
    while (roster.removed.size > 0) {
      const next = await nextToReplace(roster, timeoutMs, signal);
      const isReplaced = await replace(roster, next, timeoutMs, signal);
      voters = await roster.votersWithin(timeoutMs, signal);
      if (!isReplaced) continue;
      targets.push(...next);
      const missing = next.filter((name) => !voters.includes(name));
      if (missing.length > 0)
        return failed(`${missing.join(', ')} joined, but did not become a voter`, { targets, voters });
      for (const name of [...next, ...voters.filter((voter) => roster.doubtful.has(voter))])
        roster.forget(name);
    }
    const evidence = {
      targets,
      ...(targets.length > 0 && { rejoined: targets }),
      voters,
      ms: elapsedMs(timer, startedAt),
    };
    return { status: 'applied', evidence };
  } catch (error) {
    return failed(errorMessage(error), { targets: held, ...awaitsCalm });
  } finally {
    for (const name of held) nodeStates.set(name, 'reserved', false);
  }
}

/** Doubtful nodes come last, and one at a time, since the cluster may still need the others. */
async function nextToReplace(
  roster: Roster,
  timeoutMs: number,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const certain = [...roster.removed].filter((name) => !roster.doubtful.has(name));
  if (certain.length > 0) return certain;
  const voters = await roster.votersWithin(timeoutMs, signal);
  const outside = [...roster.doubtful].filter((name) => !voters.includes(name));
  return [...outside, ...roster.doubtful].slice(0, 1);
}

/** False if a leader stays instead. */
async function replace(
  roster: Roster,
  names: readonly string[],
  timeoutMs: number,
  signal: AbortSignal,
): Promise<boolean> {
  const overlaps = roster.joinsOverlap;
  roster.joinsOverlap = false;
  // All removals are settled first, so that a joining node is told exactly who the members are.
  const outside: Node[] = [];
  for (const node of roster.context.environment.nodes.filter(({ name }) => names.includes(name))) {
    const votes = (await roster.votersWithin(timeoutMs, signal, node.name)).includes(node.name);
    if (votes && roster.joining.has(node.name) && !roster.unconfirmed.has(node.name)) {
      roster.markAsMember(node);
      continue;
    }
    // The node keeps running meanwhile, since the others may need its vote to commit the removal.
    const isDeclined = (votes || roster.doubtful.has(node.name)) && !(await roster.tryRemove(node, signal));
    if (isDeclined && roster.unconfirmed.has(node.name))
      return keepLeader(roster, node, signal).then(() => false);
    await evict(roster, node, signal);
    outside.push(node);
  }
  if (overlaps) await allFinished(outside.map((node) => join(roster, node, signal)));
  else for (const node of outside) await join(roster, node, signal);
  return true;
}

/** Some systems decline to remove their leader. A node that leads was elected without its unconfirmed removal. */
async function keepLeader(roster: Roster, { name }: Node, signal: AbortSignal): Promise<void> {
  const [leader] = await runningLeaders(roster.context, signal);
  if (leader !== name) throw new Error(`the system refused to remove ${name}`);
  roster.forget(name);
}

/** Leaves the node dead, and certainly not a member. */
async function evict(roster: Roster, node: Node, signal: AbortSignal): Promise<void> {
  const state = await node.state();
  roster.context.nodeStates.observe(node.name, state);
  // Another fault will resume the node, and the next grow continues here.
  if (state === 'paused') throw new Error(`${node.name} is paused`);
  // Remove the node again once it is dead. Another membership change may have made it a voter again, and the others would
  // then rely on state that is about to be wiped.
  if (state === 'running') await node.signal('SIGKILL');
  roster.context.nodeStates.observe(node.name, await node.state());
  try {
    if (!(await roster.tryRemove(node, signal))) throw new Error(`the system refused to remove ${node.name}`);
  } catch (error) {
    // The others may need this node for a quorum.
    if (state === 'running') await roster.context.system.start(node, roster.context.environment.nodes);
    roster.context.nodeStates.observe(node.name, await node.state());
    throw error;
  }
}

async function join(roster: Roster, node: Node, signal: AbortSignal): Promise<void> {
  roster.joining.add(node.name);
  roster.release?.();
  await node.wipe();
  roster.context.nodeStates.set(node.name, 'joining', true);
  try {
    await roster.administration.join(node, roster.context.environment.nodes, signal);
  } catch (error) {
    if (roster.administration.joinTimeoutMs === undefined) throw error;
    // The node may be a voter whose process never started, so the next grow starts over.
    roster.unconfirmed.add(node.name);
    roster.context.nodeStates.observe(node.name, await node.state());
    throw error;
  }
  roster.context.nodeStates.observe(node.name, await node.state());
  roster.markAsMember(node);
}

/** They may still be voters that the cluster needs, whether a fault has killed them or `leave` has made them exit. */
async function startUnconfirmed(
  { context, unconfirmed, joining }: Roster,
  signal: AbortSignal,
): Promise<void> {
  const nodes = context.environment.nodes.filter(({ name }) => unconfirmed.has(name) && !joining.has(name));
  const act = (node: Node, late: AbortSignal) => startProcess(node, context, late);
  await actOnNodes(context, nodes, { action: 'start', act }, signal);
}
