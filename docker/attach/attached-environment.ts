// A cluster of containers that Faultline did not start. Disposing undoes every change and leaves the containers running.

import { setTimeout as sleep } from 'node:timers/promises';
import type { Ledger } from '../../harness/core/clean-up/ledger.ts';
import type { Capability, Environment, NodeName } from '../../harness/core/environment.ts';
import { errorText } from '../../harness/core/error-text.ts';
import { EnvironmentError } from '../../harness/core/errors.ts';
import { all } from '../../harness/core/settle-all.ts';
import { whyNoSyscallFault } from '../../harness/core/syscall-faults.ts';
import { FirewallNet } from '../../harness/network/links/firewall-net.ts';
import { type ContainerEvent, watchContainers } from '../engine/container-events.ts';
import type { Engine } from '../engine/engine.ts';
import { nodeLabel, roleLabel } from '../engine/labels.ts';
import type { Reaper } from '../engine/reaper-connection.ts';
import { changedFromOutside } from '../machines/container-watch.ts';
import { AttachedNode, type AttachedNodeParts } from './attached-node.ts';
import { JoinedHelper } from './joined-helper.ts';
import type { Target } from './target.ts';
import { type ClockMethod, faketimeClock, patchedClock, TargetClock } from './target-clock.ts';

interface AttachedParts {
  readonly name: string;
  readonly engine: Engine;
  readonly ledger: Ledger;
  readonly reaper: Reaper;
  readonly versions: Readonly<Record<string, string>>;
  readonly onLost: (reason: string) => void;
  /** Why clock faults are unavailable; undefined if they are available. */
  readonly clockless: string | undefined;
}

const lastLines = 20;
const removalMs = 1_000;

type JoinOptions = Pick<AttachedNodeParts, 'network' | 'record' | 'onUnexpectedExit' | 'note'> & {
  readonly portOf: (port: string, target: Target) => number;
  /** The helper image. */
  readonly image: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly limitsCpu: boolean;
  /** Empty if the run has no clock faults. */
  readonly clockMethods: ReadonlyMap<NodeName, ClockMethod>;
};

export class AttachedEnvironment implements Environment {
  readonly name: string;
  readonly versions: Readonly<Record<string, string>>;
  /** Empty until the helpers have joined all containers. */
  nodes: readonly AttachedNode[] = [];
  net = new FirewallNet({ nodes: [] });
  readonly #parts: AttachedParts;
  #unwatch = () => {};
  #isEnding = false;
  #disposal: Promise<void> | undefined;

  constructor(parts: AttachedParts) {
    this.name = parts.name;
    this.versions = parts.versions;
    this.#parts = parts;
  }

  async join(targets: readonly Target[], options: JoinOptions): Promise<void> {
    this.nodes = await all(targets, (target) => this.#join(target, options));
    this.net = new FirewallNet({ nodes: this.nodes });
    this.#unwatch = await watchContainers(
      this.#parts.engine,
      targets.map(({ id }) => id),
      (event) => void this.#handle(event).catch((error: unknown) => this.#isLost(errorText(error))),
      () => this.#isLost('lost the connection to the Docker engine'),
    );
    await this.net.watchTraffic();
  }

  async #join(target: Target, options: JoinOptions): Promise<AttachedNode> {
    const { image, labels, clockMethods, limitsCpu, ...shared } = options;
    const method = clockMethods.get(target.node);
    const { engine } = this.#parts;
    await options.record('joined', target);
    const helper = await JoinedHelper.join(engine, target, {
      image,
      network: options.network,
      labels: { ...labels, [roleLabel]: 'helper', [nodeLabel]: target.node },
      onLost: (reason) => this.#isLost(reason),
      patchesClock: method === 'patch',
      limitsCpu,
    });
    await refuseWithoutCgroup(engine, target, helper);
    const prepared =
      method === 'patch' ? await patchedClock(helper) : method && faketimeClock(engine, target);
    const clock = prepared && new TargetClock(prepared, () => node.isOff);
    const node: AttachedNode = new AttachedNode({
      ...shared,
      engine,
      target,
      helper,
      portNumber: (port) => shared.portOf(port, target),
      addressOf: (name) => this.nodes.find((one) => one.name === name)?.addresses.v4 ?? '',
      ...(clock === undefined ? {} : { clock }),
      reapply: (name) => this.net.reapply(name),
    });
    if (method === 'libfaketime') await options.record('clock', target);
    await clock?.prepare();
    return node;
  }

  async likelyLeaders(among?: readonly string[]): Promise<readonly string[]> {
    return this.net.likelyLeaders(among);
  }

  lacks(capability: Capability): string | undefined {
    if (capability === 'clock') return this.#parts.clockless;
    return ['power', 'freeze', 'cpu'].includes(capability)
      ? undefined
      : (neverAttached(capability) ?? this.net.lacks(capability));
  }

  /** A loss during setup is not reported here, because it already makes the setup fail. */
  #isLost(reason: string): void {
    if (!this.#isEnding && this.nodes.length > 0) this.#parts.onLost(reason);
  }

  abandon(): void {
    this.#isEnding = true;
    this.#parts.reaper.release();
  }

  [Symbol.asyncDispose](): Promise<void> {
    this.#disposal ??= this.#dispose();
    return this.#disposal;
  }

  async #handle({ id, what, exitCode }: ContainerEvent): Promise<void> {
    const node = this.nodes.find(({ target }) => target.id === id);
    if (node === undefined) return;
    if (what === 'die') node.onExit(exitCode, () => this.#lastWords(id));
    else if (what === 'start') await node.onStart();
    else if (what === 'destroy') this.#isLost(changedFromOutside(node.target.container, 'removed'));
  }

  /** The tail of the container's log; undefined if the container was removed. */
  async #lastWords(id: string): Promise<string | undefined> {
    const { engine } = this.#parts;
    const log = await engine
      .attempt("read a container's log", (docker) =>
        docker.getContainer(id).logs({ stdout: true, stderr: true, tail: lastLines }),
      )
      .catch(() => Buffer.alloc(0));
    // `docker rm` kills the process before it removes the container, so wait to see whether this is a removal.
    await sleep(removalMs);
    const facts = await engine.look(id).catch(() => undefined);
    const isRemoved = facts === undefined || facts.State.Status === 'removing';
    return isRemoved ? undefined : logText(log).trim();
  }

  async #dispose(): Promise<void> {
    const { ledger, reaper } = this.#parts;
    this.#isEnding = true;
    this.#unwatch();
    this.net.unwatchTraffic();
    for (const node of this.nodes) node.release();
    ledger[Symbol.dispose]();
    if (!(await reaper.finish()))
      throw new EnvironmentError('some faults could not be healed; run: faultline heal');
  }
}

/**
 * Demultiplexes a Docker log. Each frame has a header with the stream, three zero bytes and the length. Containers with a
 * TTY have no headers.
 */
function logText(log: Buffer): string {
  const parts: string[] = [];
  let at = 0;
  while (at + 8 <= log.length && log.readUIntBE(at + 1, 3) === 0) {
    const end = at + 8 + log.readUInt32BE(at + 4);
    parts.push(log.toString('utf8', at + 8, end));
    at = end;
  }
  return parts.join('') + log.toString('utf8', at);
}

/** Why a capability is never available in containers that Faultline did not create. */
export function neverAttached(capability: Capability): string | undefined {
  if (capability === 'disk-full' || capability === 'disk-read-only')
    return 'the disk belongs to a container that Faultline did not create';
  if (capability === 'clock-monotonic')
    return 'Faultline can only change the monotonic clocks of processes that it starts';
  return whyNoSyscallFault(capability);
}

/** The helper finds a container's processes by their cgroup. Without one, the node would seem dead, and its faults would be skipped. */
async function refuseWithoutCgroup(engine: Engine, target: Target, helper: JoinedHelper): Promise<void> {
  if ((await helper.ask({ kind: 'processes' })).states !== '') return;
  const state = (await engine.look(target.id))?.State;
  if (state?.Running !== true || state.Pid !== target.pid) return;
  throw new EnvironmentError(
    `${target.container} has no cgroup of its own, so its processes cannot be found; a rootless engine needs cgroup v2 and systemd`,
    { node: target.node },
  );
}
