// Environments whose nodes are on other machines. Each has a guard that undoes the run's changes when its connection
// closes.

import { hostname, userInfo } from 'node:os';
import { resolve } from 'node:path';
import { Ledger, runMark } from '../../../core/clean-up/ledger.ts';
import { defined } from '../../../core/defined.ts';
import type { Capability, Environment, EnvironmentProvider, NodeName } from '../../../core/environment.ts';
import { EnvironmentError } from '../../../core/errors.ts';
import { all } from '../../../core/settle-all.ts';
import { FirewallNet } from '../../../network/links/firewall-net.ts';
import type { GuardedShell } from './guarded-shell.ts';
import type { HostAccess } from './host-access.ts';
import { distinctAddresses, type HostFacts } from './host-facts.ts';
import { HostFirewall } from './host-firewall.ts';
import { HostNode, type HostPlace } from './host-node.ts';
import type { HostRun } from './host-script.ts';
import { probeHosts } from './probe-hosts.ts';

export interface GuardedCluster {
  /** The name of the environment. */
  readonly name: string;
  /** For display. Undefined if no process was specified, in which case only network faults are possible. */
  readonly program: string | undefined;
  /** Why a capability is missing there. */
  readonly lacks: (capability: Capability) => string | undefined;
  /** Throws EnvironmentError if these nodes cannot be tested safely. */
  readonly refuse: (nodes: ReadonlyMap<NodeName, HostFacts>) => void;
  /** Throws EnvironmentError if this node's data would not survive the end of its process. */
  readonly refuseEnd?: (node: NodeName) => void;
  readonly openAccess: (nodes: readonly NodeName[], run: HostRun, signal: AbortSignal) => Promise<HostAccess>;
  /** The client port, if it differs from the system's default. */
  readonly clientPort?: number;
  /** Set if only an orchestrator can restart a process: the longest that it waits before doing so. */
  readonly maxRestartDelayMs?: number;
}

type Wanted = Parameters<EnvironmentProvider['up']>[0];

export async function joinCluster(wanted: Wanted, cluster: GuardedCluster): Promise<Environment> {
  const run = { mark: runMark(), owner: `${userInfo().username} on ${hostname()}, PID ${process.pid}` };
  const ending = new AbortController();
  const ledger = Ledger.open(resolve(wanted.directory));
  const access = await cluster.openAccess(wanted.nodes, run, ending.signal);
  const joined = new JoinedNodes(wanted, cluster, access, ledger, ending);
  try {
    return await joined.join();
  } catch (error) {
    await joined.abandon();
    throw error;
  }
}

class JoinedNodes {
  readonly #wanted: Wanted;
  readonly #cluster: GuardedCluster;
  readonly #access: HostAccess;
  readonly #ledger: Ledger;
  readonly #ending: AbortController;
  readonly #note: (line: string) => void;
  readonly #ports: Readonly<Record<string, number>>;
  readonly #entries: string[] = [];
  readonly #shells = new Map<NodeName, GuardedShell>();
  readonly #nodes = new Map<NodeName, HostNode>();
  #net: FirewallNet | undefined;

  constructor(
    wanted: Wanted,
    cluster: GuardedCluster,
    access: HostAccess,
    ledger: Ledger,
    ending: AbortController,
  ) {
    this.#wanted = wanted;
    this.#cluster = cluster;
    this.#access = access;
    this.#ledger = ledger;
    this.#ending = ending;
    this.#note = wanted.note ?? (() => {});
    const { clientPort } = cluster;
    this.#ports = { ...wanted.usualPorts, ...(clientPort === undefined ? {} : { client: clientPort }) };
  }

  async join(): Promise<Environment> {
    const { nodes: names, signal } = this.#wanted;
    await all(names, async (name) => {
      this.#entries.push(
        await this.#ledger.record(`the rules and signals on ${name}`, this.#access.undo(name)),
      );
      await this.#open(name);
    });
    signal.throwIfAborted();
    this.#cluster.refuse(this.#facts());
    await all(names, async (name) => {
      const node = await this.#makeNode(name);
      this.#nodes.set(name, node);
      await node.refuseOtherServer();
    });
    const nodes = names.map((name) => of(this.#nodes, name));
    const net = new FirewallNet({
      nodes,
      probe: probeHosts(
        (name) => of(this.#nodes, name).helper,
        (link, timeoutMs) => this.#access.greet(link, timeoutMs),
      ),
    });
    this.#net = net;
    await net.watchTraffic();
    signal.throwIfAborted();
    let disposal: Promise<void> | undefined;
    return {
      name: this.#cluster.name,
      nodes,
      net,
      likelyLeaders: async (among) => net.likelyLeaders(among),
      ...defined({ maxRestartDelayMs: this.#cluster.maxRestartDelayMs }),
      lacks: (capability) =>
        this.#cluster.lacks(capability) ?? (capability === 'power' ? undefined : net.lacks(capability)),
      abandon: () => void this.#close(),
      [Symbol.asyncDispose]: () => (disposal ??= this.#close().then(refuseRemains)),
    };
  }

  /** After a failure, which is reported instead of what happens to the nodes now. */
  async abandon(): Promise<void> {
    this.#net = undefined;
    await this.#close();
  }

  #facts(): ReadonlyMap<NodeName, HostFacts> {
    return new Map([...this.#shells].map(([name, { facts }]) => [name, facts]));
  }

  #isLost(reason: string): void {
    if (this.#net !== undefined && !this.#ending.signal.aborted) (this.#wanted.onLost ?? this.#note)(reason);
    this.#ending.abort();
  }

  async #open(name: NodeName): Promise<void> {
    const shell = await this.#access.open(name, {
      onProcess: (pids) => this.#nodes.get(name)?.hasProcesses(pids),
      onLost: (reason, isGone) => {
        if (isGone && this.#net !== undefined) void this.#comeBack(name);
        else this.#isLost(reason);
      },
    });
    this.#shells.set(name, shell);
  }

  async #findPlace(name: NodeName): Promise<HostPlace> {
    const whyUnseen = await this.#access.prepareProbes(name);
    const shell = of(this.#shells, name);
    const firewall = await HostFirewall.find({
      name,
      shell,
      addresses: of(distinctAddresses(this.#facts()), name),
      probePort: shell.facts.server.port,
      whyUnseen,
    });
    return { shell, firewall };
  }

  async #makeNode(name: NodeName): Promise<HostNode> {
    const ports = this.#ports;
    if (this.#wanted.ports.includes('client') && ports['client'] === undefined)
      throw new EnvironmentError('the client port is unknown; specify it with --client-port');
    const reached = await all(
      this.#wanted.ports.filter((port) => ports[port] !== undefined),
      async (port) => [port, await this.#access.reach(name, ports[port] ?? 0)] as const,
    );
    const endpoints = new Map(reached);
    const place = await this.#findPlace(name);
    const node: HostNode = new HostNode(name, {
      place,
      stop: () => this.#access.stop(name),
      refuseEnd: () => this.#cluster.refuseEnd?.(name),
      program: this.#cluster.program,
      maxRestartDelayMs: this.#cluster.maxRestartDelayMs,
      interrupted: this.#wanted.signal,
      restartPolicy: place.shell.facts.restartPolicy,
      portNumber: (port) => ports[port] ?? 0,
      endpoint: (port) => endpoints.get(port) ?? node.peer(name, port),
      addressOf: (other) => of(this.#shells, other).facts.server.host,
      onUnexpectedExit: this.#wanted.onUnexpectedExit,
      note: this.#note,
    });
    return node;
  }

  /** Reapplies the run's rules at the node's new location. */
  async #comeBack(name: NodeName): Promise<void> {
    const node = of(this.#nodes, name);
    node.isOff = true;
    try {
      await this.#open(name);
      node.hasComeBack(await this.#findPlace(name));
      await this.#net?.reapply(name);
    } catch (error) {
      this.#isLost((error as Error).message);
    }
  }

  /** Returns the nodes that may not have undone everything. */
  async #close(): Promise<readonly NodeName[]> {
    this.#ending.abort();
    this.#net?.unwatchTraffic();
    const undone = await all([...this.#shells], async ([name, shell]) =>
      (await shell.close()) ? [] : [name],
    );
    const left = undone.flat();
    if (left.length === 0) for (const id of this.#entries) await this.#ledger.settle(id);
    this.#ledger[Symbol.dispose]();
    await this.#access[Symbol.asyncDispose]();
    return left;
  }
}

/** Throws EnvironmentError if there are nodes that have not reported the end of all faults. */
function refuseRemains(left: readonly NodeName[]): void {
  if (left.length === 0) return;
  throw new EnvironmentError(
    `${left.join(', ')}: the connection was lost before the guard confirmed that all faults were healed; the guard heals them automatically, but run "faultline heal" to be sure`,
  );
}

function of<T>(map: ReadonlyMap<NodeName, T>, name: NodeName): T {
  const found = map.get(name);
  if (found !== undefined) return found;
  throw new EnvironmentError(`unknown node ${name}`, { node: name });
}
