// Performs a rolling upgrade to another version, and back. Other faults hit the cluster while its versions are mixed.

import type { Call } from '../../../checkers/history/operation.ts';
import type { Node } from '../../core/environment.ts';
import type { Releases, System } from '../../core/system.ts';
import { rolesOf } from '../../core/system-roles.ts';
import { parseVersionPair, type VersionPair } from '../../facts/version-pair.ts';
import { pipe } from '../../generator/generator.ts';
import { cycle } from '../../generator/order.ts';
import { sequence } from '../../generator/sources.ts';
import { stagger } from '../../generator/timing.ts';
import { runningNodes } from '../choose-nodes.ts';
import { callKey, type FaultContext, type FaultType, recordIntent } from '../fault-context.ts';
import { type FaultOutcome, restoreOrder } from '../nemesis.ts';
import { joinOutcomes, type NodeOutcome, skipped } from '../outcomes.ts';
import { retrySkipped } from '../retry-skipped.ts';
import { startProcess } from './start-process.ts';
import { terminateNode } from './terminate-node.ts';

/** The duration of a rolling upgrade, in fault intervals, so that a run of default length upgrades every node. */
const rolloutIntervals = 3;

/**
 * Calls: `upgrade` and `downgrade` move one node, and `settle-upgrade` moves all remaining nodes. A
 * value such as `['n1']` names the node.
 */
export const upgrade: FaultType = {
  description: {
    name: 'upgrade',
    about: 'performs a rolling upgrade to another version, then rolls it back',
    needs: [],
    whyUnsupported: ({ name, releases }) => {
      const count = releases?.versions.length ?? 0;
      return count >= 2
        ? undefined
        : `needs two versions, but ${name} has ${count}; list them in the adapter: versions: ['1.4', '1.5']`;
    },
    minNodes: 1,
    targets: 'versions',
    effect: 'kills',
    storeOwes: 'recovery',
    onRunningCluster: { refused: "a running cluster's version is managed by other tooling" },
    band: { name: 'upgrade', from: ['upgrade', 'downgrade'], to: ['settle-upgrade'], colour: '#A0D8E9' },
  },
  make(context) {
    const pairs = (context.targets ?? []).flatMap((target) => parseVersionPair(target) ?? []);
    const moving = upgradedNodes(context.system, context.environment.nodes, pairs);
    const reversible = moving.filter(({ releases }) => releases.canDowngrade);
    const stream = context.stream.fork('nemesis/upgrade');
    const steps = moving.map(() => ({ f: 'upgrade' }));
    const back = reversible.map(() => ({ f: 'downgrade' }));
    const settle = { f: 'settle-upgrade' };
    const calls = sequence([...steps, ...back, settle]);
    const everyMs = (rolloutIntervals * context.pace.intervalMs) / Math.max(1, steps.length);
    let invocations = 0;
    const invoke = async ({ f, value }: Call, signal: AbortSignal): Promise<FaultOutcome> => {
      if (moving.length === 0)
        return skipped(`${context.system.name} does not support this fault in this configuration`);
      if (f === settle.f) return settleAll(context, moving, signal);
      const random = stream.fork('targets').fork(callKey(context, invocations++)).source();
      const moves =
        f === 'upgrade'
          ? moving.map((each) => ({ ...each, version: each.to }))
          : reversible.map((each) => ({ ...each, version: each.from }));
      const remaining = moves.filter(
        (move) => isPending(move) && (!Array.isArray(value) || value.includes(move.node.name)),
      );
      if (remaining.length === 0)
        return skipped(`no node is left to move to ${versionsText(moves)}`, { done: true });
      const possible = remaining.filter(({ node }) => context.nodeStates.impairment(node.name) === undefined);
      if (possible.length === 0) return skipped(`no running node can move to ${versionsText(remaining)}`);
      return moveNodes(context, random.shuffle(possible).slice(0, 1), signal);
    };
    return {
      ...upgrade.description,
      nemesis: {
        fs: ['upgrade', 'downgrade', settle.f],
        restoreOrder: restoreOrder.dead,
        timeoutMs: 60_000,
        invoke,
        restore: () => invoke(settle, new AbortController().signal),
      },
      generator: pipe(
        calls,
        cycle(back.length === 0 ? 1 : Infinity),
        stagger(everyMs, stream.fork('schedule')),
        retrySkipped(['upgrade', 'downgrade'], context.pace.intervalMs),
      ),
      recovery: sequence([settle]),
    };
  },
};

interface UpgradedNode extends VersionPair {
  readonly node: Node;
  readonly releases: Releases;
}

interface Move extends UpgradedNode {
  readonly version: string;
}

/** The nodes whose role has one of the pairs. */
export function upgradedNodes(
  system: System,
  nodes: readonly Node[],
  pairs: readonly VersionPair[],
): readonly UpgradedNode[] {
  return nodes.flatMap((node) =>
    rolesOf(system, [node.name]).flatMap(({ name, system: { releases } }) => {
      const pair = pairs.find(({ role = name }) => role === name);
      return pair && releases ? { ...pair, node, releases } : [];
    }),
  );
}

function isPending({ node, releases, version }: Move): boolean {
  return releases.of(node) !== version;
}

function versionsText(moves: readonly Move[]): string {
  return [...new Set(moves.map(({ version }) => version))].join(' and ');
}

/** Nodes that are down get their version for the next start. */
async function settleAll(
  context: FaultContext,
  nodes: readonly UpgradedNode[],
  signal: AbortSignal,
): Promise<FaultOutcome> {
  const moves = nodes.map((each) => ({ ...each, version: each.releases.canDowngrade ? each.from : each.to }));
  const rest = moves.filter(isPending);
  if (rest.length === 0) return skipped(`all nodes are on ${versionsText(moves)}`, { nothingLeft: true });
  const running = rest.filter(({ node }) => runningNodes(context).includes(node));
  for (const move of rest) if (!running.includes(move)) move.releases.choose(move.node, move.version);
  if (running.length === 0) return skipped(`no running node can move to ${versionsText(rest)}`);
  return moveNodes(context, running, signal);
}

async function moveNodes(
  context: FaultContext,
  moves: readonly Move[],
  signal: AbortSignal,
): Promise<FaultOutcome> {
  const targets = moves.map(({ node }) => node.name);
  const refused = await recordIntent(context, { f: 'upgrade', targets });
  if (refused !== undefined) return refused;
  const seen: [string, NodeOutcome][] = [];
  // One node at a time, to keep a majority available.
  for (const move of moves) seen.push([move.node.name, await moveNode(context, move, signal)]);
  return {
    ...joinOutcomes(seen),
    evidence: { targets, version: versionsText(moves), nodes: Object.fromEntries(seen) },
  };
}

/** A process that crashes on the other version's data is a finding, like any other crash. */
async function moveNode(
  context: FaultContext,
  { node, releases, version }: Move,
  signal: AbortSignal,
): Promise<NodeOutcome> {
  const before = releases.of(node);
  const stop = await terminateNode(node, context).catch(async (error: unknown) => {
    if ((await node.state()) !== 'dead') throw error;
  });
  releases.choose(node, version);
  const details = await startProcess(node, context, signal);
  const now = await node.state();
  context.nodeStates.observe(node.name, now);
  return { status: 'applied', before, version, now, ...stop, ...details };
}
