// Forces a snapshot transfer without any help from the store. One node is isolated while the others keep writing. The others are
// then restarted, because most stores reload only the log after their latest snapshot, and the node is reconnected. Some
// injections strike again while it catches up.

import type { Node, NodeName } from '../../core/environment.ts';
import type { Random } from '../../core/random.ts';
import { roleTraitsOf } from '../../core/system-roles.ts';
import { elapsedMs, withTimeout } from '../../core/time/clock.ts';
import { anySystem, startsTooSlowly } from '../../facts/fault-traits.ts';
import { chooseNodes, runningLeaders, runningMembers } from '../choose-nodes.ts';
import { callKey, type FaultContext, type FaultType, nodeNames, recordIntent } from '../fault-context.ts';
import { type Injection, scheduled } from '../fault-schedule.ts';
import { type Fault, type FaultDescription, type FaultOutcome, restoreOrder } from '../nemesis.ts';
import { changeNet } from '../network/change-net.ts';
import { cutLinks } from '../network/cut-links.ts';
import { components } from '../network/grudges.ts';
import { type Details, failed, joinOutcomes, skipped } from '../outcomes.ts';
import { parseTargets, type TargetSpec } from '../targets.ts';
import { actOnNodes } from './act-on-nodes.ts';
import { startProcess } from './start-process.ts';

const name = 'catch-up';
const healCall = 'catch-up';

/** What interrupts the transfer, by call. Each is a call of its own, so that a recording of the faults repeats it. */
const strikes = {
  isolate: undefined,
  'isolate-then-kill-receiver': 'kill-receiver',
  'isolate-then-kill-sender': 'kill-sender',
  'isolate-then-cut-again': 'cut-again',
} as const;
type InjectCall = keyof typeof strikes;
type Strike = NonNullable<(typeof strikes)[InjectCall]>;

const injections: readonly Injection[] = [
  { call: { f: 'isolate', value: 'follower' }, weight: 3 },
  // A deposed leader also has entries that the snapshot must replace.
  { call: { f: 'isolate', value: 'primaries' }, weight: 2 },
  { call: { f: 'isolate-then-kill-receiver', value: 'follower' }, weight: 2 },
  { call: { f: 'isolate-then-kill-receiver', value: 'primaries' }, weight: 1 },
  { call: { f: 'isolate-then-kill-sender', value: 'follower' }, weight: 1 },
  { call: { f: 'isolate-then-cut-again', value: 'follower' }, weight: 1 },
];

/** The others need this long to write past a small snapshot threshold, and the node needs as long to catch up. */
const minWaitMs = 2_000;
const electionMs = 4_000;
const takeSnapshotMs = 2_000;
const pollMs = 50;
/** A transfer begins with the next heartbeat or the next attempt to reconnect, and may last only milliseconds. */
const strikeDelayMs = { min: 10, max: 1_500 };

const description: FaultDescription = {
  name,
  about: 'isolates a node and restarts the others, so that it must catch up from a snapshot',
  needs: [],
  whyUnsupported: anySystem,
  minNodes: 3,
  targets: 'nodes',
  effect: 'kills',
  storeOwes: 'recovery',
  onRunningCluster: startsTooSlowly,
  band: { name, from: Object.keys(strikes), to: [healCall], colour: '#9FC5D9' },
};

/** Calls: `{f: 'isolate', value: targets}` or another key of `strikes`, and `{f: 'catch-up'}`, which restarts and reconnects. */
export const catchUp: FaultType = { description, make };

function make(context: FaultContext): Fault {
  const commands = new CatchUp(context);
  return {
    ...description,
    nemesis: {
      fs: [...description.band.from, healCall],
      restoreOrder: restoreOrder.net,
      timeoutMs: 60_000,
      async invoke({ f, value }, signal) {
        if (f === healCall) return commands.finish(signal);
        const spec = parseTargets(value, 'follower');
        if (spec === undefined) return failed(`unknown targets ${JSON.stringify(value)}`);
        return commands.isolate(f as InjectCall, spec, signal);
      },
      restore: () => commands.restore(),
    },
    ...scheduled(context, context.stream.fork(`nemesis/${name}`), injections, { f: healCall }, { minWaitMs }),
  };
}

interface Isolation {
  readonly targets: readonly NodeName[];
  readonly strike: Strike | undefined;
  readonly random: Random;
}

class CatchUp {
  readonly #context: FaultContext;
  readonly #links: ReturnType<typeof cutLinks>;
  /** Killed by this fault, and not started again yet. */
  readonly #killed = new Set<Node>();
  #isolation: Isolation | undefined;
  #invocations = 0;

  constructor(context: FaultContext) {
    this.#context = context;
    this.#links = cutLinks(context, name);
  }

  async isolate(f: InjectCall, spec: TargetSpec, signal: AbortSignal): Promise<FaultOutcome> {
    const context = this.#context;
    if (this.#links.areCut()) return skipped('a node is already isolated');
    const draws = context.stream.fork(`nemesis/${name}`).fork(callKey(context, this.#invocations++));
    const { nodes: targets, ...choice } = await chooseNodes(
      context,
      spec,
      draws.fork('targets').source(),
      signal,
    );
    const chosen = { targets, ...choice };
    if (targets.length === 0) return skipped('no node was chosen', chosen);
    if (2 * this.#others(targets).length <= context.environment.nodes.length)
      return skipped('the other running nodes are not a majority, so they cannot get ahead', chosen);
    const refused = await recordIntent(context, { f, targets });
    if (refused !== undefined) return refused;
    if (signal.aborted) return skipped('interrupted', chosen);
    this.#isolation = { targets, strike: strikes[f], random: draws.fork('strike').source() };
    return this.#cut(targets, chosen);
  }

  async finish(signal: AbortSignal): Promise<FaultOutcome> {
    const isolation = this.#isolation;
    if (isolation === undefined) return this.restore();
    const startedAt = this.#context.timer.now();
    const others = this.#others(isolation.targets);
    await this.#takeSnapshots(others, signal);
    const restarted = await this.#restart(others, signal);
    const sender = await this.#awaitLeader(others, signal);
    const healed = await this.#reconnect();
    const struck = healed.status === 'applied' ? await this.#strike(isolation, sender, signal) : undefined;
    const outcome = joinOutcomes([
      ['restart', { ...restarted }],
      ['links', { ...healed }],
      ['strike', { ...(struck ?? skipped('none')) }],
    ]);
    // Avoid the name `nodes`, from which reports take the nodes that a heal has restored.
    const evidence = {
      restarted: restarted.evidence,
      healed: healed.evidence.links ?? {},
      ...(struck && { struck: struck.evidence }),
      ms: elapsedMs(this.#context.timer, startedAt),
    };
    return { ...outcome, evidence };
  }

  async restore(): Promise<FaultOutcome> {
    const healed = await this.#reconnect();
    if (this.#killed.size === 0) return { ...healed, evidence: { healed: healed.evidence.links ?? {} } };
    const started = await this.#startKilled(new AbortController().signal);
    const outcome = joinOutcomes([
      ['links', { ...healed }],
      ['nodes', { ...started }],
    ]);
    return { ...outcome, evidence: { healed: healed.evidence.links ?? {}, ...started.evidence } };
  }

  #others(targets: readonly NodeName[]): readonly Node[] {
    return runningMembers(this.#context).filter((node) => !targets.includes(node.name));
  }

  #cut(targets: readonly NodeName[], chosen: Details = {}): Promise<FaultOutcome> {
    const rest = nodeNames(this.#context.environment).filter((node) => !targets.includes(node));
    const cut = () => this.#links.cut(components([targets, rest]), []);
    return changeNet(this.#context.timer, cut, 'the partition could not be verified on every link', chosen);
  }

  async #reconnect(): Promise<FaultOutcome> {
    this.#isolation = undefined;
    if (!this.#links.areCut()) return skipped('no node is isolated');
    const heal = () => this.#links.heal();
    const outcome = await changeNet(this.#context.timer, heal, 'not every link could be verified as healed');
    if (outcome.status === 'applied') this.#links.forget();
    return outcome;
  }

  /** A store that snapshots on request need not reach its threshold. If the request fails, the restart may still force a transfer. */
  async #takeSnapshots(nodes: readonly Node[], signal: AbortSignal): Promise<void> {
    const snapshots = roleTraitsOf(this.#context.system).administration?.snapshots;
    if (snapshots === undefined) return;
    const take = (timeoutSignal: AbortSignal) =>
      Promise.allSettled(nodes.map((node) => snapshots.take(node, timeoutSignal, { keepEntries: 0 })));
    await withTimeout(this.#context.timer, takeSnapshotMs, take, signal);
  }

  async #restart(nodes: readonly Node[], signal: AbortSignal): Promise<FaultOutcome> {
    // A node whose disk is broken could not be started again.
    const able = nodes.filter((node) => this.#context.nodeStates.allows(node.name, 'crash-loop'));
    const act = (node: Node) => {
      this.#killed.add(node);
      return node.signal('SIGKILL');
    };
    const killed = await actOnNodes(this.#context, able, { action: 'kill', act }, signal);
    const started = await this.#startKilled(signal);
    const outcome = joinOutcomes([
      ['kill', { status: killed.status, ...(killed.reason !== undefined && { reason: killed.reason }) }],
      ['start', { ...started }],
    ]);
    return { ...outcome, evidence: { killed: killed.seen, ...started.evidence } };
  }

  async #startKilled(signal: AbortSignal): Promise<FaultOutcome> {
    const act = (node: Node, timeoutSignal: AbortSignal) => startProcess(node, this.#context, timeoutSignal);
    const acted = await actOnNodes(this.#context, [...this.#killed], { action: 'start', act }, signal);
    const { seen, nothingLeft: _, ...outcome } = acted;
    if (outcome.status !== 'failed' && !signal.aborted) this.#killed.clear();
    return { ...outcome, evidence: { started: seen } };
  }

  /** The leader among these nodes. Without one, the isolated node would disrupt the election, and the transfer would begin late. */
  async #awaitLeader(nodes: readonly Node[], signal: AbortSignal): Promise<Node | undefined> {
    const { timer, system } = this.#context;
    if (system.leaderless) return undefined;
    const startedAt = timer.now();
    while (!signal.aborted && elapsedMs(timer, startedAt) < electionMs) {
      const leaders = await runningLeaders(this.#context, signal);
      const leader = nodes.find((node) => leaders.includes(node.name));
      if (leader !== undefined) return leader;
      await timer.sleep(pollMs, signal);
    }
    return undefined;
  }

  async #strike(
    { targets, strike, random }: Isolation,
    sender: Node | undefined,
    signal: AbortSignal,
  ): Promise<FaultOutcome | undefined> {
    if (strike === undefined) return undefined;
    const { timer, environment } = this.#context;
    const { min, max } = strikeDelayMs;
    const drawDelayMs = (): number => Math.round(min * (max / min) ** random.next());
    const afterMs = drawDelayMs();
    await timer.sleep(afterMs, signal);
    if (signal.aborted) return undefined;
    let outcome: FaultOutcome;
    if (strike === 'cut-again') {
      const cut = await this.#cut(targets);
      await timer.sleep(drawDelayMs(), signal);
      const healed = await this.#reconnect();
      outcome = cut.status === 'failed' ? cut : healed;
    } else {
      const receivers = environment.nodes.filter((node) => targets.includes(node.name));
      const senders = sender === undefined ? this.#others(targets) : [sender];
      outcome = await this.#restart(strike === 'kill-receiver' ? receivers : senders, signal);
    }
    return { ...outcome, evidence: { strike, afterMs, ...outcome.evidence } };
  }
}
