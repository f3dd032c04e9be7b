// The cluster of one feature check. Nothing disturbs it but the script, so it owes exact answers. A broken rule, a misuse of the
// host or an exit that the script does not expect makes the current wait throw.

import type { Random } from '../../../../harness/core/random.ts';
import { cut, type Direction } from '../faults/links.ts';
import { summarizeStack } from '../node-errors.ts';
import { watchHosts } from '../oracles/host-oracle.ts';
import { watchRules } from '../oracles/raft-oracle.ts';
import { type ClusterOptions, VirtualCluster } from '../virtual-cluster.ts';
import { withRechunkedReads } from '../world/network/rechunked-reads.ts';
import { calmProfile, type Profile } from '../world/profile.ts';
import { ApiClient, ensureCode } from './api-client.ts';
import { ensure, ensureEqual, FeatureError } from './feature-check.ts';

/** A machine that no node's command line lists. */
export const spareNode = 'spare';

/** Short delays, and the TCP timeouts of Linux. */
const profile: Profile = {
  ...calmProfile,
  network: { ...calmProfile.network, tailUs: 2_000, maxRetransmitUs: 120_000_000, silenceUs: 900_000_000 },
};
/** Syncs take longer than messages, and vary enough to finish in any order. */
export const slowDiskProfile: Profile = {
  ...profile,
  disk: { ...profile.disk, spreadSyncUs: 5_000, tailSyncUs: 30_000, nameUs: 1_000 },
};
const defaultTimeoutMs = 10_000;
const pollMs = 10;

interface Exit {
  readonly code: number;
  readonly lastWords: string;
}

export class CheckedCluster extends VirtualCluster {
  readonly api: ApiClient = new ApiClient(this, (text) => this.note(text));
  readonly random: Random = this.world.stream.fork('script').source();
  /** The script's steps and the nodes' logs, with their times. */
  readonly transcript: string[] = [];
  /** The initial voters. */
  readonly nodes: readonly string[];
  /** The nodes whose exit the script is waiting for. */
  readonly #awaitedExits = new Map<string, Exit | undefined>();

  constructor(options: ClusterOptions) {
    super({ profile, maxEventsPerSecond: 200_000, ...options, nodes: [...options.nodes, spareNode] });
    this.nodes = options.nodes;
    watchRules(this.world, ({ summary }) => this.#fail(summary));
    watchHosts(this.world, (misuse) => this.#fail(misuse));
    const splits = this.world.stream.fork('reads').source();
    for (const machine of this.world.machines) {
      machine.onLog = ({ text }) => this.note(`${machine.name} logs: ${summarizeStack(text)}`);
      machine.onExit = (exit) => this.#onExit(machine.name, exit);
      machine.wrappers.push((context) => ({ ...context, host: withRechunkedReads(context.host, splits) }));
    }
  }

  note(text: string): void {
    this.transcript.push(`${(this.world.time.nowUs / 1e6).toFixed(3).padStart(7)} s  ${text}`);
  }

  override start(...names: readonly string[]): void {
    for (const name of names) this.startAmong(this.nodes, name);
  }

  /** The current leader, and two of the other initial voters. */
  roles(): { readonly leader: string; readonly follower: string; readonly other: string } {
    const { leader } = this;
    ensure(leader !== undefined, 'the cluster lost its leader');
    const [follower = leader, other = follower] = this.nodes.filter((name) => name !== leader);
    return { leader, follower, other };
  }

  anyNode(): string {
    return this.random.pick(this.nodes);
  }

  /** `failure` is a clause, such as `n1 did not exit`. */
  async waitFor(
    condition: () => boolean | Promise<boolean>,
    failure: string,
    timeoutMs = defaultTimeoutMs,
  ): Promise<void> {
    const { time } = this.world;
    const deadlineUs = time.nowUs + timeoutMs * 1_000;
    while (!(await condition())) {
      ensure(time.nowUs < deadlineUs, `${failure} within ${timeoutMs} ms`);
      await this.pass(pollMs);
    }
  }

  /** Waits until each of these nodes has served a write and a read. They have then applied the same log. */
  async settle(nodes = this.nodes): Promise<void> {
    for (const node of nodes) await this.api.eventuallySucceeds(node, ['PUT /registers/settled', true]);
    for (const node of nodes) await this.api.eventuallySucceeds(node, ['GET /registers/settled']);
  }

  /** Writes to the keys `fill-0`, `fill-1` and so on, all at once. */
  async fill(count: number, value: unknown = 1): Promise<void> {
    const { leader } = this.roles();
    for (const answer of await this.api.attemptMany(leader, count, (n) => [
      `PUT /registers/fill-${n}`,
      value,
    ]))
      ensureCode(answer, 'ok');
  }

  /** Hands the leadership to any other voter. */
  async transfer(): Promise<void> {
    await this.api.succeeds(this.roles().leader, ['POST /transfer']);
    // A follower that has not heard of it yet would lose a request that it forwards.
    await this.pass(50);
  }

  /** Returns the function that heals the cut. It resets the connections, since TCP would be slow to resume them. */
  cutOff(node: string, direction: Direction = 'cut'): () => void {
    this.note(`${node} is ${direction === 'cut' ? 'cut off' : direction}`);
    const heal = cut(this.world, [node], direction);
    return () => {
      this.note(`${node} is reconnected`);
      heal();
      for (const other of this.names) if (other !== node) this.world.network.reset(node, other);
    };
  }

  kill(...nodes: readonly string[]): void {
    this.note(`SIGKILL to ${nodes.join(', ')}`);
    for (const node of nodes) this.world.machine(node).kill();
  }

  powerOff(...nodes: readonly string[]): void {
    this.note(`power loss on ${nodes.join(', ')}`);
    for (const node of nodes) this.world.machine(node).powerOff();
  }

  async terminate(node: string, timeoutMs?: number): Promise<void> {
    this.note(`SIGTERM to ${node}`);
    this.world.machine(node).terminate();
    await this.awaitExit(node, 0, /^/, timeoutMs);
  }

  /** Lets these nodes exit before `awaitExit` is called for them. */
  expectExit(...nodes: readonly string[]): void {
    for (const node of nodes) if (!this.#awaitedExits.has(node)) this.#awaitedExits.set(node, undefined);
  }

  /** `reason` must match the last words of the process. */
  async awaitExit(node: string, code: number, reason: RegExp, timeoutMs?: number): Promise<void> {
    this.expectExit(node);
    await this.waitFor(() => this.world.machine(node).state() === 'dead', `${node} did not exit`, timeoutMs);
    const exit = this.#awaitedExits.get(node);
    this.#awaitedExits.delete(node);
    ensureEqual(`the exit code of ${node}`, exit?.code, code);
    ensure(
      reason.test(exit?.lastWords ?? ''),
      `${node} exited for the wrong reason: ${summarizeStack(exit?.lastWords ?? '')}`,
    );
  }

  /** Stops all nodes in a random way, and waits until they serve again. */
  async restartAll(): Promise<void> {
    const how = this.random.pick(['kill', 'power', 'terminate']);
    if (how === 'kill') this.kill(...this.nodes);
    else if (how === 'power') this.powerOff(...this.nodes);
    else for (const node of this.nodes) await this.terminate(node);
    this.start(...this.nodes);
    await this.settle();
  }

  #onExit(node: string, exit: Exit): void {
    if (this.#awaitedExits.has(node)) this.#awaitedExits.set(node, exit);
    else this.#fail(`${node} exited with code ${exit.code}: ${summarizeStack(exit.lastWords)}`);
  }

  /** Throws in an event of its own, where no node can catch the error. */
  #fail(failure: string): void {
    this.world.time.after(0, () => {
      throw new FeatureError(failure);
    });
  }
}
