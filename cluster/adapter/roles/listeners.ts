// Remembers where the nodes listened before the faults, and tells whether they do so again.

import type { Node } from '../../../harness/core/environment.ts';
import { acceptsConnections } from '../../../harness/core/process/accepts-connections.ts';
import type { Health } from '../../../harness/core/system.ts';

/** Linux assigns ports from here on, so they change with every start. */
const firstEphemeralPort = 32_768;

export class Listeners {
  readonly #nodes: readonly Node[];
  readonly #declaredPorts: (node: Node) => readonly number[];
  readonly #before = new Map<string, readonly number[]>();

  constructor(nodes: readonly Node[], declaredPorts: (node: Node) => readonly number[]) {
    this.#nodes = nodes;
    this.#declaredPorts = declaredPorts;
  }

  async observe(node: Node): Promise<void> {
    const ports = await this.#portsOf(node);
    if (ports.length > 0) this.#before.set(node.name, ports);
  }

  hasListened(name: string): boolean {
    return this.#before.has(name);
  }

  /** A node must reopen all of its declared ports. Without any, one is enough, since others may have served a single transfer. */
  async check(node: Node): Promise<Health> {
    const before = this.#before.get(node.name) ?? [];
    const declared = before.filter((port) => this.#declaredPorts(node).includes(port));
    const expected = declared.length > 0 ? declared : before;
    const open = expected.length === 0 ? [] : await this.#portsOf(node);
    const reopened = expected.filter((port) => open.includes(port));
    const mustReopen = declared.length > 0 || reopened.length === 0 ? expected : [];
    for (const port of mustReopen)
      if (!open.includes(port) && !(await this.#hasMoved(port)))
        return { isHealthy: false, detail: `it does not listen on port ${port}` };
    return {
      isHealthy: true,
      detail: reopened.length === 0 ? 'it is running' : `it listens on port ${reopened.join(' and ')}`,
    };
  }

  /** Some ports are open only on the leader, as in ZooKeeper. */
  async #hasMoved(port: number): Promise<boolean> {
    const others = this.#nodes.filter(({ name }) => this.#before.get(name)?.includes(port) !== true);
    const ports = await Promise.all(others.map((other) => this.#portsOf(other)));
    return ports.flat().includes(port);
  }

  async #portsOf(node: Node): Promise<readonly number[]> {
    const open = (await node.listeningPorts?.()) ?? (await openClientPort(node));
    return [...new Set(open)].filter(
      (port) => port < firstEphemeralPort || this.#declaredPorts(node).includes(port),
    );
  }
}

async function openClientPort(node: Node): Promise<readonly number[]> {
  return (await acceptsConnections(node.endpoint('client'))) ? [node.listen('client').port] : [];
}
