// The helper of a node: applies rules, which are always the full desired state, and runs probes. Changes run one at a time.

import { existsSync, readdirSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import { silentConnections } from '../../harness/core/process/tcp-sockets.ts';
import { all, inTurn } from '../../harness/core/settle-all.ts';
import { families } from '../../harness/network/firewall/address-family.ts';
import { Firewalls } from '../../harness/network/firewall/firewalls.ts';
import { abilities } from '../../harness/network/firewall/network-capabilities.ts';
import { type NetworkInterface, notOwnNamespace } from '../../harness/network/firewall/own-namespace.ts';
import type { Ask, AskOf, Hello } from '../../harness/network/helper/protocol.ts';
import { ContainerClock } from './container-clock.ts';
import { ContainerProcesses } from './container-processes.ts';
import { blockEgress } from './egress.ts';
import { routeLocalhost } from './localhost-routes.ts';
import { startNameFilter } from './name-filter.ts';
import { Prober } from './prober.ts';
import { Shaper, tryQueues } from './shaper.ts';

interface Tools {
  readonly firewalls: Firewalls;
  readonly shaper: Shaper;
  readonly prober: Prober;
  /** Absent unless the helper has joined another container. */
  readonly processes?: ContainerProcesses;
}

export class NodeHelper {
  #tools: Tools | undefined;
  /** Resolves when "hello" has been handled; later requests wait for it. */
  #introduced: Promise<unknown> = Promise.resolve();
  readonly #inTurn = inTurn();
  readonly #clock = new ContainerClock(() => processesOf(this.#tools).pids());
  #kept = false;
  #wasBlocked = async (): Promise<boolean> => false;
  #hiddenAddresses: readonly string[] = [];

  /** True if the helper outlives its controller. Its rules have already been removed. */
  get kept(): boolean {
    return this.#kept;
  }

  /** Throws errors that can be shown to users. */
  async answer(ask: Ask): Promise<unknown> {
    if (ask.kind === 'hello') {
      const hello = this.#inTurn(() => this.#hello(ask));
      this.#introduced = hello.catch(() => undefined);
      return hello;
    }
    await this.#introduced;
    const tools = this.#tools;
    if (tools === undefined) throw new Error(`"${ask.kind}" was sent before "hello"`);
    switch (ask.kind) {
      case 'set-rules':
        return this.#inTurn(async () => {
          await Promise.all([tools.firewalls.set(ask), tools.shaper.set(ask.outbound)]);
        });
      case 'block-egress':
        this.#wasBlocked = await this.#inTurn(() => blockEgress(tools.firewalls.programs, ask.peers));
        return null;
      case 'was-blocked':
        return this.#inTurn(this.#wasBlocked);
      case 'route-localhost':
        await this.#inTurn(() => routeLocalhost(tools.firewalls.programs.get('v4') ?? 'iptables', ask));
        return null;
      case 'filter-names':
        await startNameFilter(tools.firewalls.programs.get('v4') ?? 'iptables', (name) => [
          ...this.#hiddenAddresses,
          ...ask.hidden.flatMap(({ names, addresses }) => (names.includes(name) ? addresses : [])),
        ]);
        return null;
      case 'hide-addresses':
        this.#hiddenAddresses = ask.addresses;
        return null;
      case 'max-queue-ms':
        return tools.shaper.maxQueueMs;
      case 'counters':
        return this.#inTurn(() => tools.firewalls.counters());
      case 'probe-send':
        return tools.prober.send(ask);
      case 'probe-received':
        return tools.prober.received(ask);
      case 'probe-connect':
        return tools.prober.connect(ask);
      case 'silent-connections':
        return silentConnections(ask.port);
      case 'processes':
        return { states: processesOf(tools).states() };
      case 'signal':
        processesOf(tools).signal(ask.signal);
        return null;
      case 'limit-cpu':
        return processesOf(tools).limitCpu(ask.quotaUs);
      case 'clock':
        return this.#inTurn(() => this.#clock.send(ask.command));
      case 'keep':
        await this.undoAll();
        this.#kept = true;
        return null;
    }
  }

  /** Removes our rules, chains and queue, and releases the processes of a joined container. Throws if something is left. */
  async undoAll(): Promise<void> {
    await this.#inTurn(async () => {
      const tools = this.#tools;
      if (tools === undefined) return;
      await this.#clock.release();
      tools.processes?.release();
      await all([tools.firewalls, tools.shaper], (one) => one.remove());
    });
  }

  async #hello({ addresses: own, container }: AskOf<'hello'>): Promise<Hello> {
    if (this.#tools !== undefined) throw new Error('"hello" was sent twice');
    const interfaces = allInterfaces();
    const refused = notOwnNamespace(interfaces, own);
    if (refused !== undefined) throw new Error(refused);
    const device = interfaces.find(({ addresses }) => addresses.includes(own.v4))?.name ?? '';
    const present = families.filter((family) => own[family] !== undefined);
    const [queues, firewalls] = await Promise.all([tryQueues(device), Firewalls.find(present)]);
    const tools = {
      firewalls,
      shaper: new Shaper(device),
      prober: await Prober.open(own),
      ...(container === undefined ? {} : { processes: new ContainerProcesses(container) }),
    };
    this.#tools = tools;
    if (container !== undefined) await firewalls.remove();
    return {
      addresses: interfaces.filter(({ name }) => name !== 'lo').flatMap(({ addresses }) => addresses),
      lacks: abilities(firewalls.tried, queues),
    };
  }
}

function processesOf(tools: Tools | undefined): ContainerProcesses {
  const processes = tools?.processes;
  if (processes === undefined) throw new Error('this helper has not joined a container');
  return processes;
}

/** Includes interfaces without an address and those that are down. */
function allInterfaces(): readonly NetworkInterface[] {
  const sysfs = '/sys/class/net';
  const addressed = networkInterfaces();
  return readdirSync(sysfs).map((name) => ({
    name,
    isBridge: existsSync(`${sysfs}/${name}/bridge`),
    addresses: (addressed[name] ?? []).map(({ address }) => address),
  }));
}
