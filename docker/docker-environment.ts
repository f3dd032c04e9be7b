// A cluster of containers.

import type { Ledger } from '../harness/core/clean-up/ledger.ts';
import type { Capability, Environment } from '../harness/core/environment.ts';
import { EnvironmentError } from '../harness/core/errors.ts';
import { whyNoSyscallFault } from '../harness/core/syscall-faults.ts';
import type { FirewallNet } from '../harness/network/links/firewall-net.ts';
import type { CaptureTap } from './capture/capture-tap.ts';
import type { DockerNode } from './docker-node.ts';
import type { Engine } from './engine/engine.ts';
import type { Reaper } from './engine/reaper-connection.ts';
import type { Helper } from './links/helper-container.ts';
import { followEvents } from './machines/container-watch.ts';
import { removeFromEngines } from './remove-from-engines.ts';

interface DockerParts {
  readonly run: string;
  /** The prefix of all names on the engine. */
  readonly prefix: string;
  readonly ledger: Ledger;
  /** Each engine, with the ledger entry that covers everything on it. The first engine owns the network. */
  readonly places: readonly [UsedEngine, ...UsedEngine[]];
  readonly reaper: Reaper;
  readonly versions: Readonly<Record<string, string>>;
}

export interface UsedEngine {
  readonly engine: Engine;
  readonly entry: string;
}

/** How long to wait for an engine that restarts: its containers can only be removed when it is back. */
const engineTimeoutMs = 30_000;

export class DockerEnvironment implements Environment {
  readonly name = 'docker';
  readonly versions: Readonly<Record<string, string>>;
  /** Empty until the environment is up. */
  nodes: readonly DockerNode[] = [];
  helpers: readonly Helper[] = [];
  trafficTap?: CaptureTap;
  /** The reason for each capability that the run needs and an engine lacks. */
  missing: ReadonlyMap<Capability, string> = new Map();
  readonly #parts: DockerParts;
  readonly #stopWatching: (() => void)[] = [];
  #net: FirewallNet | undefined;
  #isEnding = false;
  #isKept = false;
  #isLost = false;
  #disposal: Promise<void> | undefined;

  constructor(parts: DockerParts) {
    this.#parts = parts;
    this.versions = parts.versions;
  }

  get net(): FirewallNet {
    if (this.#net === undefined) throw new EnvironmentError('the network is not up yet');
    return this.#net;
  }

  set net(net: FirewallNet) {
    this.#net = net;
  }

  lacks(capability: Capability): string | undefined {
    return isOfMachines(capability)
      ? this.missing.get(capability)
      : (whyNoSyscallFault(capability) ?? this.net.lacks(capability));
  }

  async likelyLeaders(among?: readonly string[]): Promise<readonly string[]> {
    return this.net.likelyLeaders(among);
  }

  async blockedNodes(): Promise<readonly string[]> {
    const answers = await Promise.all(
      this.helpers.map(({ connection }) => connection.ask({ kind: 'was-blocked' }).catch(() => false)),
    );
    return this.nodes.filter((_, index) => answers[index]).map(({ name }) => name);
  }

  /** From now on, a node notices if someone else stops or pauses its container. */
  async watchNodes(): Promise<void> {
    const watches = this.nodes.map(({ watch }) => watch);
    for (const { engine } of this.#parts.places) this.#stopWatching.push(await followEvents(engine, watches));
  }

  /** The engine is gone, or someone else has interfered with a container. */
  isLost(reason: string, onLost: (reason: string) => void): void {
    if (this.#isEnding || this.#isLost) return;
    this.#isLost = true;
    onLost(reason);
  }

  async keep(): Promise<readonly string[]> {
    const { prefix, run } = this.#parts;
    this.trafficTap?.end('the run ended');
    this.net.unwatchTraffic();
    await this.net.heal();
    this.#isEnding = true;
    for (const { connection } of this.helpers) await connection.keep();
    for (const node of this.nodes) node.keep();
    this.#isKept = true;
    return [
      'The cluster is still running:',
      ...this.nodes.map(
        (node) => `  ${node.name}: docker exec -it ${prefix}-${node.name} sh   (${node.places()})`,
      ),
      `To remove it: faultline clean --kept   (or manually, by the label faultline.run=${run})`,
    ];
  }

  abandon(): void {
    this.#isEnding = true;
    this.#parts.reaper.release();
  }

  [Symbol.asyncDispose](): Promise<void> {
    this.#disposal ??= this.#dispose();
    return this.#disposal;
  }

  async #dispose(): Promise<void> {
    const { run, ledger, places, reaper } = this.#parts;
    this.#isEnding = true;
    this.trafficTap?.end('the run ended');
    this.#net?.unwatchTraffic();
    for (const stop of this.#stopWatching) stop();
    for (const node of this.nodes) node.close();
    try {
      if (this.#isKept) for (const { entry } of places) await ledger.settle(entry);
      else await removeFromEngines(places, run, engineTimeoutMs, ({ entry }) => ledger.settle(entry));
      await reaper.dismiss();
    } catch (error) {
      reaper.release();
      throw error;
    } finally {
      ledger[Symbol.dispose]();
    }
  }
}

/** Capabilities of a node's container, as opposed to network capabilities. */
function isOfMachines(capability: Capability): boolean {
  const all = ['power', 'freeze', 'cpu', 'disk-full', 'disk-read-only', 'clock', 'clock-monotonic'];
  return all.includes(capability);
}
