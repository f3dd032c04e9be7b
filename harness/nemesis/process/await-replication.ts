// A node whose disk was rolled back has lost writes that it acknowledged. If it started while another node also lacked
// them, the two could form a majority and elect a leader without those writes, so even a correct store would lose them. The
// node therefore starts only once all others have everything that it may have acknowledged. After that, other faults are
// safe again. A call with `force` goes ahead regardless, and so does a restart after a majority has lost data.

import { errorMessage } from '../../../checkers/error-message.ts';
import type { Node } from '../../core/environment.ts';
import { roleTraitsOf } from '../../core/system-roles.ts';
import { elapsedMs, withTimeout } from '../../core/time/clock.ts';
import type { FaultContext } from '../fault-context.ts';
import type { Details } from '../outcomes.ts';
import { withinRoleOf } from '../roles/role-context.ts';

const timeoutMs = 10_000;
const pollMs = 50;
/** The quiet period for systems that do not report their log positions. */
const quietMs = 5_000;

/** The action is not possible now, but may be later. */
export class Postponed extends Error {
  /** What the action had already done, for the node's evidence. */
  details?: Details;
}

/** Throws Postponed if even a correct store could lose writes together with this node's data. */
export function requireIntactMajority(context: FaultContext, node: Node): void {
  if (!context.nodeStates.has(node.name, 'unprotected')) intactNodes(context, node);
}

/** The nodes of its role that keep their data. Throws Postponed if they are too few, or if another fault keeps them from exchanging data. */
function intactNodes(context: FaultContext, { name }: Node): readonly Node[] {
  const { environment, linkRules, nodeStates, system } = withinRoleOf(context, name);
  const { nodes } = environment;
  const intact = nodes.filter(
    (other) =>
      other.name !== name && !nodeStates.has(other.name, 'damaged') && !nodeStates.has(other.name, 'behind'),
  );
  if (2 * intact.length < nodes.length) throw new Postponed('a majority must keep its data');
  for (const other of intact) {
    const impairment = nodeStates.impairment(other.name);
    if (impairment !== undefined) throw new Postponed(`${other.name} may be missing data: ${impairment}`);
  }
  const isIntact = (end: string) => intact.some((other) => other.name === end);
  const rule = linkRules
    .all()
    .find(
      (each) =>
        (roleTraitsOf(system).logEnds === undefined || each.rule.kind === 'drop') &&
        each.links.some(({ from, to }) => isIntact(from) && isIntact(to)),
    );
  if (rule !== undefined) throw new Postponed(`the other nodes may be missing data: ${rule.fault} is active`);
  return intact;
}

/** Resolves when all others have what this node may have acknowledged. Throws Postponed if that takes too long. */
export async function awaitReplication(
  context: FaultContext,
  node: Node,
  signal: AbortSignal,
): Promise<Details> {
  const role = withinRoleOf(context, node.name);
  const { nodeStates, environment } = role;
  const behind = environment.nodes.filter(({ name }) => nodeStates.has(name, 'behind'));
  const isUnprotected =
    nodeStates.has(node.name, 'unprotected') || 2 * behind.length > environment.nodes.length;
  try {
    return await awaitOthers(role, node, signal);
  } catch (error) {
    if (error instanceof Postponed && isUnprotected && !signal.aborted)
      return { startedAlthough: error.message };
    throw error;
  }
}

async function awaitOthers(context: FaultContext, node: Node, signal: AbortSignal): Promise<Details> {
  const others = intactNodes(context, node);
  const wait = roleTraitsOf(context.system).logEnds === undefined ? waitQuietly : waitForCatchUp;
  let obstacle = '';
  const act = (timeoutSignal: AbortSignal) =>
    wait(context, others, timeoutSignal, (error) => {
      obstacle = `: ${errorMessage(error)}`;
    });
  const waited = await withTimeout(context.timer, timeoutMs, act, signal);
  if (waited !== undefined) return waited;
  const names = others.map(({ name }) => name).join(', ');
  throw new Postponed(
    `could not verify within ${timeoutMs / 1_000} s that ${names} have the same data${obstacle}`,
  );
}

/** Waits until each log has reached the end of the longest one. */
async function waitForCatchUp(
  { system, timer }: FaultContext,
  others: readonly Node[],
  signal: AbortSignal,
  onError: (error: unknown) => void,
): Promise<Details> {
  const startedAt = timer.now();
  let goal: readonly number[] | undefined;
  while (!signal.aborted) {
    try {
      const ends = await Promise.all(
        others.map(async (node) => (await roleTraitsOf(system).logEnds?.(node, signal)) ?? []),
      );
      goal ??= (ends[0] ?? []).map((_, log) => Math.max(...ends.map((end) => end[log] ?? 0)));
      const isReached = ends.every((end) => goal?.every((min, log) => (end[log] ?? 0) >= min));
      if (isReached) return { othersHadAllDataAfterMs: elapsedMs(timer, startedAt) };
    } catch (error) {
      onError(error);
    }
    await timer.sleep(pollMs, signal);
  }
  throw new Postponed('interrupted');
}

/**
 * Waits for a fixed period. No other fault begins meanwhile, since the nemesis makes one call at a
 * time.
 */
async function waitQuietly(
  { system, timer }: FaultContext,
  others: readonly Node[],
  signal: AbortSignal,
): Promise<Details> {
  await timer.sleep(quietMs, signal);
  if (signal.aborted) throw new Postponed('interrupted');
  await Promise.all(others.map((node) => system.awaitReady(node, signal)));
  return {
    othersLeftAloneMs: quietMs,
    because: `${system.name} does not report its nodes' log positions (logEnd)`,
  };
}
