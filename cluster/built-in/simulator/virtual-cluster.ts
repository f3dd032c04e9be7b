// A simulated register cluster that tests and demos control from outside. Every machine runs the whole node server.

import type { HttpRequest, HttpResult } from '../../../harness/api/http-transport.ts';
import { mutantPermission, runMutant } from '../mutants/run-mutant.ts';
import { addressText } from '../server/address-text.ts';
import { World, type WorldOptions } from './world/world.ts';

export interface ClusterOptions extends Omit<WorldOptions, 'ports'> {
  /** Name of a mutant in mutants/catalogue.ts. By default, the nodes are correct. */
  readonly mutant?: string;
  /** Additional flags of the node server. */
  readonly flags?: readonly string[];
}

const timeoutMs = 30_000;

export class VirtualCluster {
  readonly world: World;
  readonly names: readonly string[];
  /** Processes that exited unexpectedly. */
  readonly exits: string[] = [];
  readonly #flags: readonly string[];

  constructor({ mutant, flags = [], ...options }: ClusterOptions) {
    this.world = new World({ ...options, ports: ['client', 'peer'] });
    this.names = options.nodes;
    this.#flags = mutant === undefined ? flags : [...flags, `--mutant=${mutant}`];
    for (const machine of this.world.machines) {
      machine.onUnexpectedExit = ({ lastWords }) => this.exits.push(`${machine.name}: ${lastWords}`);
    }
  }

  start(...names: readonly string[]): void {
    for (const name of names) this.startAmong(this.names, name);
  }

  /** Starts a node whose command line lists only `known` as its peers. `flags` override all others. */
  startAmong(known: readonly string[], name: string, ...flags: readonly string[]): void {
    const machine = this.world.machine(name);
    const peers = known.filter((node) => node !== name);
    const args = [
      `--id=${name}`,
      `--cluster=${this.names.join(',')}`,
      `--data=${machine.dataDirectory}`,
      `--listen-client=${addressText(this.world.address(name, 'client'))}`,
      `--listen-peer=${this.peerAddress(name)}`,
      ...peers.map((node) => `--peer=${node}=${this.peerAddress(node)}`),
      ...this.#flags,
      ...flags,
    ];
    machine.start(async (context) => {
      const server = await runMutant(args, { [mutantPermission]: '1' }, context);
      if (server !== undefined) context.reveal(server);
    });
  }

  peerAddress(name: string): string {
    return addressText(this.world.address(name, 'peer'));
  }

  pass(ms: number): Promise<void> {
    return this.world.time.pass(ms);
  }

  /** Runs the simulation until the work is done. */
  wait<T>(work: Promise<T>): Promise<T> {
    return this.world.time.runFor(work);
  }

  /** Throws if the condition does not become true in time. */
  async until(what: string, condition: () => boolean, withinMs = timeoutMs): Promise<void> {
    const limitUs = this.world.time.nowUs + withinMs * 1_000;
    await this.world.time.run(condition, { waitingFor: what, limitUs });
  }

  /** Uses a new connection, which breaks after `withinMs`. Must be called while the world's time is running. */
  async call(name: string, call: HttpRequest, withinMs = 3_000): Promise<HttpResult> {
    const { time, network } = this.world;
    const controller = new AbortController();
    const timeout = time.after(withinMs * 1_000, () => controller.abort(new Error('timed out')));
    try {
      const connection = await network.openHttp(this.world.address(name, 'client'), controller.signal);
      const attempt = await connection.attempt(call, controller.signal);
      void connection.close();
      return attempt;
    } catch (error) {
      return { kind: 'broken', wasSent: false, error: error as Error };
    } finally {
      timeout.cancel();
    }
  }

  /** Returns whether the write was acknowledged. */
  async put(name: string, key: string, value: number): Promise<boolean> {
    const attempt = await this.call(name, { method: 'PUT', path: `/registers/${key}`, body: `${value}` });
    return attempt.kind === 'replied' && attempt.status === 200;
  }

  /** Returns `undefined` without an answer, and `null` for an empty register. */
  async get(name: string, key: string): Promise<number | null | undefined> {
    const attempt = await this.call(name, { method: 'GET', path: `/registers/${key}` });
    if (attempt.kind !== 'replied' || attempt.status !== 200) return undefined;
    return (JSON.parse(attempt.body) as { value?: number }).value ?? null;
  }

  /** All nodes in the role of leader, latest term first. */
  get leaders(): readonly { readonly name: string; readonly term: number }[] {
    return this.world.machines
      .flatMap(({ name, watched }) => {
        const raft = watched?.replica?.raft;
        return raft?.role === 'leader' ? [{ name, term: raft.term }] : [];
      })
      .sort((a, b) => b.term - a.term);
  }

  /** The node that claims leadership in the highest term. */
  get leader(): string | undefined {
    return this.leaders[0]?.name;
  }

  /** Waits for a leader among these nodes, and returns its name. */
  async elected(among: readonly string[] = this.names): Promise<string> {
    const leader = (): string | undefined => this.leaders.find(({ name }) => among.includes(name))?.name;
    await this.until(`a leader among ${among.join(', ')}`, () => leader() !== undefined);
    return leader() ?? '';
  }
}
