// Corrupts data files while their process is down: flips a bit, truncates a file, or reverts it to an older version.

import { errorMessage } from '../../../checkers/error-message.ts';
import type { Node } from '../../core/environment.ts';
import type { Random } from '../../core/random.ts';
import { roleTraitsOf } from '../../core/system-roles.ts';
import { elapsedMs, withTimeout } from '../../core/time/clock.ts';
import { runningNodes } from '../choose-nodes.ts';
import type { FaultContext } from '../fault-context.ts';
import { changesMembers } from '../membership/membership.ts';
import { restoreOrder } from '../nemesis.ts';
import type { Details } from '../outcomes.ts';
import { Postponed, requireIntactMajority } from '../process/await-replication.ts';
import { nodeFault } from '../process/node-fault.ts';
import { startProcess } from '../process/start-process.ts';
import { type Damage, flipBit, revertFile, truncateEnd, undoDamage } from './damage.ts';
import { markLogs } from './log-marks.ts';
import { matchesPattern } from './matches-pattern.ts';
import { shellFiles } from './shell-files.ts';

/** Clients write for this long, and then a file is reverted to its earlier contents. */
const agingMs = 1_000;

const rejoinTimeoutMs = 20_000;

const damages = new WeakMap<Node, Damage>();

export const corrupt = nodeFault({
  name: 'corrupt',
  about: 'kills some nodes and damages a data file: flips a bit, truncates it, or restores an older copy',
  needs: [],
  whyUnsupported: ({ name, dataFiles }) =>
    dataFiles === undefined
      ? `needs to know which files to damage, but ${name} lists none; add dataFiles: ['*.log'] to your adapter`
      : undefined,
  minNodes: 1,
  targets: 'none',
  effect: 'kills',
  storeOwes: 'nothing',
  onRunningCluster: { refused: "Faultline never modifies a running cluster's data" },
  colour: '#A4B85C',
  restoreOrder: restoreOrder.dead,
  losesData: hasReplicas,
  inject: {
    action: 'corrupt',
    require: (node, context) => {
      if (hasReplicas(context)) requireIntactMajority(context, node);
    },
    async act(node, context, signal, random) {
      const killedAt = context.timer.now();
      await node.signal('SIGKILL');
      const mark = await markLogs(node, context);
      const damage = await damageFile(node, context, signal, random);
      damages.set(node, damage);
      context.nodeStates.set(node.name, 'behind', hasReplicas(context));
      const started = await startProcess(node, context, signal).catch(async (error: unknown) => {
        if (!(error instanceof Postponed)) return refusal(error);
        error.details = { downMs: elapsedMs(context.timer, killedAt) };
        if (!signal.aborted) await heal(node, context, signal);
        throw error;
      });
      damages.set(node, { ...damage, isRefused: (await node.state()) === 'dead' });
      return { ...damage.evidence, ...mark, ...started };
    },
  },
  heal: { action: 'mend', act: heal },
});

/** Without replicas, no store can detect that its data is outdated. */
function hasReplicas({ environment }: FaultContext): boolean {
  return environment.nodes.length > 1;
}

function refusal(error: unknown): Details {
  return { refused: errorMessage(error) };
}

async function damageFile(
  node: Node,
  context: FaultContext,
  signal: AbortSignal,
  random: Random,
): Promise<Damage> {
  const files = node.files ?? shellFiles(node);
  const { dataFiles = [] } = roleTraitsOf(context.system);
  const list = async () => {
    const all = await files.list();
    const found = all.filter(({ path }) => dataFiles.some((pattern) => matchesPattern(path, pattern)));
    if (found.length > 0) return found;
    const paths = all.map(({ path }) => path).join(', ');
    throw new Error(
      `no file matches ${dataFiles.join(', ')}; its data directory contains ${paths || 'no files'}`,
    );
  };
  const old = await list();
  const damageKind = hasReplicas(context) ? random.integer(3) : 0;
  if (damageKind === 0) return flipBit(files, random.pick(old), random);
  if (damageKind === 1) return truncateEnd(files, random.pick(old), random);
  for (const { path } of old) await files.keep(path);
  await startProcess(node, context, signal);
  await context.timer.sleep(agingMs, signal);
  await node.signal('SIGKILL');
  const current = await list();
  const changed = old.filter(({ path, checksum }) =>
    current.some((file) => file.path === path && file.checksum !== checksum),
  );
  if (changed.length === 0) return flipBit(files, random.pick(current), random);
  return revertFile(files, random.pick(changed).path);
}

/**
 * Undoes the corruption if the file has not changed since. Otherwise the node rejoins without data, if the system can
 * replace nodes.
 */
async function heal(node: Node, context: FaultContext, signal: AbortSignal): Promise<Details> {
  const { environment, system, timer } = context;
  const { administration } = roleTraitsOf(system);
  const damage = damages.get(node);
  const undone = damage !== undefined && (await undoDamage(node.files ?? shellFiles(node), damage));
  damages.delete(node);
  // Anything that the process wrote on top of the corrupt data is now lost. `isRefused` is absent if it never ran on that
  // data.
  if (undone)
    context.nodeStates.set(node.name, 'behind', hasReplicas(context) && damage.isRefused !== undefined);
  if (undone || !changesMembers(administration)) {
    const started = await startProcess(node, context, signal).catch(refusal);
    if ((await node.state()) !== 'dead') return { undone, ...started };
    return { undone, staysDown: 'it does not start with its damaged data' };
  }
  const rejoin = async (timeoutSignal: AbortSignal) => {
    await administration.remove(node, runningNodes(context), timeoutSignal);
    await node.wipe();
    await administration.join(node, environment.nodes, timeoutSignal);
    return { rejoined: true };
  };
  const joined = await withTimeout(timer, rejoinTimeoutMs, rejoin, signal).catch((error: unknown) => ({
    staysDown: errorMessage(error),
  }));
  return joined ?? { staysDown: `it did not rejoin within ${rejoinTimeoutMs / 1_000} s` };
}
