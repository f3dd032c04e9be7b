// Starts the nodes of a system with roles in the order of their dependencies, and knows which of them are jobs.

import type { Node, UnexpectedExit } from '../../../harness/core/environment.ts';
import { errorText } from '../../../harness/core/error-text.ts';
import { EnvironmentError } from '../../../harness/core/errors.ts';
import type { Health, System } from '../../../harness/core/system.ts';
import { realTime, timeoutSignal } from '../../../harness/core/time/run-time.ts';
import { restartsAfter } from '../nodes/restart-policy.ts';
import { awaitListening, checkClientPort } from '../startup/await-listening.ts';
import { awaitHealthy, checkOnce, healthCommand, runInContainer } from './health-check.ts';
import { hasJobName } from './jobs.ts';
import type { NodeLayout, Wait } from './layout.ts';
import { Listeners } from './listeners.ts';
import { withRunAddresses } from './run-addresses.ts';

const pollMs = 50;
const defaultTimeoutMs = 60_000;
/** Compose starts a project whose health checks never pass, or whose jobs never exit, unless a service depends on that. */
const optionalWaitMs = 30_000;
/** A worker never listens, and with Docker's default of 30 s between health checks, two of them would use up the start timeout. */
const maxHealthIntervalMs = 15_000;
/** A service without declared ports that neither listens nor exits within this time is taken for a worker. */
const settleMs = 5_000;
const settlePollMs = 200;

interface Progress {
  readonly layout: NodeLayout;
  readonly node: Node;
  state: 'new' | 'starting' | 'started' | 'completed';
  wasRestarted?: true;
  /** Gets the reason why the node is not ready yet, whichever node waits for it. */
  onError?: ((text: string | undefined) => void) | undefined;
  /** Settles once. A restarted node only has to listen again. */
  healthy?: Promise<void>;
  /** Its health check did not pass even without faults, so it says nothing afterwards. */
  wasNeverHealthy?: true;
}

export class OrderedStartup {
  readonly warnings: string[] = [];
  readonly #layouts: readonly NodeLayout[];
  readonly #systemOf: (node: Node) => System;
  readonly #progress = new Map<string, Progress>();
  #nodes: readonly Node[] = [];
  #listeners = new Listeners([], () => []);
  #jobsAreDone: Promise<void> | undefined;

  constructor(layouts: readonly NodeLayout[], systemOf: (node: Node) => System) {
    this.#layouts = layouts;
    this.#systemOf = systemOf;
  }

  /** Begins a run in which Faultline starts the node. */
  reset(node: Node, nodes: readonly Node[]): void {
    const layout = this.#layouts.find(({ name }) => name === node.name);
    if (layout !== undefined) this.#progress.set(node.name, { layout, node, state: 'new' });
    this.#nodes = nodes;
    this.#listeners = new Listeners(nodes, (each) => this.#declaredPorts(each));
    this.#jobsAreDone = undefined;
    this.warnings.length = 0;
  }

  async start(node: Node, signal?: AbortSignal, onError?: Progress['onError']): Promise<void> {
    const progress = this.#progress.get(node.name);
    if (progress?.state === 'completed') return;
    if (progress !== undefined && progress.state !== 'new') progress.wasRestarted = true;
    if (progress?.state !== 'new') return this.#systemOf(node).start(node, this.#nodes, signal);
    progress.state = 'starting';
    progress.onError = onError;
    const limit = signal ?? timeoutSignal(defaultTimeoutMs);
    for (const [name, condition] of progress.layout.waitsFor) {
      const other = this.#progress.get(name);
      if (other !== undefined) await this.#await(other, condition, limit);
    }
    await this.#systemOf(node).start(node, this.#nodes, limit);
    for (const argv of progress.layout.service?.postStart ?? [])
      await runInContainer(node, this.#withAddresses(node, argv), defaultTimeoutMs).catch(
        (cause: unknown) => {
          throw new EnvironmentError(`post_start failed: ${errorText(cause)}`, { node: node.name, cause });
        },
      );
    if (progress.state === 'starting') progress.state = 'started';
  }

  async awaitReady(
    node: Node,
    signal: AbortSignal,
    object?: string,
    onError?: (text: string) => void,
  ): Promise<void> {
    const progress = this.#progress.get(node.name);
    if (progress?.layout.isOneShot === true) return this.#await(progress, 'completed', signal);
    if (progress !== undefined) await (progress.healthy ??= this.#awaitOptionalHealth(progress, signal));
    if (progress?.layout.servesClients === true) await (this.#jobsAreDone ??= this.#awaitJobs(signal));
    await this.#systemOf(node).awaitReady(node, signal, object, onError);
  }

  /** The first calls of clients must not race with a migration, or with a standby that is still copying its data. */
  async #awaitJobs(signal: AbortSignal): Promise<void> {
    const waits = [...this.#progress.values()].map((progress) =>
      progress.layout.isOneShot
        ? this.#await(progress, 'completed', signal)
        : this.#awaitSettled(progress, signal),
    );
    await Promise.all(waits);
  }

  /** Waits until a service shows what it is: a server listens, and a job exits. */
  async #awaitSettled(progress: Progress, signal: AbortSignal): Promise<void> {
    const { layout, node } = progress;
    if (layout.service === undefined || layout.servesClients || this.#healthCommand(progress)) return;
    const time = node.time ?? realTime;
    const isLikelyJob = () => layout.mayComplete && (hasJobName(node.name) || progress.wasRestarted === true);
    const [port] = layout.service.ports;
    for (
      let ms = 0;
      ms < (port !== undefined || isLikelyJob() ? optionalWaitMs : settleMs) && !signal.aborted;
      ms += settlePollMs
    ) {
      await this.#listeners.observe(node);
      if (progress.state === 'completed' || this.#listeners.hasListened(node.name)) return;
      await time.sleep(settlePollMs, signal);
    }
    if (port !== undefined)
      this.warnings.push(
        `${node.name} declares port ${port}, but did not listen within ${optionalWaitMs / 1000} s; give it a healthcheck, or it only has to keep running`,
      );
  }

  async observeHealthy(): Promise<void> {
    await Promise.all(this.#nodes.map((node) => this.#listeners.observe(node)));
  }

  async checkHealth(node: Node, signal: AbortSignal): Promise<Health> {
    const progress = this.#progress.get(node.name);
    const check = progress && !progress.wasNeverHealthy && this.#healthCommand(progress);
    if (check) return checkOnce(node, check);
    const servesClients = this.#layouts.some((each) => each.name === node.name && each.servesClients);
    return servesClients ? checkClientPort(node, signal) : this.#listeners.check(node);
  }

  #declaredPorts(node: Node): readonly number[] {
    const { service, ports = {} } = this.#progress.get(node.name)?.layout ?? {};
    return [...Object.values(ports), ...(service?.ports ?? [node.listen('client').port])];
  }

  /** A service that has listened is a server, unless it is declared as a job. */
  mayComplete(name: string): boolean {
    const { isOneShot = false, mayComplete = false } = this.#progress.get(name)?.layout ?? {};
    return isOneShot || (mayComplete && !this.#listeners.hasListened(name));
  }

  hasCompleted(name: string): boolean {
    return this.#progress.get(name)?.state === 'completed';
  }

  markCompleted(name: string): void {
    const progress = this.#progress.get(name);
    if (progress !== undefined) progress.state = 'completed';
  }

  restartsAfter(exit: UnexpectedExit): boolean {
    return restartsAfter(exit, this.#progress.get(exit.node)?.layout.restart);
  }

  /** Throws EnvironmentError, for the awaited node, when the signal aborts. */
  async #await(progress: Progress, condition: Wait, signal: AbortSignal): Promise<void> {
    const { node, layout } = progress;
    const time = node.time ?? realTime;
    const states: readonly Progress['state'][] =
      condition === 'completed' ? ['completed'] : ['started', 'completed'];
    while (!states.includes(progress.state)) {
      if (signal.aborted)
        throw new EnvironmentError(`it has not ${progress.state === 'started' ? 'exited' : 'started'}`, {
          node: node.name,
        });
      await time.sleep(pollMs, signal);
    }
    if (condition === 'completed' || condition === 'started') return;
    const check = this.#healthCommand(progress);
    const isServer = [layout.service?.ports, node.image?.config.ports].some((ports) => ports?.length);
    if (check !== undefined)
      await (progress.healthy ??= awaitHealthy(
        node,
        check,
        isServer ? Infinity : maxHealthIntervalMs,
        signal,
        progress.onError,
      ));
    else if (condition === 'healthy')
      throw new EnvironmentError('a service waits until it is healthy, but it has no healthcheck', {
        node: node.name,
      });
    if (condition === 'healthy') return;
    // The first calls of clients have to wait for the whole system.
    await (layout.servesClients
      ? awaitListening(node, time, signal, layout.ports['client'] !== undefined, progress.onError)
      : this.#systemOf(node).awaitReady(node, signal, undefined, progress.onError));
    progress.onError?.(undefined);
  }

  async #awaitOptionalHealth(progress: Progress, signal: AbortSignal): Promise<void> {
    const { node } = progress;
    const check = this.#healthCommand(progress);
    if (check === undefined) return;
    const limit = AbortSignal.any([signal, (node.time ?? realTime).timeout(optionalWaitMs)]);
    await awaitHealthy(node, check, maxHealthIntervalMs, limit, progress.onError).catch((error: unknown) => {
      if (signal.aborted) throw error;
      progress.wasNeverHealthy = true;
      this.warnings.push(`${node.name}: ${errorText(error)}`);
    });
  }

  /** An image's own check assumes its default command, so it applies only to a Compose service. */
  #healthCommand({ node, layout: { service } }: Progress): readonly string[] | undefined {
    const argv = service && healthCommand(service.healthcheck ?? node.image?.config.healthcheck);
    return argv && this.#withAddresses(node, argv);
  }

  #withAddresses(node: Node, argv: readonly string[]): readonly string[] {
    return argv.map((word) => withRunAddresses(word, node, this.#layouts));
  }
}
