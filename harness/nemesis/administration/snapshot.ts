// Takes snapshots at random times and forces nodes to install them, to find snapshots whose state does not match their
// index. A healthy node never needs a snapshot from a peer, so the fault kills one node, has the others snapshot and
// discard their logs, and then restarts it.

import { errorMessage } from '../../../checkers/error-message.ts';
import type { Call } from '../../../checkers/history/operation.ts';
import type { Json } from '../../../checkers/json.ts';
import type { Snapshots } from '../../api/system.ts';
import type { Node, NodeName } from '../../core/environment.ts';
import type { Random } from '../../core/random.ts';
import { roleTraitsOf } from '../../core/system-roles.ts';
import { elapsedMs, withTimeout } from '../../core/time/clock.ts';
import { commandTraits } from '../../facts/fault-traits.ts';
import { runningLeaders, runningMembers, runningNodes } from '../choose-nodes.ts';
import { type FaultContext, type FaultType, nodeNames, recordIntent } from '../fault-context.ts';
import type { FaultOutcome } from '../nemesis.ts';
import { type Details, failed, skipped } from '../outcomes.ts';
import { actOnNodes } from '../process/act-on-nodes.ts';
import { startProcess } from '../process/start-process.ts';
import { chooseTargets, parseTargets, type TargetSpec } from '../targets.ts';
import { awaitElection, maxElectionWaitMs } from './await-election.ts';
import { type AdminCommands, commandFault, timedOut } from './command-fault.ts';

/** How long the node stays down while clients keep writing. */
const DOWN_MS = 1_000;
const INSTALL_TIMEOUT_MS = 5_000;
const POLL_MS = 50;
const TAKE_TIMEOUT_MS = 10_000;
/** Longer than the time limits of taking, starting and installing together. */
const TIMEOUT_MS = 40_000;

/**
 * Calls: `{f: 'install-snapshot', value?: targets}`, which makes one of these nodes install a snapshot;
 * `{f: 'take-snapshot', value: targets}`; and `{f: 'settle-snapshots'}`, which reports the snapshots of all nodes.
 */
export const snapshot: FaultType = commandFault(
  {
    name: 'snapshot',
    about: 'makes nodes take a snapshot, and a lagging node install one',
    ...commandTraits(
      ({ administration }) => administration?.snapshots !== undefined,
      'the built-in register, or an adapter with a takeSnapshot function',
    ),
    minNodes: 2,
    effect: 'kills',
    band: {
      name: 'snapshot',
      from: ['install-snapshot', 'take-snapshot'],
      to: ['settle-snapshots'],
      colour: '#B9D3EE',
    },
  },
  (context) => {
    const snapshots = roleTraitsOf(context.system).administration?.snapshots;
    return snapshots && new SnapshotCommands(context, snapshots);
  },
  {
    timeoutMs: () => maxElectionWaitMs + TIMEOUT_MS,
    inBackground: ['install-snapshot', 'take-snapshot'],
    injections: () => [
      { call: { f: 'install-snapshot' }, weight: 6 },
      { call: { f: 'take-snapshot', value: 'one' }, weight: 1 },
      { call: { f: 'take-snapshot', value: 'primaries' }, weight: 1 },
      { call: { f: 'take-snapshot', value: 'all' }, weight: 1 },
    ],
  },
);

class SnapshotCommands implements AdminCommands {
  readonly #context: FaultContext;
  readonly #snapshots: Snapshots;
  /** The node that was killed and has not been restarted yet. */
  #stopped: Node | undefined;

  constructor(context: FaultContext, snapshots: Snapshots) {
    this.#context = context;
    this.#snapshots = snapshots;
  }

  async inject(
    { f, value }: Call,
    random: Random,
    signal: AbortSignal,
    release?: () => void,
  ): Promise<FaultOutcome> {
    const spec = parseTargets(value, f === 'take-snapshot' ? 'one' : 'all');
    if (spec === undefined) return failed('unknown targets');
    if (f === 'take-snapshot') return this.#take(spec, random, signal, release);
    const { nodes } = chooseTargets(spec, nodeNames(this.#context.environment), [], random);
    return this.#install(random.shuffle(nodes), signal, release);
  }

  /** Reports the snapshots of all nodes. */
  async settle(signal: AbortSignal): Promise<FaultOutcome> {
    const indexOf = async (node: Node): Promise<[NodeName, number | string]> => [
      node.name,
      (await this.#snapshots.index?.(node, signal).catch(errorMessage)) ?? 'unknown',
    ];
    const indexes = await Promise.all(runningNodes(this.#context).map(indexOf));
    const started = await this.#restart(signal);
    const evidence = { snapshots: Object.fromEntries(indexes), ...started.evidence };
    if (started.status === 'failed') return { ...started, evidence };
    if (this.#snapshots.index === undefined || indexes.some(([, index]) => typeof index === 'number'))
      return { status: 'applied', evidence };
    return skipped('no node reports its snapshot', evidence);
  }

  restore(): Promise<FaultOutcome> {
    return this.#restart(new AbortController().signal);
  }

  /**
   * Takes a snapshot on each node. Returns each node's snapshot index before and after, or the
   * reason for its failure.
   */
  async #takeAt(
    nodes: readonly Node[],
    signal: AbortSignal,
    options?: Parameters<Snapshots['take']>[2],
  ): Promise<Details> {
    const taken = nodes.map(async (node): Promise<[NodeName, Json]> => {
      const act = async (timeoutSignal: AbortSignal) => {
        const before = await this.#snapshots.index?.(node, timeoutSignal);
        await this.#snapshots.take(node, timeoutSignal, options);
        if (before === undefined) return { taken: true };
        return { before, after: (await this.#snapshots.index?.(node, timeoutSignal)) ?? before };
      };
      const indexes = await withTimeout(this.#context.timer, TAKE_TIMEOUT_MS, act, signal).catch(
        errorMessage,
      );
      return [node.name, indexes ?? timedOut];
    });
    return Object.fromEntries(await Promise.all(taken));
  }

  async #take(
    spec: TargetSpec,
    random: Random,
    signal: AbortSignal,
    release?: () => void,
  ): Promise<FaultOutcome> {
    const nodes = runningNodes(this.#context);
    const leaders = await (spec === 'primaries' ? awaitElection : runningLeaders)(this.#context, signal);
    const names = nodes.map(({ name }) => name);
    const { nodes: targets, note } = chooseTargets(spec, names, leaders, random);
    const refused = await recordIntent(this.#context, { f: 'take-snapshot', targets });
    if (refused !== undefined) return refused;
    const chosen = nodes.filter(({ name }) => targets.includes(name));
    release?.();
    const taken = await this.#takeAt(chosen, signal);
    const advanced = nodesWithSnapshot(taken);
    const evidence = { targets: advanced, snapshots: taken, ...(note !== undefined && { note }) };
    if (advanced.length > 0) return { status: 'applied', evidence };
    const errors = Object.entries(taken).flatMap(([name, seen]) =>
      typeof seen === 'string' ? `${name}: ${seen}` : [],
    );
    return skipped(errors.length > 0 ? errors.join('; ') : 'no node took a newer snapshot', evidence);
  }

  /**
   * Picks one of these nodes, a follower that the quorum does not need. The fault is applied if it is seen to install a
   * snapshot.
   */
  async #install(
    names: readonly NodeName[],
    signal: AbortSignal,
    release?: () => void,
  ): Promise<FaultOutcome> {
    const startedAt = this.#context.timer.now();
    // The kill must not race with another fault, so the wait releases none.
    const [leader] = await awaitElection(this.#context, signal);
    const up = runningMembers(this.#context);
    const size = this.#context.environment.nodes.length;
    const node = up.find(({ name }) => names.includes(name) && name !== leader);
    if (node === undefined || 2 * (up.length - 1) <= size)
      return skipped(
        `only ${up.length} of ${size} nodes are running, so stopping a follower would lose the majority`,
      );
    const targets = [node.name];
    const refused = await recordIntent(this.#context, { f: 'install-snapshot', targets });
    if (refused !== undefined) return refused;
    if (signal.aborted) return skipped('interrupted');
    // Set before the kill, so that a half-done fault is undone as well.
    this.#stopped = node;
    const kill = { action: 'kill', act: () => node.signal('SIGKILL') } as const;
    const { seen, ...killed } = await actOnNodes(this.#context, [node], kill, signal);
    // Another fault holds the node, and may be about to wipe it.
    if (killed.status === 'skipped') this.#stopped = undefined;
    if (killed.status !== 'applied') return { ...killed, evidence: { targets, stopped: seen } };
    await this.#context.timer.sleep(DOWN_MS, signal);
    this.#context.nodeStates.set(node.name, 'reserved', true);
    release?.();
    const taken = await this.#takeAt(runningNodes(this.#context), signal, { keepEntries: 0 });
    const started = await this.#restart(signal);
    const count = started.status === 'applied' ? await this.#installedBy(node, signal) : 0;
    const isSeen = count === 'unknown' ? nodesWithSnapshot(taken).length > 0 : count > 0;
    const evidence = {
      targets,
      stopped: seen,
      snapshots: taken,
      ...started.evidence,
      installed: { [node.name]: count },
      ms: elapsedMs(this.#context.timer, startedAt),
    };
    if (started.status !== 'applied' || isSeen) return { ...started, evidence };
    return skipped(`${node.name} was restarted, but no snapshot install was observed`, evidence);
  }

  /** Starts the node if an interruption left it dead; otherwise skipped. */
  async #restart(signal: AbortSignal): Promise<FaultOutcome> {
    if (this.#stopped === undefined) return skipped('no node is stopped');
    const context = this.#context;
    const act = (node: Node, timeoutSignal: AbortSignal) => startProcess(node, context, timeoutSignal);
    const acted = await actOnNodes(
      context,
      [this.#stopped],
      { action: 'start', act, hasReserved: true },
      signal,
    );
    context.nodeStates.set(this.#stopped.name, 'reserved', false);
    const { seen, nothingLeft: _, ...outcome } = acted;
    // Skipped if another fault has started the node, or keeps it dead and will start it later.
    if (outcome.status !== 'failed') this.#stopped = undefined;
    return { ...outcome, evidence: { started: seen } };
  }

  /** How many snapshots the node has installed since its start; polls until there is one or the time limit is reached. */
  async #installedBy(node: Node, signal: AbortSignal): Promise<number | 'unknown'> {
    if (this.#snapshots.installed === undefined) return 'unknown';
    const poll = async (timeoutSignal: AbortSignal): Promise<{ readonly count: number }> => {
      for (;;) {
        const count = (await this.#snapshots.installed?.(node, timeoutSignal).catch(() => 0)) ?? 0;
        if (count > 0 || timeoutSignal.aborted) return { count };
        await this.#context.timer.sleep(POLL_MS, timeoutSignal);
      }
    };
    return (await withTimeout(this.#context.timer, INSTALL_TIMEOUT_MS, poll, signal))?.count ?? 0;
  }
}

/** The nodes that have a new or more recent snapshot. */
function nodesWithSnapshot(taken: Details): readonly NodeName[] {
  return Object.keys(taken).filter((name) => {
    const seen = Object(taken[name]) as { taken?: true; before?: number; after?: number };
    return seen.taken === true || (seen.after ?? 0) > (seen.before ?? 0);
  });
}
