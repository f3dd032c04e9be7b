// A cluster of processes on the controller's machine.

import { join } from 'node:path';
import { type Ledger, markVariable, unsettledEntries } from '../../core/clean-up/ledger.ts';
import { isPlainStop } from '../../core/crash-logs/exit-kind.ts';
import type { Capability, Environment, Net, UnexpectedExit } from '../../core/environment.ts';
import { EnvironmentError } from '../../core/errors.ts';
import { likelyLeaders } from '../../core/link-use.ts';
import {
  eventually,
  killGroup,
  killWithVariable,
  liveProcessesInGroup,
  liveProcessesWithVariable,
  send,
} from '../../core/process/os-process.ts';
import type { SignalLimits } from '../../core/process/running-node.ts';
import type { AgentConnection } from './agent-connection.ts';
import type { ClusterAddresses, ExitEvent } from './agent-protocol.ts';
import { localNet } from './local-net.ts';
import { LocalNode } from './local-node.ts';
import { LocalTap } from './local-tap.ts';
import { missingLocally } from './missing-capabilities.ts';

export interface LocalParts {
  readonly names: readonly string[];
  /** The run directory, absolute. */
  readonly directory: string;
  readonly addresses: ClusterAddresses;
  readonly agent: AgentConnection;
  readonly ledger: Ledger;
  readonly mark: string;
  readonly limits: SignalLimits;
  readonly namedVariables: readonly string[];
  readonly onUnexpectedExit: (exit: UnexpectedExit) => void;
}

/** How long the agent may take to stop all processes, in addition to their own timeouts. */
const endTimeoutMs = 10_000;
const stragglerTimeoutMs = 1_000;

export class LocalEnvironment implements Environment {
  readonly name = 'local';
  readonly nodes: readonly LocalNode[];
  readonly net: Net;
  readonly trafficTap: LocalTap;
  readonly #parts: LocalParts;
  /** Why the nodes' disks do not support power loss. */
  whyNoDisks: string | undefined;
  #isAbandoned = false;
  #disposal: Promise<void> | undefined;

  constructor(parts: LocalParts) {
    this.#parts = parts;
    this.nodes = parts.names.map(
      (name) => new LocalNode({ ...parts, name, directory: join(parts.directory, 'nodes', name) }),
    );
    this.net = localNet(parts.names, parts.agent, parts.ledger);
    this.trafficTap = new LocalTap(parts.agent);
  }

  lacks(capability: Capability): string | undefined {
    return capability === 'power' ? this.whyNoDisks : missingLocally(capability);
  }

  async likelyLeaders(among?: readonly string[]): Promise<readonly string[]> {
    return likelyLeaders(await this.#parts.agent.ask({ kind: 'link-ages' }), among);
  }

  onExit({ node, pid, code, signal, expected, lastWords }: ExitEvent): void {
    const localNode = this.nodes.find(({ name }) => name === node);
    localNode?.onExit(pid);
    if (expected && isPlainStop({ code, signal })) return;
    this.#parts.onUnexpectedExit({ node, code, signal, lastWords, ...(expected && { isRequested: true }) });
  }

  abandon(): void {
    this.#isAbandoned = true;
    this.killAll();
  }

  /**
   * Kills the agent and all node processes. Also used when the agent is gone and cannot stop them.
   */
  killAll(): void {
    // Kill the agent first, since it would report the exits as unexpected.
    const { agent, mark, directory } = this.#parts;
    agent.kill();
    for (const node of this.nodes) node.groups.forEach(killGroup);
    for (const { pid } of liveProcessesWithVariable(markVariable, mark, directory)) send(pid, 'SIGKILL');
  }

  [Symbol.asyncDispose](): Promise<void> {
    this.#disposal ??= this.#dispose();
    return this.#disposal;
  }

  async #dispose(): Promise<void> {
    const { agent, directory, ledger, mark } = this.#parts;
    const lossWasReported = agent.lossIsReported;
    let failure: unknown;
    await agent.ask({ kind: 'end' }, endTimeoutMs).catch((error: unknown) => {
      if (!lossWasReported && !this.#isAbandoned) failure = error;
    });
    // If the agent cannot stop the processes, they are killed from here.
    const agentIsGone = await agent.end();
    const groups = this.nodes.flatMap((node) => node.groups);
    const livePids = () => groups.flatMap(liveProcessesInGroup).map(({ pid }) => pid);
    groups.forEach(killGroup);
    await eventually(() => livePids().length === 0, stragglerTimeoutMs);
    // Processes that have left their group are found by their mark.
    await killWithVariable(markVariable, mark, stragglerTimeoutMs, directory);
    await Promise.all(this.nodes.map((node) => node.removeClock()));
    const marked = liveProcessesWithVariable(markVariable, mark, directory).map(({ pid }) => pid);
    const survivors = new Set([...(agentIsGone ? [] : [agent.identity.pid]), ...livePids(), ...marked]);
    if (survivors.size === 0) await this.#settleAll([agent.identity, ...groups].map(({ pid }) => pid));
    ledger[Symbol.dispose]();
    if (survivors.size > 0) {
      throw new EnvironmentError(`processes survived teardown: ${[...survivors].join(', ')}`);
    }
    if (failure !== undefined) throw failure;
  }

  /** Includes the entries of cuts and pauses, which ended with the processes. */
  async #settleAll(pids: readonly number[]): Promise<void> {
    const { directory, ledger, mark } = this.#parts;
    for (const { id, undo } of unsettledEntries(directory)) {
      const isMarked = undo.kind === 'end-marked' && undo.mark === mark;
      if (isMarked || (undo.kind === 'end-group' && pids.includes(undo.pid))) await ledger.settle(id);
    }
  }
}
