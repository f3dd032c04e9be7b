// Performs a rolling upgrade to another version, and back. Other faults hit the cluster while its versions are mixed.

import type { Call } from '../../../../checkers/history/operation.ts';
import type { Node } from '../../../core/environment.ts';
import type { Releases } from '../../../core/system.ts';
import { pipe } from '../../generator/generator.ts';
import { cycle } from '../../generator/order.ts';
import { sequence } from '../../generator/sources.ts';
import { stagger } from '../../generator/timing.ts';
import {
  callKey,
  type FaultContext,
  type FaultType,
  joinOutcomes,
  type NodeOutcome,
  recordIntent,
  runningNodes,
  skipped,
} from '../fault-context.ts';
import { type FaultOutcome, restoreOrder } from '../nemesis.ts';
import { retrySkipped } from '../retry-skipped.ts';
import { startProcess } from './start-process.ts';
import { terminateNode } from './terminate-node.ts';
import { parseVersionPair, type VersionPair } from './version-pair.ts';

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
    const { releases } = context.system;
    const pair = parseVersionPair(context.targets?.[0]);
    const stream = context.stream.fork('nemesis/upgrade');
    const steps = context.environment.nodes.map(() => ({ f: 'upgrade' }));
    const back = releases?.canDowngrade === false ? [] : steps.map(() => ({ f: 'downgrade' }));
    const settle = { f: 'settle-upgrade' };
    const calls = sequence([...steps, ...back, settle]);
    const everyMs = (rolloutIntervals * context.intervalMs) / steps.length;
    let invocations = 0;
    const invoke = async ({ f, value }: Call, signal: AbortSignal): Promise<FaultOutcome> => {
      if (releases === undefined || pair === undefined)
        return skipped(`${context.system.name} does not support this fault in this configuration`);
      const cluster = versionChanger(context, releases);
      if (f === settle.f) return cluster.settleAll(pair, signal);
      const random = stream.fork('targets').fork(callKey(context, invocations++)).source();
      const version = f === 'upgrade' ? pair.to : pair.from;
      const remaining = context.environment.nodes.filter(
        (node) => releases.of(node) !== version && (!Array.isArray(value) || value.includes(node.name)),
      );
      if (remaining.length === 0) return skipped(`no node is left to move to ${version}`, { done: true });
      const nodes = remaining.filter((node) => context.nodeStates.impairment(node.name) === undefined);
      return cluster.moveNodes(random.shuffle(nodes).slice(0, 1), version, signal);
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
        retrySkipped(['upgrade', 'downgrade'], context.intervalMs),
      ),
      recovery: sequence([settle]),
    };
  },
};

/** Moves nodes of the cluster to a version. */
function versionChanger(context: FaultContext, releases: Releases) {
  async function moveNodes(
    nodes: readonly Node[],
    version: string,
    signal: AbortSignal,
  ): Promise<FaultOutcome> {
    const targets = nodes.map(({ name }) => name);
    if (targets.length === 0) return skipped(`no running node can move to ${version}`);
    const refused = await recordIntent(context, { f: 'upgrade', targets });
    if (refused !== undefined) return refused;
    const seen: [string, NodeOutcome][] = [];
    // One node at a time, to keep a majority available.
    for (const node of nodes) seen.push([node.name, await move(node, version, signal)]);
    return {
      ...joinOutcomes(seen),
      evidence: { targets, version, nodes: Object.fromEntries(seen) },
    };
  }

  /** A process that crashes on the other version's data is a finding, like any other crash. */
  async function move(node: Node, version: string, signal: AbortSignal): Promise<NodeOutcome> {
    const before = releases.of(node);
    await terminateNode(node, context).catch(async (error: unknown) => {
      if ((await node.state()) !== 'dead') throw error;
    });
    releases.choose(node, version);
    const details = await startProcess(node, context, signal);
    const now = await node.state();
    context.nodeStates.observe(node.name, now);
    return { status: 'applied', before, version, now, ...details };
  }

  return {
    moveNodes,
    /** Nodes that are down get their version for the next start. */
    async settleAll({ from, to }: VersionPair, signal: AbortSignal): Promise<FaultOutcome> {
      const version = releases.canDowngrade ? from : to;
      const rest = context.environment.nodes.filter((node) => releases.of(node) !== version);
      if (rest.length === 0) return skipped(`all nodes are on ${version}`, { nothingLeft: true });
      const running = runningNodes(context).filter((node) => rest.includes(node));
      for (const node of rest) if (!running.includes(node)) releases.choose(node, version);
      return moveNodes(running, version, signal);
    },
  };
}
